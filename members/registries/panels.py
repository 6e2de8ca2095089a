"""What rooms above add to a firm's own desk: a firm's enrolments, cases, needs. The firms know none of them.

``desk_panels.register(order, panel)`` in ``AppConfig.ready()``; ``panel(firm, user)`` gives
``{"template": …, "context": {…}}`` or None. They are shown under “Activity”. One that also has a ``row`` (an
``accounts.registries.start.Offer``) is only that row there; the row links to the app's own page, or to ``panel_url()``
of its ``key``, which shows the template. ``is_business`` puts the row in the first card.
"""

from django.urls import reverse

from council.registries.panels import Panels
from members.models import Firm

desk_panels = Panels()
profile_panels = Panels()  # cards on a firm's public page; the subject is its DirectoryEntry


def panel_url(firm: Firm, key: str) -> str:
    return f"{reverse('members:account_activity', args=[firm.tracking_code])}?show={key}"
