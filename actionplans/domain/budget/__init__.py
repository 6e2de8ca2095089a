"""Budget lines, and the amounts in force on a day."""
