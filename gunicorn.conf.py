"""How gunicorn serves the portal.

Behind a buffering proxy a process takes one request at a time. Without a proxy browsers keep connections open on which
they say nothing, so each process needs threads: ``WEB_THREADS``, which the demo sets.
"""

import os

from django.db import connections

os.environ.setdefault("DJANGO_SETTINGS_MODULE", "cluster_portal.settings")  # its log begins before the portal
wsgi_app = "cluster_portal.wsgi:application"
bind = os.environ.get("BIND", f"127.0.0.1:{os.environ.get('PORT', '8000')}")
workers = int(os.environ.get("WEB_CONCURRENCY", "3"))
threads = int(os.environ.get("WEB_THREADS", "1"))
preload_app = True  # one import for all workers: they start fast and share memory
timeout = 60
graceful_timeout = 10
max_requests, max_requests_jitter = 50_000, 5000  # most are answered from memory, and a new process begins without it
worker_tmp_dir = "/dev/shm" if os.access("/dev/shm", os.W_OK) else None  # noqa: S108  (heartbeats must not wait for a disk)
control_socket_disable = True  # systemd starts and stops it; the socket would lie in a folder that is read-only
loglevel = "warning"
logger_class = "ops.gunicorn_logs.WebLogger"
accesslog = None  # the proxy writes it


def when_ready(server):
    """Before the first process is forked; whoever comes meanwhile waits a second and is not refused."""
    from cluster_portal.template_loader import read_all_files  # noqa: PLC0415
    from cluster_portal.warmup import prepare  # noqa: PLC0415  (Django is loaded by now)

    read_all_files()
    prepare()


def post_fork(server, worker):
    """A connection must not be shared by two processes."""
    connections.close_all()


def worker_abort(worker):
    """A page that took longer than ``timeout`` ends with its process: nothing else would count it."""
    from ops.monitoring.request_metrics import CUT_OFF, ERRORS, count  # noqa: PLC0415  (Django is loaded by now)

    count(ERRORS, CUT_OFF, timeout)
