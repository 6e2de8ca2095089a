"""Spreadsheet imports of plans, payments and indicator readings."""
