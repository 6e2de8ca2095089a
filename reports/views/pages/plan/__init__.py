"""The parts of a plan's public page."""
