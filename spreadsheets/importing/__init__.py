"""The spreadsheet import wizard. An app supplies a ``spec.Importer`` with its columns, checks and writes.

``wizard.import_steps`` is the view. ``inspection`` accounts for every sheet, row and column before ``rows``,
``values`` and ``money`` parse the cells. Short lists travel with the page; long ones run as a background job, as in
``members.services.imports``.
"""
