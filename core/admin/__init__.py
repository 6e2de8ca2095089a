"""Admin base classes, list filters, the deletion page, page permissions and autocomplete."""
