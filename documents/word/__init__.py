"""Documents for the word processors of offices (.docx). Their library is slow to import: only they load it."""
