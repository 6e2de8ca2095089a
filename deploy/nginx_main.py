"""A main nginx configuration for tests and benchmarks. It writes only inside one folder, so it needs no root."""

import os
from pathlib import Path

TEMPLATE = """
{user}
worker_processes 2;
daemon off;
pid {folder}/run/nginx.pid;
error_log {folder}/var/log/nginx/error.log;
events {{ worker_connections 768; }}
http {{
    include /etc/nginx/mime.types;
    access_log off;
    client_body_temp_path {folder}/run/body;
    proxy_temp_path {folder}/run/proxy;
    fastcgi_temp_path {folder}/run/fastcgi;
    uwsgi_temp_path {folder}/run/uwsgi;
    scgi_temp_path {folder}/run/scgi;
    include {folder}/etc/nginx/conf.d/*.conf;
}}
"""


def write_main_config(folder: Path, *, worker_user: str = "root") -> Path:
    """Include what ``write_server_files --root folder`` wrote. ``worker_user`` applies only when run as root."""
    for name in ("run", "var/log/nginx"):
        (folder / name).mkdir(parents=True, exist_ok=True)
    path = folder / "nginx.conf"
    path.write_text(TEMPLATE.format(folder=folder, user=f"user {worker_user};" if os.geteuid() == 0 else ""))
    return path
