"""Plans across years."""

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
            shown = {tuple(" ".join(cell.text.split()) for cell in row.xpath("td")) for row in rows}
            assert shown <= self.results_of(earlier), f"Plan {plan.key} misreports {earlier.key}"
            if shown:
                self.reach("an indicator over two years")

    @invariant(every=15)
    def only_verified_values_meet_targets(self):
        """Without one, the plan's page shows what was reported."""
        for plan in ActionPlan.objects.filter(approved_by__isnull=False).order_by("pk")[:2]:
            page = self.browser().open(f"/en/progress/{plan.year.year}/plans/{plan.number}/")
            for tile in page.tree.find_class("achievement"):
                indicator = plan.indicators.get(number=tile.xpath("h3/a/@href")[0].rpartition("-")[2])
                value = value_on(indicator, min(self.today, plan.year.end))
                assert words_of(tile.find_class("figure")[0]).startswith(f"{value} "), f"{indicator.key} is not {value}"
                assert value[-1].isdigit() or not tile.find_class("st--done"), f"{indicator.key} is met unverified"
                reading, verdict = counting(indicator.readings.all(), min(self.today, plan.year.end), verified=False)
                if reading and not verdict and tile.find_class("st--done"):
                    assert is_within_target(reading, self.today), f"{indicator.key} is met against a newer reading"

    def results_of(self, plan):
        baseline = baseline_on(plan, max(plan.year.start, min(self.today, plan.year.end)))
        results = set()
        for row in baseline.targets.all() if baseline else ():
            limit = "at most " if row.indicator.direction == "down" else ""
            results.add((value_on(row.indicator, self.today), limit + figure(row.target)))
        return results


def is_within_target(reading, today):
    indicator = reading.indicator
    year = indicator.plan.year
    target = baseline_on(indicator.plan, max(year.start, min(today, year.end))).targets.get(indicator=indicator).target
    return reading.value <= target if indicator.direction == "down" else reading.value >= target


def value_on(indicator, day):
    _reading, verdict = counting(indicator.readings.all(), day, verified=True)
    if verdict:
        return figure(verdict.value)
    reading, _verdict = counting(indicator.readings.all(), day, verified=False)
    return f"{figure(reading.value)} reported, not verified" if reading else "No data"


def figure(value):
    return f"{value.normalize():,f}"
