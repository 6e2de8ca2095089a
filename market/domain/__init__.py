"""Rules, calculations and queries."""
