"""Loads the sample annual reports."""
