"""Document writers: PDF through Typst, and Word."""
