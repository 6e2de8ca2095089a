"""What an amendment changes, and how that is worded."""
