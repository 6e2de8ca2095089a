"""“Delete: entered by mistake”: deletes a record with its parts, unless something of value rests on it.

A foreign key behaves as it is declared: ``CASCADE`` rows go, and ``PROTECT`` rows refuse the deletion. Apps declare
exceptions with ``register()``. The audit log and sent messages stay.
"""

from collections import defaultdict, deque
from collections.abc import Callable, Iterable
from dataclasses import dataclass
from typing import Any

from django.core.exceptions import ValidationError
from django.db import transaction
from django.db.models import ManyToOneRel, Model, Q
from django.http import HttpRequest, HttpResponse
from django.utils.text import capfirst
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from core.admin.confirmation import confirm_step
from core.admin.deletion import NAMED, Consequences
from core.refusals import require_reason
from filing.frozen import reports_naming
from filing.made import remove_made
from filing.models import StoredFile, Withholding
from filing.services import record_change
from persian.numbers import number
from post.models import Message, reference_to
from spreadsheets.importing.undo import in_chunks

TITLE = gettext_lazy("Delete: entered by mistake")
NO_ROWS = Q(pk__in=[])


@dataclass(frozen=True)
class Delete:
    """The rows go with the record, but one that matches ``unless`` refuses the deletion.

    ``before(rows, by)`` runs just before anything is deleted and ``after(rows, by)`` afterwards, for example to refill
    a course. ``is_listed``: False for rows that are derived or confidential.
    """

    unless: Q = NO_ROWS
    before: Callable[[list[Any], Any], object] | None = None
    after: Callable[[list[Any], Any], object] | None = None
    is_listed: bool = True


@dataclass(frozen=True)
class Unlink:
    """The rows stay, and their foreign key is emptied."""


@dataclass(frozen=True)
class Refuse:
    """The rows refuse the deletion. The preview must not reveal those that match ``sealed()``, so it ignores them."""

    sealed: Callable[[], Q] = lambda: NO_ROWS


RULES: dict[str, Delete | Unlink | Refuse] = {}
NAMES: dict[str, Callable[[Any], object] | None] = {}


def register(label: str, rule: Delete | Unlink | Refuse) -> None:
    """``label`` names a foreign key, as ``dues.Charge.firm`` does. Call it in ``AppConfig.ready()``."""
    RULES[label] = rule


def name_by(label: str, name: Callable[[Any], object]) -> None:
    """How to list a model whose ``str()`` means nothing to staff. Call it in ``AppConfig.ready()``."""
    NAMES[label] = name


def count_only(*labels: str) -> None:
    """Never name the rows of these models, which are anonymous or internal. Call it in ``AppConfig.ready()``."""
    NAMES.update(dict.fromkeys(labels))


class Deletion(Consequences):
    """Everything that deleting one record affects."""

    model_objs: Any
    protected: Any

    def __init__(self, row: Model, *, lock: bool = False) -> None:
        self.row = row
        self.lock = lock
        self.has_sealed = False
        self.obstacles: set[Any] = set()
        self.pending: deque[list[Any]] = deque()
        self.found: list[tuple[Delete, list[Any]]] = []
        self.unlinked: list[tuple[str, Any]] = []
        super().__init__([row])
        while self.pending:
            self.collect(self.pending.popleft())

    def related_objects(self, related_model: Any, related_fields: Any, objs: Any) -> Any:
        [field] = related_fields
        rows = related_model._meta.base_manager.filter(**{f"{field.name}__in": objs})
        match RULES.get(f"{related_model._meta.label}.{field.name}"):
            case Delete() as rule:
                going = list(rows.select_for_update(of=("self",)) if self.lock else rows)
                self.obstacles.update(rows.filter(rule.unless))
                if going:
                    self.found.append((rule, going))
                    self.pending.append(going)
            case Unlink():
                self.unlinked.append((field.name, rows))
            case Refuse(sealed=sealed):
                self.obstacles.update(rows.exclude(sealed()))
                self.has_sealed |= rows.filter(sealed()).exists()
            case None:
                return rows
        return rows.none()

    @property
    def rows(self) -> list[Any]:
        return [row for model, rows in self.model_objs.items() if not model._meta.auto_created for row in rows]

    def check(self, user: Any) -> None:
        """Raises ValidationError, which names what prevents the deletion."""
        refusals = [
            _("It cannot be deleted, because these records depend on it. %(records)s") % {"records": line}
            for line in describe(self.obstacles | (self.protected - set(self.rows)), user)
        ]
        refusals += [
            _("It cannot be deleted, because the report “%(report)s” names “%(record)s”.")
            % {"report": report, "record": row}
            for row in self.rows
            for report in reports_naming(row)
        ]
        if refusals:
            raise ValidationError([ValidationError(text, code="in_use") for text in refusals])

    def summary(self, user: Any) -> list[str]:
        hidden = {self.row, *(row for rule, rows in self.found if not rule.is_listed for row in rows)}
        going = describe(set(self.rows) - hidden, user)
        staying = describe({row for _name, rows in self.unlinked for row in rows} - set(self.rows), user)
        return [
            *(_("Deleted with it. %(records)s") % {"records": line} for line in going),
            *(_("No longer linked to it. %(records)s") % {"records": line} for line in staying),
            _("The audit log and sent messages stay. Unsent messages are cancelled."),
        ]


def describe(rows: Iterable[Any], user: Any) -> list[str]:
    """A line for each model, with its count and the first names that the user may read."""
    by_model = defaultdict(list)
    for row in rows:
        by_model[type(row)].append(row.pk)
    lines = []
    for model, ids in by_model.items():
        meta = model._meta
        first = meta.default_manager.filter(pk__in=sorted(ids)[:NAMED])
        if hasattr(first, "visible_to"):
            first = first.visible_to(user)
        elif not user.has_perm(f"{meta.app_label}.view_{meta.model_name}"):
            first = first.none()
        name = NAMES.get(meta.label, str)
        names = [f"\u2068{name(row)}\u2069" for row in first] if name else []
        line = f"{capfirst(meta.verbose_name_plural)} ({number(len(ids))})"
        if names:
            line += ": " + " · ".join(names + ["…"] * (len(ids) > len(names)))
        lines.append(line)
    return sorted(lines)


@transaction.atomic
def delete_mistake(row: Any, *, by: Any, why: str, is_personal: bool = False) -> None:
    """Delete ``row`` with its parts, their earlier versions and their files. Raises ValidationError.

    The audit entry holds its name and the reason. With ``is_personal`` it omits the name, which could never be erased.
    """
    why = require_reason(why)
    row = row._meta.base_manager.select_for_update(of=("self",)).filter(pk=row.pk).first()
    if row is None:
        raise ValidationError(_("This record has already been deleted."), code="gone")
    deletion = Deletion(row, lock=True)
    deletion.check(by)
    if deletion.has_sealed:
        raise ValidationError(_("It cannot be deleted, because confidential records depend on it."), code="in_use")
    record_change(row, by=by, old=getattr(row, "state", ""), new="deleted", why=why if is_personal else f"{row}: {why}")
    ids = {model: [one.pk for one in rows] for model, rows in deletion.model_objs.items()}
    files = _files_of(deletion.rows)
    references: list[Any] = [reference_to(one) for one in deletion.rows]
    for chunk in in_chunks(references):
        Message.objects.filter(about__in=chunk).drop(Message.DropReason.SUPERSEDED)
    for rule, rows in deletion.found:
        if rule.before:
            rule.before(rows, by)
    for name, linked in deletion.unlinked:
        linked.update(**{name: None})
    deletion.delete()
    _delete_versions(ids)
    _delete_unused(files)
    for rule, rows in deletion.found:
        if rule.after:
            rule.after(rows, by)


def _delete_versions(ids: dict[Any, list[int]]) -> None:
    for model, keys in ids.items():
        if history := getattr(model, getattr(model._meta, "simple_history_manager_attribute", ""), None):
            for chunk in in_chunks(keys):
                history.filter(id__in=chunk).delete()


def _files_of(rows: list[Any]) -> set[Any]:
    links = ((row, field) for row in rows for field in row._meta.fields if field.related_model is StoredFile)
    return {getattr(row, field.attname) for row, field in links} - {None}


def _delete_unused(files: set[Any]) -> None:
    """Another record, such as a copy, may share a file."""
    links: list[Any] = [
        one for one in StoredFile._meta.get_fields(include_hidden=True) if isinstance(one, ManyToOneRel)
    ]
    for link in links:
        if link.field.db_constraint and link.related_model is not Withholding:
            users = link.related_model._meta.base_manager.filter(**{f"{link.field.name}__in": files})
            files = files - set(users.values_list(link.field.attname, flat=True))
    remove_made(StoredFile.objects.filter(pk__in=files))


def confirm_deletion(
    request: HttpRequest,
    row: Model,
    *,
    back: str,
    success_url: str,
    perform: Callable[..., object] | None = None,
    check: Callable[[], object] = lambda: None,
    notes: Iterable[object] = (),
    name: str = "",
) -> HttpResponse:
    """The page that lists what goes. The caller checks permissions.

    ``perform(why=…)``: a service that wraps ``delete_mistake()``. ``check`` and ``notes``: its refusals and effects.
    """
    deletion = Deletion(row)

    def check_all() -> None:
        check()
        deletion.check(request.user)

    return confirm_step(
        request,
        model=type(row),
        title=TITLE,
        subject=name or row,
        consequences=[_("“%(record)s” is deleted.") % {"record": name or row}, *deletion.summary(request.user), *notes],
        check=check_all,
        perform=perform or (lambda why: delete_mistake(row, by=request.user, why=why)),
        back=back,
        success_url=success_url,
        done=_("“%(record)s” was deleted.") % {"record": name or row},
        button=_("Delete"),
        is_final=True,
    )
