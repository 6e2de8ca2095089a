"""How pytest-xdist distributes the tests: by file, except for a folder whose files share a costly fixture."""

from xdist.scheduler import LoadFileScheduling

WHOLE_SAMPLE = "tests/reports/khuzestan/"


class SampleTogether(LoadFileScheduling):
    def _split_scope(self, nodeid):
        return WHOLE_SAMPLE if nodeid.startswith(WHOLE_SAMPLE) else super()._split_scope(nodeid)
