"""Import council seats from a spreadsheet, and match institution names in any import."""
