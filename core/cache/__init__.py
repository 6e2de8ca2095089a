"""HTTP cache headers for public pages, and the page cache."""
