"""Message kinds and messages."""
