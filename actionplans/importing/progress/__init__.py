"""Import progress reports from the file of the plans, or from the monthly sheet."""
