"""Loads the sample accounts."""
