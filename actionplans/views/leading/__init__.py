"""Reports from lead institutions to the facilitator: their page and notifications."""
