"""The Plans screen: open a year, draft and weight its plans, and propose them to the council."""
