"""Spreadsheet imports and exports."""
