"""The results page: what changed for member firms over the programme’s years."""
