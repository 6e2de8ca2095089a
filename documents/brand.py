"""A cluster's logo and colour, in the form in which PDF templates read them (``brand.typ``)."""

import base64
import json
from dataclasses import dataclass
from pathlib import Path

from core.palette import light_palette

BRAND_TEMPLATE = Path(__file__).with_name("brand.typ")
# Typst's inputs are text, so the logo travels inside an SVG, centred on a white square.
LOGO = (
    '<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 100 100"><rect width="100" height="100" rx="10" fill="#fff"/>'
    '<image x="6" y="6" width="88" height="88" href="data:{type};base64,{content}"/></svg>'
)


@dataclass(frozen=True)
class Brand:
    """Without a colour and a logo, a PDF has the portal's default look."""

    accent: str = ""
    logo: bytes = b""
    logo_type: str = ""

    def as_input(self) -> str:
        values = dict(light_palette(self.accent)) if self.accent else {}
        if self.logo:
            values["logo"] = LOGO.format(type=self.logo_type, content=base64.b64encode(self.logo).decode())
        return json.dumps(values)


DEFAULT_BRAND = Brand()
