"""The council's part of loading a cluster from its data files, and of taking the sample away."""

from core.data_files.files import DataFile, DataFileError, Place
from ops.loading.council import reported, sample
from ops.loading.council.context import Context
from ops.loading.council.removal import remove_council, reopen_years
from ops.loading.council.reported import text_path, year_of
from ops.loading.council.sample import Motion, publish_meetings, settle

SCHEMAS = {"reported": reported.SCHEMA, "sample": sample.SCHEMA}


def load(data, *, context):
    """Load files of facts or, if the context says so, of sample. Raises DataFileError."""
    if context.is_sample:
        sample.load_sample(data, context=context)
    else:
        reported.load_reported(data, context=context)
