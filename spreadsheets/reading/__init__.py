"""Read uploaded spreadsheets and CSV files: one reader for every import. An app only defines its columns.

``sheets.read_sheets`` is the entry point. ``limits`` rejects oversized files first, ``delimited`` and ``workbooks``
know the formats, and ``headings`` and ``extra_rows`` find the shape of the table.
"""
