"""Checks that views share: contact verification, personal links, rate limits and closed forms."""
