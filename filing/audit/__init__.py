"""The audit log: writing entries and checksums, labelling entries for readers, and dry runs."""
