"""The optional module that belongs to no single app."""

from django.utils.translation import gettext_lazy as _

from core.modules import Module, register

register(
    Module(
        key="english",
        title=_("English input fields"),
        description=_("Forms also ask for names and texts in English. Without them, English pages show the Persian."),
        order=900,
        fields=("*_en",),
    )
)
