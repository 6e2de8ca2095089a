"""A list that somebody sends: the steps that are the same for every room. A room says its columns, checks and writes.

``steps.import_steps`` is the page: the file, questions to it, what it would write, the word. ``asking`` holds what a
room says and is told, ``survey`` accounts for every sheet, row and column, ``lines``, ``values`` and ``money``
read cells, ``memory`` keeps what was answered before, ``blank`` makes the file that is filled in. Short lists go along
with their page; long ones are ordered work, as ``members.services.imports`` does it.
"""
