"""Forms and fields that several screens share."""
