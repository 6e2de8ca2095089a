"""The parts of a year's public pages."""
