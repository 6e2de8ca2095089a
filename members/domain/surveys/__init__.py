"""The annual survey's totals, and which of them may be published."""
