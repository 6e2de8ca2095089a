"""The content of minutes, their signatures and their verification."""
