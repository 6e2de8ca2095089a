"""Fetch a page through the web server in front of the portal, as a visitor does."""

import http.client
import socket
import ssl
from urllib.parse import urlsplit

from django.conf import settings
from django.urls import reverse

TIMEOUT = 10  # seconds


def connect_to_front(port: int, name: str) -> ssl.SSLSocket:
    """Connect to WATCH_FRONT under the site's name. The certificate is not verified: its expiry has its own alert."""
    tls = ssl.create_default_context()
    tls.check_hostname = False
    tls.verify_mode = ssl.CERT_NONE
    with socket.create_connection((settings.WATCH_FRONT or "127.0.0.1", port), TIMEOUT) as plain:
        return tls.wrap_socket(plain, server_hostname=name)


def page_status() -> int:
    """The HTTP status of the sign-in page, which no cache stores; 0 if there is no response."""
    site = urlsplit(settings.SITE_URL)
    connection = http.client.HTTPConnection(str(site.hostname), site.port, timeout=TIMEOUT)
    try:
        if site.scheme == "https":
            connection.sock = connect_to_front(site.port or 443, str(site.hostname))
        connection.request("GET", reverse("accounts:login"), headers={"Host": site.netloc})
        with connection.getresponse() as response:
            response.read()
            return response.status
    except OSError, http.client.HTTPException:
        return 0
    finally:
        connection.close()
