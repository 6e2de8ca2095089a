"""Joint purchases by the members of a network."""
