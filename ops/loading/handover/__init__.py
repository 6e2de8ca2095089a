"""Loads the sample handover."""
