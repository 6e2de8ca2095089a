"""Filters of the account's pages."""

from django import template

from accounts.domain.browsers import browser_words
from accounts.domain.verified_addresses import can_get_code
from accounts.forms.sign_in_fields import offers_code
from post.channels import can_send_messages
from post.outcome import can_reach

register = template.Library()
register.filter("browser_words", browser_words)
register.simple_tag(can_send_messages)
register.filter(can_reach)
register.filter(can_get_code)
register.filter(offers_code)
