"""The desk's first page: the next meeting, the running years in a line, who waits, and search over all lists."""
