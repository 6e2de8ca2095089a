"""Checking a certificate, and issuing many in the background."""
