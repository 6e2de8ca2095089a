"""Loads the lists about firms, and the sample firms."""
