"""A buyer request's public attachment can be withheld."""

from filing.withholding import Content, register
from market.models import Need

register(Content("request-file", Need, ["market.post_need"], file="file"))
