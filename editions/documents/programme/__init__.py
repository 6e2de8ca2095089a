"""The programme on one page."""
