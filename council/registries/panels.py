"""What rooms above add to the pages of the council, so that the council knows no plans and no firms."""

from dataclasses import dataclass

from django.utils.functional import Promise

from core import modules


class Panels:
    """``register(order, panel)``: ``panel(subject, user)`` gives ``{"template": …, "context": {…}}`` or None.

    Registered in ``AppConfig.ready()``; shown by ``order``. Panels of a module that is off are left out, unless
    they are part of a published record (``is_record``).
    """

    def __init__(self, *, is_record=False):
        self._panels, self._is_record = [], is_record

    def register(self, order, panel):
        self._panels.append((order, panel))

    def of(self, subject, user):
        """The panels that this reader sees; none of a subject that is closed to them: a confidential decision."""
        if getattr(subject, "is_closed", False):
            return []
        ordered = [panel for _order, panel in sorted(self._panels, key=lambda pair: pair[0])]
        made = [panel(subject, user) for panel in (ordered if self._is_record else modules.active(self._panels))]
        return [panel for panel in made if panel]


@dataclass(frozen=True)
class DecisionFilter:
    """One more URL parameter that filters the register of decisions.

    ``name`` in the address and ``label``; ``choices(user)`` gives pairs of value and words; ``which(value)`` gives the
    ``Q`` over ``Decision`` of one of these values.
    """

    name: str
    label: str | Promise
    choices: object
    which: object


class DecisionFilters:
    """The lists that rooms above add, and what ties an institution to a decision in their view.

    ``register_institution(link)``: ``link(institution)`` gives a ``Q`` over ``Decision``. Registered in
    ``AppConfig.ready()``.
    """

    def __init__(self):
        self.lists, self.links = {}, []

    def register(self, decision_filter):
        self.lists[decision_filter.name] = decision_filter

    def register_institution(self, link):
        self.links.append(link)


class DecisionLinks:
    """``register(find)``: ``find(decisions, user)`` yields (decision's ID, title, URL) for what they act on."""

    def __init__(self):
        self._finders = []

    def register(self, find):
        self._finders.append(find)

    def of(self, decisions, user):
        """Pairs of title and URL by decision, for those in force. A query for each finder, if there are any."""
        adopted, links = [one for one in decisions if one.is_in_force], {}
        for find in self._finders if adopted else []:
            for pk, title, url in find(adopted, user):
                links.setdefault(pk, []).append((title, url))
        return links


decision_links = DecisionLinks()
meeting_panels = Panels()  # what follows a meeting's decisions, on its page in the admin
member_panels = Panels()  # cards of a council member's dashboard; the subject is None
member_record_panels = Panels()  # cards of their “My record” page
decision_panels = Panels(is_record=True)
fee_panels = Panels()  # what joining costs; the subject is a size of firm, or "" for all
institution_panels = Panels()
proposal_panels = Panels(is_record=True)
decision_filters = DecisionFilters()
