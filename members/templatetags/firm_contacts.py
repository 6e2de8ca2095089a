"""A firm's contact without its paused addresses."""

from django import template

from members.domain.contacts import current_contact

register = template.Library()
register.filter(current_contact)
