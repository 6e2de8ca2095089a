"""A list of the council may hold a seat's place with words such as «بلاتصدی». Taken for a name, they would vote."""

import re

from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from persian.text import search_key
from spreadsheets.importing.rows import Line

NAME = "name"
NO_NAME = "no-name"
NO_NAME_LABEL = gettext_lazy("This is no name: leave it out")
# No such list is complete, so the question about a repeated name offers the same answer.
VACANT = re.compile(
    r"تصدی|نشده\b|نامشخص|نامعلوم|\bخالی\b|\bمعرفی\b|\bتعیین\b|\bمتعاقبا|^نماینده"
    r"|\b(?:vacant|vacancy|tb[acd]|to be|not yet|representative)\b"
)


def may_be_vacant(line: Line) -> bool:
    """True while that is being asked, and if the user says that the row has no name."""
    text = line.quiet().text("person")
    if not VACANT.search(search_key(text)):
        return False
    answer = line.decide(
        "vacant",
        _("“%(text)s” may stand for a vacant seat. Is it a person’s name?") % {"text": text[:80]},
        {NO_NAME: NO_NAME_LABEL, NAME: _("Yes, it is a name: import it")},
        for_all=_("For all seats that may be vacant"),
    )
    if answer == NO_NAME:
        skip_as_no_name(line)
    return answer != NAME


def skip_as_no_name(line: Line) -> None:
    line.skip(_("“%(text)s” is not a name, as you said.") % {"text": line.quiet().text("person")[:80]})
