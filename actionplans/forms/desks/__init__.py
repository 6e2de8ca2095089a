"""The fields and attachments of progress reports, which other screens use too."""
