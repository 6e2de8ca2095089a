"""The views of the home page and the progress pages."""
