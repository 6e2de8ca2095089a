"""Downloads and share images."""
