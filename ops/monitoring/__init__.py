"""Monitoring: health checks, probes, incidents, alerts and Prometheus metrics."""
