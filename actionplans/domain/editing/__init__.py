"""The rules of the plan editor: what a user may change, and which changes need a council decision."""
