"""Buyer requests: matching firms, recipients, links and sealed bids."""
