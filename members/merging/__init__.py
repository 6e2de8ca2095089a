"""Merging two records of one firm: the rule for each relation, and which details and dates are retained."""
