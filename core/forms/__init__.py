"""The form renderer, form layouts and the display of service errors."""
