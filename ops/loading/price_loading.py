"""The price indices of sample files."""

from django.utils.translation import gettext as _

from core.data_files import files
from core.data_files.files import made, rows_of
from council.models import ProgramYear
from ops.loading.council import Context, DataFile
from reports.models import PriceIndex

INDEX = {"year": files.whole} | files.columns(PriceIndex, "value source source_en?")
SCHEMAS = {"reported": {}, "sample": {"price_index?": [INDEX]}}


def load(data: list[DataFile], *, context: Context) -> None:
    """An index that staff have entered stays. Raises DataFileError."""
    for place, row in rows_of(data, "price_index"):
        year = ProgramYear.objects.filter(year=row["year"]).first()
        if year is None:
            raise place.at("year").refuse(_("There is no such programme year."))
        if not PriceIndex.objects.filter(year=year).exists():
            context.save(place, made(PriceIndex, row, year=year, is_sample=True))


def remove_sample() -> list[int]:
    PriceIndex.objects.filter(is_sample=True).delete()
    return []
