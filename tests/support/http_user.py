"""A person who submits the forms of a portal that runs in another process, with its own database."""

from urllib.error import HTTPError
from urllib.request import HTTPCookieProcessor, ProxyHandler, Request, build_opener

from django.test.client import BOUNDARY, MULTIPART_CONTENT, encode_multipart
from lxml import html


class HttpUser:
    def __init__(self, port):
        self.site = f"http://localhost:{port}"
        self.opener = build_opener(ProxyHandler({}), HTTPCookieProcessor())
        self.page = None

    def open(self, path):
        self.load(self.site + path)

    def submit(self, **values):
        """Send the current page's form that has these fields, or this button."""
        controls = [f"[.//*[@name='{name}'][self::input or @value='{value}']]" for name, value in values.items()]
        forms = self.page.xpath(f"//form{''.join(controls)}")
        assert forms, " ".join(self.page.text_content().split())
        body = encode_multipart(BOUNDARY, dict(forms[0].form_values()) | values)
        url = forms[0].action or self.page.base_url
        self.load(Request(url, body, {"Content-Type": MULTIPART_CONTENT}))  # noqa: S310  (the test's own portal)

    def load(self, request):
        try:
            response = self.opener.open(request, timeout=300)
        except HTTPError as error:
            response = error  # its page says why
        with response:
            self.page = html.fromstring(response.read().decode(), base_url=response.url)
