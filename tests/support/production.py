"""The portal as a public server runs it: gunicorn over HTTPS, with caches, a second factor for staff, and no mail."""

import secrets
import socket
import subprocess

from tests.support.live import LivePortal

SELF_SIGNED = "req -x509 -nodes -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -subj /CN=localhost"


class ProductionPortal(LivePortal):
    """Unlike in production, static files are not collected, passwords hash fast and no page is served stale."""

    def __init__(self, folder):
        key, certificate = folder / "key.pem", folder / "certificate.pem"
        command = ["openssl", *SELF_SIGNED.split(), "-keyout", key, "-out", certificate]
        subprocess.run(command, check=True, capture_output=True)
        super().__init__(folder, processes=1)
        self.environment = {
            "DEMO": "0",
            "TESTING": "0",
            "SECRET_KEY": secrets.token_urlsafe(50),
            "SITE_URL": self.url(""),
            "PORTAL_FOLDER": str(folder),
            "PAGE_CACHE_SECONDS": "0",
            "WEB_THREADS": "8",
            "DATABASE_POOL": "8",
            "TEST_STATIC": "1",
            "GUNICORN_CMD_ARGS": f"--keyfile={key} --certfile={certificate}",
        }

    def url(self, path):
        return f"https://localhost:{self.port}{path}"

    def answers(self):
        socket.create_connection(("127.0.0.1", self.port)).close()
        return True
