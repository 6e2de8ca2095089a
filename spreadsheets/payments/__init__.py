"""What every import of payments shares: the columns of bank statements, which rows count, and duplicates."""
