"""Background jobs: the scheduler, leased jobs, failed jobs, the worker, its supervisor and its heartbeat."""
