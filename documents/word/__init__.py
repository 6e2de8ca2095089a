"""The Word (.docx) writer. python-docx is slow to import, so only this package loads it."""
