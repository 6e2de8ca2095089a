"""Who stands behind a report or a verdict: a seat of the council, else a role; never a private person's name."""

from django.utils import timezone
from django.utils.html import format_html
from django.utils.translation import gettext as _
from django.utils.translation import pgettext

from accounts.domain import roles
from core import governance


class People:
    """Names people by the seat they held, and the name it bore, on the day of the act; otherwise by their role then."""

    def __init__(self, seats, author_roles, words, past_names=None):
        self.seats, self.author_roles, self.words, self.past_names = seats, author_roles, words, past_names
        self.labels = {}

    def who(self, user, moment):
        day = timezone.localdate(moment)
        with governance.using(governance.names_on(day)):
            return self.who_on(user, moment, day)

    def who_on(self, user, moment, day):
        for seat in self.seats.get(user, []):
            if seat.is_in_force(day):
                then = self.past_names and self.past_names.at(seat.pk, moment)
                return self.label(seat, tuple(then or (seat.person, seat.person_en)))
        return str(roles.WORDS.get(self.author_roles.at(user, moment), _("the secretariat")))

    def label(self, seat, name):
        """Formatted once: a plan's page names the same few people beside every report."""
        key = (seat.pk, name, governance.active())
        if key not in self.labels:
            comma = pgettext("between the items of a list", ", ")
            self.labels[key] = format_html("{}{}{}", self.words.name(*name), comma, seat.role_label(seat.role))
        return self.labels[key]
