"""Lists that people send as spreadsheets or text: one reader for every import. A room says only its columns.

``sheets.read_sheets`` is the way in; ``columns`` says what a room's columns are called, ``cells`` what a cell may hold,
``limits`` what is refused before anything is parsed, ``texts`` and ``books`` know the formats.
``markup`` and ``biff`` read what people see beyond the values; ``headings`` and ``extras`` find the table's shape.
"""
