"""Whole addresses that do not depend on who asks: rows are alike in every language and name the Persian page."""

from django.conf import settings
from django.utils.translation import override

from council.domain.addresses import absolute


def page_of(name, *args):
    """The Persian page; also while a file is streamed, when the request and its language are over."""
    with override(settings.LANGUAGE_CODE):
        return absolute(name, *args)
