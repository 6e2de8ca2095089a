"""Writing spreadsheets in which text is never run as a formula."""
