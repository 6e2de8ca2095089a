"""Which member a row is from. A name or identifier in its own column is a match; anything less is a suggestion."""

import re
from collections import defaultdict
from collections.abc import Collection
from dataclasses import dataclass
from difflib import get_close_matches

from django.utils.translation import gettext as _

from dues.importing.remembered import digest
from members.domain.matching import FORMS, match_key, words_of
from members.domain.merged_records import MergedRecords
from members.models import Firm, Representative
from persian.contacts import mobile_of
from persian.text import plain
from spreadsheets.importing.findings import place_of
from spreadsheets.importing.rows import Line
from spreadsheets.payments.statement import description_of, values_of
from spreadsheets.payments.transfers import SKIP
from spreadsheets.reading.columns import head_key

BANK_WORDS = FORMS | set(
    words_of(
        "واریز واریزی دریافت پرداخت انتقال انتقالی وجه حواله پایا ساتنا پل شتاب شتابی شاپرک کارت چک نقد نقدی فیش سپرده "
        "حساب شبا بانک بانکی اینترنت اینترنتی همراه خودپرداز شعبه از به بنام نام توسط طرف بابت حق عضویت سال شماره کد "
        "پیگیری آقای خانم مهندس دکتر ناشناس متفرقه مشتری کاربر دستگاه سیستم "
        "transfer deposit payment cash from by dues"
    )
)
BANK_NAME = re.compile(r"(?<!اینترنت )(?<!همراه )\b(?:بانک|شعبه) \w+")
NAMED = re.compile(
    r"\b(?:به?[ \u200c]?نام|توسط|از طرف|(?:واریز|پرداخت)[ \u200c]?کننده|فرستنده|from)\b[ :]*"
    r"(?P<name>[^\d:|/،,؛·–-]{3,80}?)(?= (?:بابت|جهت|شماره|کد|با|از|به|نزد|شناسه)\b|[\d:|/،,؛·–-]|\Z)",
    re.IGNORECASE,
)
RECIPIENT = re.compile(r"\bبه (?:حساب|سپرده|کارت|شبا)\W*\w*\W*به?[ \u200c]?نام")
ON_BEHALF = re.compile(r"\b(?:بابت|از طرف|برای|عضویت|on behalf of)\b(.*)")
LONG_NUMBER = re.compile(r"\d{5,}")  # banks leave no space between a card number and a name
LONGEST_NAME = 8  # words
MOST_WORDS = 80
SHORTEST_CODE = 7  # digits
SUGGESTED = "suggested"
ANOTHER = "another"


def name_key(text: str) -> str:
    return str(head_key(mobile_of(text) or text) or text)


def number_keys(firm: Firm) -> set[str]:
    return {name_key(number) for number in (firm.national_id, firm.licence_number) if number}


def telling_part(text: str) -> str:
    """A key without numbers and the words that any transfer has."""
    return "".join(word for word in words_of(text) if word.isalpha() and word not in BANK_WORDS)


def find_payer_name(payer_cell: str, row_text: str) -> str:
    """Return the payer's cell if it holds a name or number, else the name after a label such as “from”, else ''."""
    is_number = plain(payer_cell).lstrip("0").isdecimal()
    if is_number or telling_part(payer_cell):
        return payer_cell
    # In «به حساب … به نام …», the name is the recipient's.
    labelled = NAMED.search(RECIPIENT.sub(" ", row_text))
    if labelled and telling_part(labelled["name"]):
        return labelled["name"].strip()
    return ""


def drop_words_with_digits(text: str) -> str:
    return " ".join(word for word in text.split() if not re.search(r"\d", word))


def append_mentions(text: str, mentions: Collection[str]) -> str:
    """Add the names and identifiers that a text lacks, so that rows of different members do not share a question."""
    key = match_key(text)
    missing = [mention for mention in mentions if match_key(mention) not in key]
    return " · ".join(filter(None, [text, *missing]))


def has_partial_match(payer_name: str, mentions: Collection[str]) -> bool:
    """Whether a known name is only a part of the payer's name, so that the payer may be somebody else."""
    whole = telling_part(payer_name)
    return any(part and part != whole and part in whole for part in map(telling_part, mentions))


@dataclass(frozen=True)
class Clue:
    """``name``: the payer as the row names it, if it does. ``key``: under which an answer is remembered."""

    name: str
    key: str
    firms: set[Firm]
    is_strong: bool


class Payers:
    """``confirmed``: by sheet and row, the key of a payer that the user matched."""

    def __init__(self, firms: list[Firm], remembered: dict[str, Firm]) -> None:
        self.remembered = remembered
        self.confirmed: dict[tuple[str, int], str] = {}
        self.first_rows: dict[tuple[str, Firm], Line] = {}
        self.aliases: dict[Firm, list[str]] = defaultdict(list)
        self.firms = {str(firm.pk): firm for firm in firms}
        self.choices = tuple((key, str(firm)) for key, firm in self.firms.items())
        self.exact: dict[str, set[Firm]] = defaultdict(set)
        self.names: dict[str, set[Firm]] = defaultdict(set)
        self.people: dict[str, set[Firm]] = defaultdict(set)
        for record in (*firms, *Firm.objects.exclude(merged_into=None)):
            if firm := self.firms.get(str(record.merged_into_id or record.pk)):
                self.add(record, firm)
        self.dropped_numbers = self.add_former_records(firms)
        for pk, person in Representative.objects.current().values_list("firm", "user__full_name"):
            if person and str(pk) in self.firms:
                self.aliases[self.firms[str(pk)]].append(person)
                self.people[match_key(person)].add(self.firms[str(pk)])

    def add(self, record: Firm, firm: Firm) -> None:
        self.aliases[firm] += [record.name, record.name_en, record.contact_person]
        for text in (record.name, record.name_en, record.national_id, record.licence_number, record.contact_mobile):
            if text:
                self.exact[name_key(text)].add(firm)
        for text in filter(None, (record.name, record.name_en)):
            self.names[match_key(text)].add(firm)
        if record.contact_person:
            self.people[match_key(record.contact_person)].add(firm)

    def add_former_records(self, firms: list[Firm]) -> set[str]:
        """Add the names and numbers that merged firms once had. Return the keys of the numbers that nobody has now."""
        versions = MergedRecords().versions
        former = set()
        for firm in firms:
            for version in versions.get(firm.pk, ()):
                version.contact_phone = ""  # a replaced phone may be a stranger's by now
                self.add(version, firm)
                former |= number_keys(version)
        return former.difference(*map(number_keys, firms))

    def of(self, line: Line, *, is_from_bank: bool) -> Firm | None:
        said = list(filter(None, [line.text("member"), *values_of(line, "identifier")]))
        if not said and not is_from_bank and not line.has("purpose"):
            line.refuse("member", _("Give the member’s name, national ID or mobile number."))
            return None
        matches = list(filter(None, (self.exact.get(name_key(one)) or self.names.get(match_key(one)) for one in said)))
        description = description_of(line)
        if matches and (behalf := ON_BEHALF.search(description)):  # one member may pay for another
            others = self.mentioned(behalf[1])
            said = [*said, *others]
            matches = [*matches, *others.values()]
        # A number that a merge dropped may have been mistyped, and be somebody else's.
        is_doubtful = len(matches) == sum(name_key(one) in self.dropped_numbers for one in said)
        if not is_doubtful and len(fitting := set.intersection(*matches)) == 1:
            return fitting.pop()
        name = " · ".join(said)
        clue = Clue(name, "", set.union(*matches), is_strong=False) if matches else self.clue(name, description)
        earlier = self.remembered.get(digest(clue.key)) if clue.key else None
        if earlier and clue.name and (clue.firms <= {earlier} or not (clue.is_strong or earlier in clue.firms)):
            text = _("“%(payer)s” is read as “%(member)s”, as confirmed in an earlier import.")
            line.checked.note(text % {"payer": clue.name, "member": earlier})
            return earlier
        return self.ask(line, clue, earlier)

    def names_in(self, line: Line, firm: Firm) -> list[str]:
        """The member's names and people, and a stranger's name that the user matched to it."""
        said = line.text("member")
        if name_key(said) in self.exact:
            return self.aliases[firm]
        clue = self.clue(said, description_of(line))
        is_stranger = not clue.firms or (said and not self.mentioned(said))
        return [*self.aliases[firm], clue.name] if is_stranger else self.aliases[firm]

    def clue(self, said: str, description: str) -> Clue:
        text = BANK_NAME.sub(" ", f"{said} · {description}")
        mentions = self.mentioned(text)
        firms = {firm for named in mentions.values() for firm in named}
        if payer_name := find_payer_name(said, text):
            name = append_mentions(payer_name, mentions)
            return Clue(name, match_key(name), firms, is_strong=not has_partial_match(payer_name, mentions))
        name = append_mentions(drop_words_with_digits(description), mentions) if mentions else ""
        codes = [mention for mention in mentions if mention.isdecimal()]
        return Clue(name, telling_part(text) + "".join(codes), firms, is_strong=True)

    def mentioned(self, text: str) -> dict[str, set[Firm]]:
        """The names of members and their people, and the identifiers, in a text. The longest name wins."""
        text = LONG_NUMBER.sub(r" \g<0> ", BANK_NAME.sub(" ", text))
        words = [word for word in words_of(text)[:MOST_WORDS] if word not in FORMS]
        codes = [word for word in words if word.isdecimal() and len(word) >= SHORTEST_CODE]
        found = {code: self.exact[name_key(code)] for code in codes if name_key(code) in self.exact}
        start = 0
        while start < len(words):
            for end in range(min(start + LONGEST_NAME, len(words)), start, -1):
                key = "".join(words[start:end])
                if key not in BANK_WORDS and (firms := self.names.get(key) or self.people.get(key)):
                    found[" ".join(words[start:end])] = firms
                    start = end - 1
                    break
            start += 1
        return found

    def ask(self, line: Line, clue: Clue, earlier: Firm | None) -> Firm | None:
        """Rows that name the same payer share a question. A row that names nobody gets its own."""
        text = clue.name
        if not text:
            facts = (line.quiet().text(name) for name in ("paid_on", "amount", "member"))
            text = _(", ").join(filter(None, [place_of(line.sheet.name, [line.row]), *facts, description_of(line)]))
        likely = sorted(clue.firms | ({earlier} if earlier else set()), key=str)
        answer = self.confirm(line, text, likely[0]) if len(likely) == 1 and clue.is_strong else ANOTHER
        firm = likely[0] if answer == SUGGESTED else None
        if answer == ANOTHER:
            firm = self.choose(line, text, likely, clue)
        if firm and clue.key:
            self.confirmed[line.sheet.name, line.row] = clue.key
        return firm

    def confirm(self, line: Line, text: str, firm: Firm) -> str:
        """Ask at the payer's first row whether it is this member, so that one answer can confirm all such payers."""
        first = self.first_rows.setdefault((head_key(text), firm), line)
        asker = Line(first.sheet, first.row, {}, line.checked, line.answers)
        title = _("The row says “%(payer)s”. Is it from the member “%(member)s”?") % {
            "payer": text[:200],
            "member": firm,
        }
        choices = {SUGGESTED: _("Yes"), ANOTHER: _("No, another member"), SKIP: _("No member: skip these rows")}
        answer = asker.decide("payer", title, choices, for_all=_("All suggested members that you leave unanswered"))
        if answer == SKIP:
            line.skip(_("You chose to skip it."))
        return answer

    def choose(self, line: Line, text: str, likely: list[Firm], clue: Clue) -> Firm | None:
        firm = self.firms.get(line.known("member", text, {}, self.choices, _("skip these rows")))
        question = line.checked.unknown.get(("member", head_key(text) or text))
        if question and question.rows == 1 and not line.is_quiet:
            suggested = likely or self.similar(clue.key)
            first = {str(one.pk): _("%(member)s (suggested)") % {"member": one} for one in suggested}
            question.title = _("Payer")
            question.choices = (*first.items(), *(choice for choice in self.choices if choice[0] not in first))
        return firm

    def similar(self, key: str) -> list[Firm]:
        """For a misspelt name, or one that the bank cut short."""
        keys = [name for name in self.names if len(key) > 3 and key in name][:5]
        keys += get_close_matches(key, self.names, cutoff=0.75)
        return [firm for name in keys for firm in sorted(self.names[name], key=str)]
