"""Pending tasks about market findings."""
