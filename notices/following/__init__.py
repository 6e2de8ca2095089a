"""Subscriptions to plans, sectors, requests, courses and jobs, without an account."""
