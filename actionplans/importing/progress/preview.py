"""What the preview of a progress import shows, and what “Import” confirms."""

from collections.abc import Sequence
from dataclasses import dataclass, field
from decimal import Decimal
from typing import Any

from django.conf import settings
from django.utils.http import urlencode
from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from actionplans.domain.replacing import pair_with_replaced
from actionplans.importing.progress.activities import label
from actionplans.importing.progress.months import Months
from actionplans.importing.progress.offers import Offer
from actionplans.importing.progress.percentages import percent_text
from actionplans.importing.progress.reports import Reports
from actionplans.importing.progress.year_figure import year_before_and_after
from actionplans.importing.replacing import REPLACES
from actionplans.models import ActionPlan
from core.forms.confirming import fingerprint
from council.models import Institution
from persian.digits import localised
from persian.jalali import format_day, month_of_year
from persian.private_numbers import CHECKED_KINDS
from spreadsheets.importing.earlier_rows import remember_rows
from spreadsheets.importing.spec import Checked

OTHER_FIELDS = 250  # of the form: two for each file at most, and the wizard's own
FIELDS_OF_A_WORD = 3


@dataclass
class Tally:
    """The rows of one file. ``leads``: the ids of the lead institutions of their plans."""

    leads: set[int | None] = field(default_factory=set)
    rows: int = 0
    empty: int = 0

    def count(self, plan: ActionPlan | None, *, is_empty: bool) -> None:
        self.rows += 1
        self.empty += is_empty
        if plan:
            self.leads.add(plan.lead_id)


class Preview:
    """``entries`` and ``readings``: the unsaved records that “Import” would write."""

    def __init__(
        self, reports: Reports, readings: Sequence[Offer], months: Months | None, tallies: dict[str, Tally]
    ) -> None:
        self.date = reports.date
        self.percentages = reports.percentages
        self.report_offers = reports.offers
        self.reading_offers = readings
        self.offers: list[Offer] = [*reports.offers, *readings]
        self.months = months
        self.questions = months.questions if months else []
        self.tallies = tallies
        self.entries = [offer.record for offer in reports.offers if offer.is_ready]
        self.readings = [offer.record for offer in readings if offer.is_ready]

    @property
    def checkboxes(self) -> list[str]:
        return [box.name for offer in self.offers for box in offer.checkboxes]

    @property
    def open_offers(self) -> list[Offer]:
        return [offer for offer in self.offers if offer.is_open]

    def fill(self, checked: Checked) -> None:
        now, then = year_before_and_after(self.date, self.entries)
        new = len(self.entries) + len(self.readings)
        waiting = sum(offer.is_ticked and not offer.is_ready for offer in self.offers)
        checked.figures = [
            (_("Year’s reported progress, before"), now),
            (_("After this import"), then),
            (_("New"), localised(new + waiting)),
            (_("Skipped"), localised(sum(tally.rows for tally in self.tallies.values()) - new - waiting)),
            (_("As of"), format_day(self.date.day)),
        ]
        checked.rows = [
            [label(offer.record.plan), str(offer.subject), offer.shown_figure, *(box.value for box in offer.texts)]
            for offer in self.offers
        ]
        by_file: dict[str, list[Offer]] = {name: [] for name in self.tallies}
        for offer in self.offers:
            by_file[offer.line.sheet.file].append(offer)
        checked.by_file = self.describe_files(by_file)
        checked.digests = [fingerprint(self.date.day, now)]
        checked.digests += [fingerprint(name, [offer.shown for offer in own]) for name, own in by_file.items()]
        checked.is_unfinished = bool(self.open_offers) or not all(one.answer for one in self.questions)
        remember_rows(checked, *(cell for offer in self.offers if offer.is_ready for cell in offer.identities))
        self.add_notes(checked)
        if not self.fits_one_request():
            checked.refuse("", 0, "", [_("There are too many texts to check on one page. Upload them in parts.")])

    def add_notes(self, checked: Checked) -> None:
        for word, answer in self.percentages.words.values():
            if answer:
                words = {"word": word, "percent": percent_text(Decimal(answer))}
                checked.note(_("“%(word)s” counts as %(percent)s.") % words)
        if pair_with_replaced(self.entries) or pair_with_replaced(self.readings):
            checked.note(str(REPLACES))
        if any(box.value for offer in self.offers for box in offer.texts):
            checked.note(str(CHECKED_KINDS))

    def fits_one_request(self) -> bool:
        """Django refuses a larger form as a whole, and everything typed into it would be lost."""
        boxes = [box for offer in self.offers for box in (*offer.checkboxes, *offer.texts, offer.typed) if box]
        fields = len(boxes) + len(self.questions) + FIELDS_OF_A_WORD * len(self.percentages.words) + OTHER_FIELDS
        fields += sum(offer.question.field_count for offer in self.offers if offer.question)
        size = len(urlencode([(box.name, box.value) for box in boxes]))
        has_room = size * 2 <= settings.DATA_UPLOAD_MAX_MEMORY_SIZE  # the files' cells travel with the form too
        return has_room and fields <= settings.DATA_UPLOAD_MAX_NUMBER_FIELDS

    def describe_files(self, by_file: dict[str, list[Offer]]) -> dict[str, list[str]]:
        leads = Institution.objects.in_bulk({pk for tally in self.tallies.values() for pk in tally.leads if pk})
        lines = {name: describe_file(self.tallies[name], offers, leads) for name, offers in by_file.items()}
        for name, month in self.months.others.items() if self.months else ():
            made_for = _("Made for %(month)s") % {"month": month_of_year(*month)}
            lines[name] = [*lines.get(name, [_("You chose to skip it.")]), made_for]
        return lines


def describe_file(tally: Tally, offers: list[Offer], leads: dict[int, Any]) -> list[str]:
    names = sorted(str(leads[pk]) if pk else _("No lead institution") for pk in tally.leads)
    if len(names) > 2:
        names = [ngettext("%(count)s lead", "%(count)s leads", len(names)) % {"count": localised(len(names))}]
    ticked = [offer.figure_name for offer in offers if offer.is_ticked]
    reports = ticked.count("percent")
    readings = ticked.count("value")
    others = tally.rows - tally.empty - len(ticked)
    counts = [
        (ngettext("%(count)s report", "%(count)s reports", reports), reports),
        (ngettext("%(count)s reading", "%(count)s readings", readings), readings),
        (
            ngettext("%(count)s empty row (not reported)", "%(count)s empty rows (not reported)", tally.empty),
            tally.empty,
        ),
        (ngettext("%(count)s row not imported", "%(count)s rows not imported", others), others),
    ]
    shown = [counts[0], *(pair for pair in counts[1:] if pair[1])]
    return [*names, *(text % {"count": localised(count)} for text, count in shown)]
