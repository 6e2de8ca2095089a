"""Public and firms' pages of procurement cases."""
