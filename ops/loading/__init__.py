"""Loading cluster files and sample data, one part per app."""
