"""Read uploaded spreadsheets and CSV files: one reader for every import. An app only defines its columns.

``source.open_source`` and ``sheets.find_sheets`` are the entry points. ``limits`` rejects oversized files first,
``delimited`` and ``workbooks`` know the formats, and ``headings`` and ``extra_rows`` find the shape of the table.
"""
