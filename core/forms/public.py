"""What a form says when all that is typed into it becomes public."""

from django.utils.translation import gettext_lazy as _

PUBLIC_TEXTS = _("The texts that you enter here will be public.")
