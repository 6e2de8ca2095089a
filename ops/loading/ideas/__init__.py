"""Loads the sample ideas."""
