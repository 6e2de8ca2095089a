"""Firefox looks at pages, told by Marionette, its own protocol: JSON behind its length."""

import json
import os
import signal
import socket
import subprocess
import time
from contextlib import contextmanager, suppress

PREFERENCES = {
    "marionette.port": 0,  # a free one; the profile's file says which
    "intl.accept_languages": "fa-IR",
    "browser.shell.checkDefaultBrowser": False,
    "datareporting.policy.dataSubmissionEnabled": False,
    "app.update.disabledForTesting": True,
    "network.captive-portal-service.enabled": False,
    "network.connectivity-service.enabled": False,
    "browser.safebrowsing.update.enabled": False,
    "services.settings.server": "data:,#remote-settings-dummy/v1",
    "toolkit.telemetry.server": "",
    "dom.push.connection.enabled": False,
    "browser.region.network.url": "",
    "browser.startup.homepage_override.mstone": "ignore",
    "browser.startup.page": 0,
    # A newer Firefox then lacks what 115 lacks most.
    "layout.css.has-selector.enabled": False,
    "dom.element.popover.enabled": False,
    "network.dns.disablePrefetch": True,
    "network.http.speculative-parallel-limit": 0,
    **dict.fromkeys(
        [
            "app.normandy.enabled",
            "app.update.auto",
            "browser.newtabpage.enabled",
            "browser.safebrowsing.downloads.enabled",
            "browser.safebrowsing.malware.enabled",
            "browser.safebrowsing.phishing.enabled",
            "browser.search.update",
            "browser.topsites.contile.enabled",
            "datareporting.healthreport.uploadEnabled",
            "extensions.getAddons.cache.enabled",
            "extensions.systemAddon.update.enabled",
            "extensions.update.enabled",
            "media.gmp-manager.updateEnabled",
            "toolkit.telemetry.unified",
        ],
        False,
    ),
}
STARTS_WITHIN = 60  # seconds


class Marionette:
    def __init__(self, port):
        self.connection, self.number, self.rest = socket.create_connection(("127.0.0.1", port), timeout=60), 0, b""
        self.receive()  # its greeting

    def receive(self):
        while b":" not in self.rest:
            self.rest += self.connection.recv(65536)
        length, _colon, self.rest = self.rest.partition(b":")
        while len(self.rest) < int(length):
            self.rest += self.connection.recv(65536)
        text, self.rest = self.rest[: int(length)], self.rest[int(length) :]
        return json.loads(text)

    def call(self, command, **parameters):
        self.number += 1
        text = json.dumps([0, self.number, f"WebDriver:{command}", parameters]).encode()
        self.connection.sendall(str(len(text)).encode() + b":" + text)
        _kind, _number, error, answer = self.receive()
        assert error is None, error
        return answer

    def run(self, script, *arguments):
        return self.call("ExecuteScript", script=f"return {script}", args=arguments)["value"]

    def click(self, selector):
        """Click as a person does: this fails if the element is hidden or covered."""
        (element,) = self.call("FindElement", using="css selector", value=selector)["value"].values()
        found = "document.querySelector(arguments[0])"  # an option has no box of its own to scroll to
        self.run(
            f"({found}.closest('select') ?? {found}).scrollIntoView({{block: 'center', behavior: 'instant'}})", selector
        )
        self.call("ElementClick", id=element)

    def shows(self, selector):
        return self.run("document.querySelector(arguments[0]).getClientRects().length > 0", selector)

    def wait_until(self, condition):
        """Poll with a deadline: Marionette has no command that waits for a condition."""
        end = time.monotonic() + STARTS_WITHIN
        while not self.run(condition):
            assert time.monotonic() < end, condition
            time.sleep(0.1)


@contextmanager
def firefox(program, profile, *, width, height):
    """A Firefox without a window whose pages are so wide."""
    lines = (f"user_pref({json.dumps(name)}, {json.dumps(value)});" for name, value in PREFERENCES.items())
    (profile / "user.js").write_text("\n".join(lines))
    command = [program, "--headless", "--no-remote", "--marionette", "--profile", str(profile), "--width", str(width)]
    offline = os.environ | {"MOZ_DISABLE_NONLOCAL_CONNECTIONS": "1", "MOZ_CRASHREPORTER_DISABLE": "1"}
    with subprocess.Popen(
        command, env=offline, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL, start_new_session=True
    ) as process:
        driver = None
        try:
            driver = begin(process, profile / "MarionetteActivePort", width, height)
            yield driver
        finally:
            if driver:
                driver.connection.close()
            # Stop the whole process group: the program may be a launcher script that does not pass signals on.
            with suppress(ProcessLookupError):
                os.killpg(process.pid, signal.SIGTERM)


def begin(process, port_file, width, height):
    end = time.monotonic() + STARTS_WITHIN
    while not (port_file.is_file() and port_file.read_text()):
        assert process.poll() is None, "Firefox ended by itself."
        assert time.monotonic() < end, "Firefox did not start."
        time.sleep(0.1)
    driver = Marionette(int(port_file.read_text()))
    driver.call("NewSession", capabilities={"alwaysMatch": {"acceptInsecureCerts": True}})
    driver.call("SetWindowRect", width=width, height=height)
    return driver


def look(driver, url, script):
    driver.call("Navigate", url=url)
    return driver.run(script)
