"""Plans across years."""

from decimal import Decimal

from actionplans.models import ActionPlan
from tests.simulation.browser import words_of
from tests.simulation.council.records import baseline_on, counting
from tests.simulation.machine import invariant


class ContinuityInvariants:
    @invariant(every=25)
    def paper_minutes_never_replace_the_council(self):
        """Every simulated year was put to the council here, or began after the setup date."""
        page = self.browser(self.staff).open("/en/admin/earlier-decision/")
        assert "No open year is waiting" in page.text

    @invariant(every=15)
    def a_copy_shows_what_was_verified_in_its_earlier_year(self):
        """And its predecessor links to it only once it is approved."""
        for plan in ActionPlan.objects.filter(copied_from__approved_by__isnull=False).order_by("-pk")[:2]:
            earlier = plan.copied_from
            url, earlier_url = (f"/en/progress/{one.year.year}/plans/{one.number}/" for one in (plan, earlier))
            if plan.approved_by_id is None:
                assert url not in self.browser().open(f"{earlier_url}history/").links, "A draft year is public"
                continue
            history = self.browser().open(f"{url}history/")
            rows = history.tree.xpath("//tr[th/a/@href=$url]", url=f"{earlier_url}#indicators")
            shown = {tuple(figure_in(cell) for cell in row.xpath("td")) for row in rows}
            assert shown <= self.results_of(earlier), f"Plan {plan.key} misreports {earlier.key}"
            if shown:
                self.reach("an indicator over two years")

    def results_of(self, plan):
        baseline = baseline_on(plan, max(plan.year.start, min(self.today, plan.year.end)))
        results = set()
        for row in baseline.targets.all() if baseline else ():
            _reading, verdict = counting(row.indicator.readings.all(), self.today, verified=True)
            results.add((verdict and verdict.value, row.target))
        return results


def figure_in(cell):
    text = words_of(cell).replace(",", "")
    return None if text == "—" else Decimal(text)
