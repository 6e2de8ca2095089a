"""Certificates and attendance lists as PDF."""
