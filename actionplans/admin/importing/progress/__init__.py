"""The screens that import progress reports."""
