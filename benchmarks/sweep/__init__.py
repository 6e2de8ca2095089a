"""Time every kind of page and file, the main writes and the commands. ``python -m benchmarks.sweep --help``."""
