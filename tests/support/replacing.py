"""Replaced reports: a plain recomputation of the rule, and the supervisor's choice as a page offers it."""


def is_outdated(report):
    """Whether it is unchecked, and a later one for its subject and day was not returned."""
    later = type(report).objects.filter(as_of=report.as_of, pk__gt=report.pk, **report.same_subject)
    verdicts = [other.verifications.order_by("pk").last() for other in later]
    return not report.verifications.exists() and any(not last or last.verdict == "verified" for last in verdicts)


def earlier_choice(page, choice):
    """The field and value for ``withdraw`` or ``restore``; empty if the page does not ask."""
    found = page.tree.xpath("//*[starts-with(@value, $start)]", start=f"{choice}:")
    return {one.get("name") or one.getparent().get("name"): one.get("value") for one in found}
