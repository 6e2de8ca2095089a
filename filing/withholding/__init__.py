"""Withholding public files and texts. Each app lists what can be withheld in its ``public_content.py``."""

from filing.withholding.notices import Withheld
from filing.withholding.registry import Content, register

__all__ = ["Content", "Withheld", "register"]
