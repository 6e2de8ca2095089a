"""The page on which lead institutions report to the facilitator."""
