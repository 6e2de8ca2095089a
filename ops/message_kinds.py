"""The kinds of message that the portal sends about itself."""

from django.utils.translation import gettext_lazy as _

from post import kinds

ALERT = kinds.register("portal.alert", _("Alert to administrators"), staff_readable=True)
