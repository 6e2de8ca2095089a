"""The office's contact details, contact form and public texts."""
