"""Sample illustrations, shown as photos of verified work."""

from actionplans.models import Evidence, ProgressEntry
from actionplans.services.photos import make_thumbnail
from council.models import ProgramYear
from ops.demo.context import Demo


def add_photos(demo: Demo, year: ProgramYear) -> None:
    """Each ``photo`` of ``live.toml`` goes with the last verified report of its activity."""
    verified = ProgressEntry.objects.verified().filter(activity__plan__year=year).order_by("-as_of", "-pk")
    for place, row in demo.content.rows("photo"):
        if entry := verified.filter(activity__plan__number=row["plan"], activity__number=row["activity"]).first():
            file = demo.loading.paper(place, row)
            by = demo.user("facilitator")
            Evidence.objects.create(
                entry=entry,
                file=file,
                thumbnail=make_thumbnail(file, by=by),
                caption=row["caption"],
                is_public=True,
                added_by=by,
                added_at=entry.recorded_at,
            )
