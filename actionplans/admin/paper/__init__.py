"""Corrections of a year's approval that was copied from paper minutes."""
