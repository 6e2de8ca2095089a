"""Indicators' results, and their links across years."""
