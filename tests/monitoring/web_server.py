"""A web server on 127.0.0.1 that writes down who called. It redirects ``/moved`` to ``/target``."""

import threading
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer


class Answer(BaseHTTPRequestHandler):
    def do_GET(self):
        text = self.rfile.read(int(self.headers.get("Content-Length", 0))).decode()
        self.server.calls.append((self.path, text))
        self.server.logins.append(self.headers.get("Authorization"))
        is_moved = self.path == "/moved"
        self.send_response(302 if is_moved else self.server.status)
        if is_moved:
            self.send_header("Location", "/target")
        self.end_headers()

    do_POST = do_GET  # noqa: N815  (the library asks for this name)

    def log_message(self, *_words):
        """Nothing is printed."""


class WebServer(ThreadingHTTPServer):
    daemon_threads = True

    def __init__(self, status=200):
        super().__init__(("127.0.0.1", 0), Answer)
        self.status, self.calls = status, []
        self.logins = []
        self.url = f"http://127.0.0.1:{self.server_address[1]}"

    def __enter__(self):
        threading.Thread(target=self.serve_forever, args=(0.01,), daemon=True).start()
        return self

    def __exit__(self, *error):
        self.shutdown()
        self.server_close()
