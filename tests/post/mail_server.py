"""Small servers on 127.0.0.1 that behave as the worse ones out there do."""

import socket
import socketserver
import threading
from contextlib import contextmanager


@contextmanager
def silent_server():
    """Takes the connection and never says a word; gives its port."""
    with socket.create_server(("127.0.0.1", 0)) as door:
        yield door.getsockname()[1]


class Talk(socketserver.StreamRequestHandler):
    """SMTP as far as a client that sends plain letters needs it."""

    def handle(self):
        self.server.connections += 1
        taken, to = 0, ""
        self.say("220 here")
        while line := self.rfile.readline().decode().strip():
            word = line[:4].upper()
            if word == "MAIL" and to:
                self.say("503 5.5.1 nested MAIL command")
            elif self.server.next_answers.get(word):
                self.say(self.server.next_answers[word].pop())
            elif word in self.server.answers:
                self.say(self.server.answers[word])
            elif word == "RCPT":
                to = line.partition("<")[2].rstrip(">")
                self.say(self.server.refusal if to in self.server.unknown else "250 ok")
            elif word == "MAIL" and taken == self.server.a_connection:
                self.say("421 enough for one connection")
                return
            elif word == "DATA":
                taken, to = taken + self.receive(to), ""
            elif word == "QUIT":
                self.say("221 bye")
                return
            else:
                to = ""
                self.say("250 ok")

    def receive(self, to):
        self.say("354 go on")
        text = b"".join(iter(self.rfile.readline, b".\r\n")).decode()
        if self.server.next_answers.get("."):
            self.say(self.server.next_answers["."].pop())
            return False
        self.server.letters.append((to, text))
        self.say("250 taken")
        return True

    def say(self, text):
        self.wfile.write(f"{text}\r\n".encode())


class MailServer(socketserver.ThreadingTCPServer):
    """``letters``: pairs of recipient and text. ``unknown``: who is refused. So many letters go over a connection.

    ``answers``: what it says to a command in place of «ok», such as ``{"AUTH": "535 no"}``.
    """

    daemon_threads = allow_reuse_address = True

    def __init__(self, unknown=(), a_connection=100, port=0, refusal="550 5.1.1 no such user", answers=()):
        super().__init__(("127.0.0.1", port), Talk)
        self.unknown, self.a_connection, self.connections, self.letters = unknown, a_connection, 0, []
        self.port, self.refusal, self.answers = self.server_address[1], refusal, dict(answers)
        self.next_answers = {}  # by command, replies that are each given once; "." is the end of the data

    def __enter__(self):
        threading.Thread(target=self.serve_forever, args=(0.01,), daemon=True).start()
        return self

    def __exit__(self, *error):
        self.shutdown()
        self.server_close()
