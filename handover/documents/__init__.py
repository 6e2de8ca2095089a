"""The hand-over pack: everything as one file, and a checklist to sign."""
