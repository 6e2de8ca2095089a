"""The interim status report for any date of a running year."""
