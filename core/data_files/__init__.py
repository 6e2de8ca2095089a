"""Reading and validating TOML data files."""
