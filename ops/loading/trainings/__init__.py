"""Loads the kinds of course, and the sample courses."""
