"""The progress and status of plans and years."""
