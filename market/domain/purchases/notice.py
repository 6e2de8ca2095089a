"""Parse a tender notice pasted from the procurement system, a newspaper or a message."""

import re
from itertools import pairwise

from market.domain.purchases import notice_prose
from market.domain.purchases.notice_deadline import PURPOSE, read_deadline
from members.models import Capability
from persian.digits import to_latin
from persian.text import ZWNJ, normalise, search_key

# The notices' own words, not translations of an English text. The longest comes first where one contains another.
LABELS = {
    "setad_number": ("شماره نیاز", "شماره فراخوان", "شماره مناقصه", "شماره استعلام", "شماره تقاضا"),
    "title": (
        *("شرح کلی نیاز", "شرح نیاز", "عنوان نیاز", "عنوان فراخوان", "عنوان مناقصه", "عنوان استعلام"),
        *("موضوع فراخوان", "موضوع مناقصه", "موضوع استعلام", "شرح کلی", "عنوان", "موضوع"),
    ),
    "buyer_name": (
        *("نام دستگاه خریدار", "نام سازمان خریدار", "نام دستگاه اجرایی", "دستگاه مناقصه گزار", "مناقصه گزار"),
        *("دستگاه خریدار", "دستگاه اجرایی", "نام دستگاه", "نام سازمان", "خریدار", "کارفرما"),
    ),
    "city": ("شهر محل تحویل", "شهر تحویل", "محل تحویل", "محل اجرا", "شهرستان", "شهر"),
    # These only end the value before them: ``notice_deadline`` reads the dates.
    "deadline": (
        *("مهلت ارسال پاسخ", "مهلت ارسال پیشنهاد", "مهلت ارائه پیشنهاد", "مهلت تحویل پیشنهاد", "مهلت دریافت پاسخ"),
        *("آخرین مهلت ارسال پاسخ", "آخرین مهلت", "مهلت پاسخ", "تاریخ پایان", "مهلت"),
    ),
    # Other labels: they end the previous value and are otherwise ignored.
    "": (
        *("تاریخ اعلام نیاز", "تاریخ انتشار", "تاریخ ایجاد", "مهلت دریافت اسناد", "مهلت اعتبار پیشنهاد"),
        *("استان محل تحویل", "استان", "آدرس", "نشانی", "تلفن", "اطلاعات تماس", "وضعیت", "نوع نیاز", "طبقه بندی"),
        *("زمان بازگشایی", "برآورد", "مبلغ", "توضیحات", "تعداد", "واحد", "نیاز به بازدید", "کد کالا"),
    ),
}
GAP = "[ \u200c]*"
ANY_LABEL = "|".join(
    GAP.join(label.split())
    for label in sorted((one for some in LABELS.values() for one in some), key=len, reverse=True)
)
# A label begins a line or a cell, or has its colon.
LABEL = re.compile(
    rf"(?:^|(?<=\t))[ •*-]*({ANY_LABEL})[ \u200c]*(?::|\t|$)|(?<!\w)({ANY_LABEL})[ \u200c]*:", re.MULTILINE
)
FIELD_OF = {search_key(label).replace(" ", ""): name for name, labels in LABELS.items() for label in labels}
LONG_NUMBER = re.compile(r"(?<!\d)\d{10,20}(?!\d)")
SETAD_NUMBER = re.compile(r"(?<!\d)\d{16}(?!\d)")
BANK_NUMBER = re.compile(r"(?:کارت|حساب|شبا|شناسه (?:واریز|پرداخت))[^\d\n]{0,25}\d+")
DECORATION = re.compile(r"[\u2190-\u2bff\ufe0f\u20e3\U0001f000-\U0001faff#*]")
CELL_BREAKS = (re.compile("\t"), re.compile(r"\|"), re.compile(" {2,}"))
LONGEST = {"title": 160, "buyer_name": 160, "city": 60, "setad_number": 40}


def read_notice(text: str) -> dict[str, str]:
    """What the notice says for certain, by the names of the form's fields, as a person would type it."""
    bare = DECORATION.sub(" ", text).replace("_", " ").replace("\r\n", "\n")
    lines = "\n".join("\t".join(map(_cell, line.split("\t"))) for line in _without_tables(bare))
    labelled = _labelled(lines)
    title = labelled.get("title") or notice_prose.subject_in(lines)
    buyer = labelled.get("buyer_name") or notice_prose.buyer_in(lines)
    found = {
        "setad_number": _number(lines, labelled.get("setad_number", "")),
        "title": title,
        "buyer_name": buyer,
        "city": _city(labelled["city"]) if "city" in labelled else notice_prose.city_in(normalise(text), title, buyer),
    }
    return {name: value[: LONGEST[name]].strip() for name, value in found.items() if value} | read_deadline(lines)


def _without_tables(text: str) -> list[str]:
    """The lines, with each heading of a table beside its value.

    A table of several tenders, or one whose cells do not line up with its headings, says nothing for certain.
    """
    pending = text.split("\n")[::-1]
    lines = []
    while pending:
        line = pending.pop()
        separator = next((one for one in CELL_BREAKS if _are_headings(one.split(line))), None)
        if separator is None:
            lines.append(line)
            continue
        heads = separator.split(line)
        rows = []
        while pending and (not pending[-1].strip() or _is_table_row(separator.split(pending[-1]))):
            row = pending.pop()
            rows += [separator.split(row)] if re.search(r"\w", row) else []
        if len(rows) == 1 and len(rows[0]) == len(heads):
            lines += [f"{head}\t{cell}" for head, cell in zip(heads, rows[0], strict=True) if cell.strip()]
    return lines


def _is_label(cell: str) -> bool:
    text = _cell(cell).replace(ZWNJ, " ").strip(" :")
    is_about_date = text.startswith(("مهلت", "آخرین", "تاریخ", "زمان")) and bool(PURPOSE.search(text))
    return is_about_date or search_key(text).replace(" ", "") in FIELD_OF


def _are_headings(cells: list[str]) -> bool:
    """Labels that alternate with their values are not."""
    has_neighbours = any(map(all, pairwise(map(_is_label, cells))))
    return has_neighbours and not re.search(r"[\d:]", "".join(cells))


def _is_table_row(cells: list[str]) -> bool:
    return len(cells) > 1 and not _is_label(cells[0])


def _labelled(lines: str) -> dict[str, str]:
    found: dict[str, str] = {}
    labels = list(LABEL.finditer(lines))
    for place, label in enumerate(labels):
        end = labels[place + 1].start() if place + 1 < len(labels) else len(lines)
        name = FIELD_OF[search_key(label[1] or label[2]).replace(" ", "")]
        value = _first_part(lines[label.end() : end])
        if name and value:
            found.setdefault(name, value)
    return found


def _number(lines: str, labelled: str) -> str:
    """Setad's numbers have 16 digits. The buyer's own reference, a telephone or a bank card is none of them."""
    everywhere = set(SETAD_NUMBER.findall(BANK_NUMBER.sub(" ", to_latin(lines))))
    own = to_latin(labelled)
    numbers = set(SETAD_NUMBER.findall(own)) or everywhere or set(LONG_NUMBER.findall(own))
    return numbers.pop() if len(numbers) == 1 else ""


def _city(labelled: str) -> str:
    """«اهواز، انبار مرکزی» names a city; «انبار مرکزی» does not. A single word is taken as it is."""
    parts = {notice_prose.city_at(part.strip()) for part in re.split("[،,–-]| و ", labelled)} - {""}
    if len(parts) == 1:
        return parts.pop()
    return notice_prose.city_in(labelled, "", "") or (labelled if len(labelled.split()) == 1 else "")


def _cell(text: str) -> str:
    return normalise(text, one_line=True)


def _first_part(text: str) -> str:
    """A value ends with its line or its cell; it may begin on the next one."""
    return next(filter(None, (part.strip(" :-–،.") for part in re.split(r"[\t\n]", text))), "")


def capabilities_in(text: str) -> list[Capability]:
    """Capabilities whose name, or a synonym, occurs in the text; a branch only where none of its parts does.

    Of «تعمیر رایانه و تلفن همراه» the first thing is enough, also as «تعمیر ۴۰ دستگاه رایانه».
    """
    words = set(search_key(text).translate(SIGNS).split())
    rows = list(Capability.objects.all())
    named = [row for row in rows if any(words.issuperset(name.split()) for name in names_of_capability(row))]
    above = {row.parent_id for row in named}
    return [row for row in named if row.pk not in above]


SIGNS = str.maketrans(dict.fromkeys("،؛:.,;()«»[]/-–\n\t", " "))


def names_of_capability(capability: Capability) -> set[str]:
    names = [capability.name, re.split(r" و |،", capability.name)[0], capability.name_en]
    names += re.split(r"[,،;؛]", capability.other_words)
    return {key for name in names if (key := " ".join(search_key(name).translate(SIGNS).split()))}
