"""Spreadsheets for every app: reading files, the import wizard and safe export."""
