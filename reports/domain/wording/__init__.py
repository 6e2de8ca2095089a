"""Texts, URLs and charts that pages and documents share."""
