"""A member's logo can be withheld."""

from filing.withholding import Content, register
from members.models import Firm

register(Content("member-logo", Firm, ["members.change_firm"], file="logo"))
