"""The screens that import plans."""
