"""Which migrations a release cannot live with: its code goes on writing while newer ones are applied."""

from django.db.migrations import RunPython
from django.db.migrations.loader import MigrationLoader
from django.db.migrations.operations.fields import FieldOperation
from django.db.migrations.operations.models import IndexOperation, ModelOperation

from core.db.labels import AlterLabels
from tests.releases.stored import landed_migrations


def misfits(release, loader=None):
    """``{"trainings.0007_places_with_their_terms": ["course.payment has no default in the database", …]}``."""
    loader = loader or MigrationLoader(None)
    landed = {(path.split("/")[0], path.split("/")[-1].removesuffix(".py")) for path in landed_migrations(release)}
    rooms = {room for room, _name in landed}
    state = loader.project_state(sorted(landed))
    then = {key: model.clone() for key, model in state.models.items() if key[0] in rooms}
    found, before = {}, set()
    for step in in_order(loader):
        if step[0] not in rooms or step in landed:
            continue
        migration = loader.graph.nodes[step]
        state = migration.mutate_state(state, preserve=False)
        now = {fault for key, model in then.items() for fault in faults_of(model, state.models.get(key))}
        new = now - before | {fault for operation in migration.operations for fault in unseen(operation, step, then)}
        if new:
            found[".".join(step)] = sorted(new)
        before = now
    return found


def in_order(loader):
    """Every migration after those that it needs."""
    plans = [loader.graph.forwards_plan(leaf) for leaf in sorted(loader.graph.leaf_nodes())]
    return dict.fromkeys(step for plan in plans for step in plan)


def rule_of(constraint):
    """The constraint without what a person is told."""
    path, args, named = constraint.deconstruct()
    return path, args, {name: value for name, value in named.items() if not name.startswith("violation_error")}


def faults_of(then, now):
    """What of a table stands in the way of a program that knows it as it was ``then``."""
    if now is None or now.options.get("db_table") != then.options.get("db_table"):
        yield f"{then.name_lower} is gone"
        return
    for name, field in then.fields.items():
        if name not in now.fields or now.fields[name].db_column != field.db_column:
            yield f"{then.name_lower}.{name} is gone"
        elif narrows(field, now.fields[name]):
            yield f"{then.name_lower}.{name} takes less"
    for name, field in now.fields.items():
        if name not in then.fields and not (field.many_to_many or field.null or field.has_db_default()):
            yield f"{then.name_lower}.{name} has no default in the database"
    known = list(map(rule_of, then.options.get("constraints", [])))
    for constraint in now.options.get("constraints", []):
        if rule_of(constraint) not in known:
            yield f"{then.name_lower} has the new constraint {constraint.name}"
    if set(now.options.get("unique_together", ())) - set(then.options.get("unique_together", ())):
        yield f"{then.name_lower} has new columns that are unique together"


def narrows(then, now):
    lengths = [field.max_length or float("inf") for field in (then, now)]
    return (
        then.get_internal_type() != now.get_internal_type()
        or (then.null and not now.null)
        or (now.unique and not then.unique)
        or lengths[0] > lengths[1]
        or [getattr(then, name, None) for name in ("max_digits", "decimal_places")]
        != [getattr(now, name, None) for name in ("max_digits", "decimal_places")]
    )


def unseen(operation, step, then):
    """What the models do not show: triggers and SQL. Functions over rows and labels leave the tables as they are."""
    if not isinstance(operation, RunPython | AlterLabels | ModelOperation | FieldOperation | IndexOperation):
        model = getattr(operation, "model_name", "").lower()
        if not model or (step[0], model) in then:
            yield f"{operation.describe()}: the models do not show part of the work"
