"""The pages of a certificate."""
