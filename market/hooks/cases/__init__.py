"""Pending tasks about procurement cases."""
