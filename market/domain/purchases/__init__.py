"""Reading a purchase notice and its deadline."""
