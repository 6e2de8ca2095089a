"""The sweep's results as Markdown tables."""

from collections.abc import Iterable, Iterator
from statistics import median

from benchmarks.sweep.tasks import GROUPS, Cost, Task

Costs = dict[Task, Cost]


def report(results: dict[str, Costs], others: dict[str, Costs], top: int) -> Iterator[str]:
    """Both have the costs by data set: of this checkout, and of the one that it is compared with."""
    yield from summary(results)
    for name, costs in results.items():
        yield from worst(f"Slowest: {name}", costs, "milliseconds", top)
        yield from worst(f"Most queries: {name}", costs, "queries", top)
    if "demo" in results and "large" in results:
        yield from comparison("Growth", ("demo", results["demo"]), ("large", results["large"]), top)
    for name, costs in others.items():
        yield from comparison(f"Change: {name}", ("other", costs), ("this", results[name]), top, with_best=True)


def summary(results: dict[str, Costs]) -> Iterator[str]:
    rows = [[title, *(group_summary(costs, group) for costs in results.values())] for group, title in GROUPS.items()]
    yield from table("Kinds, and their median", ["", *results], (row for row in rows if any(row[1:])))


def group_summary(costs: Costs, group: str) -> str:
    own = [cost for task, cost in costs.items() if task.group == group]
    return f"{len(own)}: {cell(median_cost(own))}" if own else ""


def first_of_groups(ranked: list[Task], top: int) -> list[Task]:
    """In one ranking, commands and files would hide every page."""
    return [task for group in GROUPS for task in [task for task in ranked if task.group == group][:top]]


def worst(title: str, costs: Costs, measure: str, top: int) -> Iterator[str]:
    ranked = sorted(costs, key=lambda task: getattr(costs[task], measure), reverse=True)
    tasks = first_of_groups(ranked, top)
    yield from table(title, ["", "cost"], ([label(task), cell(costs[task])] for task in tasks))


def comparison(
    title: str, base: tuple[str, Costs], changed: tuple[str, Costs], top: int, *, with_best: bool = False
) -> Iterator[str]:
    base_name, before = base
    changed_name, after = changed
    ratios = {task: after[task].milliseconds / before[task].milliseconds for task in before if task in after}
    if not ratios:
        return
    ranked = sorted(ratios, key=ratios.__getitem__, reverse=True)
    tasks = first_of_groups(ranked, top)
    if with_best:
        tasks += [task for task in ranked[-top:] if task not in tasks]
    rows = ([label(task), cell(before[task]), cell(after[task]), f"{ratios[task]:.2f}"] for task in tasks)
    heading = f"{title} (median {median(ratios.values()):.2f})"
    yield from table(heading, ["", base_name, changed_name, "ratio"], rows)


def median_cost(costs: list[Cost]) -> Cost:
    return Cost(*map(median, zip(*costs, strict=True)))


def label(task: Task) -> str:
    return f"{task.group}: {task.name} ({task.role}, `{task.url}`)" if task.url else f"{task.group}: {task.name}"


def cell(cost: Cost) -> str:
    return f"{cost.milliseconds:,.0f} ms ({cost.queries:,.0f})"


def table(title: str, head: list[str], rows: Iterable[list[str]]) -> Iterator[str]:
    yield f"\n## {title}\n"
    yield f"| {' | '.join(head)} |"
    yield "|---|" + "---:|" * (len(head) - 1)
    for row in rows:
        yield f"| {' | '.join(row)} |"
