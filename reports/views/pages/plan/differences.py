"""What one baseline changed against the one before it, in words."""

from django.utils.html import format_html
from django.utils.translation import gettext as _

from actionplans.models.indicator import describe_target


def baseline_changes(before, now, words):
    """One line per difference between two (facts, targets by indicator id)."""
    (old, old_targets), (new, new_targets) = before, now
    lines = []
    if old.weight != new.weight:
        lines.append(
            format_html(
                _("Plan weight: changed from {old} to {new}"),
                old=words.figure(old.weight),
                new=words.figure(new.weight),
            )
        )
    was, stays = ({row.activity: row for row in facts.activities} for facts in (old, new))
    lines += [line for key, row in stays.items() if key in was for line in activity_changes(was[key], row, words)]
    lines += [
        named(_("{name}: added with weight {weight}"), row, words) for key, row in stays.items() if key not in was
    ]
    lines += [named(_("{name}: removed"), row, words) for key, row in was.items() if key not in stays]
    return lines + target_changes(old_targets, new_targets, words)


def named(pattern, row, words):
    return format_html(pattern, name=words.name(row.title, row.title_en), weight=words.figure(row.weight))


def activity_changes(old, new, words):
    """Weight, first day, last day and kind of one activity, each on its own line."""
    pairs = []
    if old.weight != new.weight:
        pairs.append(
            (_("{name}: weight changed from {old} to {new}"), words.figure(old.weight), words.figure(new.weight))
        )
    if old.start != new.start:
        pairs.append((_("{name}: start date changed from {old} to {new}"), words.day(old.start), words.day(new.start)))
    if old.finish != new.finish:
        pairs.append((_("{name}: end date changed from {old} to {new}"), words.day(old.finish), words.day(new.finish)))
    if old.is_milestone != new.is_milestone:
        kinds = {True: _("milestone"), False: _("linear")}
        pairs.append((_("{name}: from {old} to {new}"), kinds[old.is_milestone], kinds[new.is_milestone]))
    if old.title != new.title:
        pairs.append((_("{name}: renamed from “{old}”"), words.persian(old.title), ""))
    return [
        format_html(pattern, name=words.name(new.title, new.title_en), old=was, new=becomes)
        for pattern, was, becomes in pairs
    ]


def target_changes(old, new, words):
    """Targets that moved, came or went; both are rows by indicator id."""
    lines = []
    for key, row in new.items():
        name = words.name(row.indicator.title, row.indicator.title_en)
        if key not in old:
            pattern = _("Target for {name}: {new}")
            target = describe_target(words.figure(row.target), row.indicator.direction)
            lines.append(format_html(pattern, name=name, new=target))
        elif old[key].target != row.target:
            pattern = _("Target for {name}: changed from {old} to {new}")
            was = words.figure(old[key].target)
            lines.append(format_html(pattern, name=name, old=was, new=words.figure(row.target)))
    gone = [old[key].indicator for key in old.keys() - new.keys()]
    lines += [
        format_html(_("Target for {name}: removed"), name=words.name(row.title, row.title_en))
        for row in sorted(gone, key=lambda row: row.number)
    ]
    return lines
