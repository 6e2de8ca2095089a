"""How annual reports of schemas 1 to 6 describe progress. They are rendered on request, so none of this may change."""
