"""The files that the live demo reads: texts for every sample, and ``live.toml`` beside a sample's own files."""

from typing import Any

from actionplans.models import Activity, Funding
from core.data_files import files
from core.paths import PROGRAM
from market.models import Finding
from ops.demo.indicators import COUNTS
from ops.loading.market.needs import NEED
from ops.loading.members.loading import FIRM
from reports.models import NewsItem

TEXTS_FILE = PROGRAM / "samples" / "live-texts.toml"
LIVE_FILE = "live.toml"

TEXTS: dict[str, Any] = {"text": [{"key": files.text, "fa": files.text, "en": files.text}]}
ACTIVITY = files.columns(Activity, "title title_en weight done_when done_when_en") | {"months": [files.whole]}
ACTIVITY |= dict.fromkeys(("begun?", "continued?", "finished?"), files.text) | {"later?": [files.text]}
INDICATOR = {"follows": files.whole, "gain?": files.amount, "target?": files.amount, "counts?": files.one_of([*COUNTS])}
INDICATOR |= {"activity?": files.whole}
GAP = {"plan": files.whole, "activity": files.whole} | files.columns(Finding, "title title_en text text_en")
FUNDING = files.columns(Funding, "kind subject subject_en") | {"institution": files.text, "amount": files.whole}
PLAN = {
    "number": files.whole,
    "weight": files.amount,
    "obstacle": files.text,
    "obstacle_en": files.text,
    "action?": files.text,
    "action_en?": files.text,
    "activity": [ACTIVITY],
    "indicator": [INDICATOR],
    "funding": [FUNDING],
}
LIVE: dict[str, Any] = {
    "sample": files.yes,
    "towns?": [files.text],
    "learner_surnames?": [files.text],
    "plan": [PLAN],
    "gap?": [GAP],
    "photo?": [{"plan": files.whole, "activity": files.whole, "file": files.text, "caption": files.text}],
    "news?": [{"file": files.text} | files.columns(NewsItem, "title title_en text text_en photo_description_en")],
    "need?": [NEED],
    "applicant?": [{name: rule for name, rule in FIRM.items() if name != "applied_on"}],
}
