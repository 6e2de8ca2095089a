"""Parsers for email addresses, phone numbers, mobile numbers and website URLs.

Each takes typed, pasted or spreadsheet-formatted input and returns the stored form, or '' for empty input. Invalid or
ambiguous input raises ValidationError.
"""

import re
import unicodedata
from collections.abc import Callable

from django.core.exceptions import ValidationError
from django.core.validators import URLValidator, validate_email
from django.utils.translation import gettext_lazy as _

from persian.text import normalise, plain

Reader = Callable[[str], str]

EDGES = " .,;:،؛<>()[]{}«»\"'"  # what is pasted along with an address
BETWEEN = re.compile(r"[\s,;،؛|]+")

# Ten digits that lost their zero: a mobile number, or the code of a province and eight more.
LOST_ZERO = re.compile(r"9\d{9}|(?:1[137]|2[134568]|3[1458]|4[145]|5[1468]|6[16]|7[1467]|8[13467])\d{8}")
GROUPED = re.compile(r"\d{1,3}([,٬،.])\d{3}(?:\1\d{3}){2}", re.ASCII)  # a spreadsheet's thousands: 9,161,234,567
EXTENSION = re.compile(r"[\s,;(]*(?:داخلی|extension|ext\.?|x|#)\s*[:=.]?\s*(\d{1,6})\s*\)?\Z", re.IGNORECASE)
NEXT_NUMBER = re.compile(r"[,;،؛|]|\s[-–/]\s|\b(?:و|یا|and|or)\b")
AREA_LAST = re.compile(r"(\d{8})\s*[-–/ ]\s*(0\d\d)")
LAST_LINE = r" ?(?:[-–—~/]|الی|تا) ?"
LINE_RANGES = (
    re.compile(rf"(?P<first>.+\d){LAST_LINE}(?:\d{{1,4}}|[1-9]\d{{7}})"),
    re.compile(r"(?P<first>.+?\d)(?:(?: ?[و،,] ?\d{1,2})+|[ (]+(?:\d{1,2} ?خط|خط ویژه)\)?)"),
    re.compile(rf"\d{{1,2}}{LAST_LINE}(?P<first>.+)"),  # as a right-to-left line shows it
    re.compile(rf"(?P<first>\d{{8}}){LAST_LINE}\d{{1,2}}[- (]+(?P<area>0\d\d)\)?"),
)
PHONE_SIGNS = re.compile(r"[-–—−\s\d()+./_]+", re.ASCII)
LONGEST_PHONE = 60  # characters, including formatting


def read_email(text: str) -> str:
    """``‎Info@Karoon.ir،`` → ``info@karoon.ir``."""
    address = plain(text).strip(EDGES).removeprefix("mailto:").lower()
    if address.count("@") > 1:
        raise ValidationError(_("Enter only one email address."), code="several")
    if address:
        try:
            validate_email(address)
        except ValidationError:
            raise not_an_email() from None
        if not is_host(address.rpartition("@")[2]):
            raise not_an_email()
    return address


def not_an_email() -> ValidationError:
    return ValidationError(_("Enter an email address, such as info@example.ir."), code="invalid")


def is_host(name: str) -> bool:
    """Whether the host name is valid. Django's validator also accepts commas and invisible characters."""
    try:
        name.encode("idna")
    except UnicodeError:
        return False
    return all(sign in "-." or unicodedata.category(sign)[0] in "LMN" for sign in name)


def read_website(text: str) -> str:
    """``www.karoon.ir`` → ``https://www.karoon.ir``."""
    address = normalise(text or "", one_line=True).strip(EDGES)
    if not address:
        return ""
    if len([part for part in BETWEEN.split(address) if "." in part]) > 1:
        raise ValidationError(_("Enter only one website address."), code="several")
    scheme, rest = address.split("://", 1) if re.match(r"[A-Za-z]+://", address) else ("https", address)
    host = re.split("[/?#]", rest, maxsplit=1)[0]
    tail = rest[len(host) :]
    host = plain(host).lower()
    address = f"{scheme.lower()}://{host}{tail}"
    try:
        URLValidator(schemes=["http", "https"])(address)
    except ValidationError:
        host = ""
    if not host or not is_host(host.partition(":")[0]):
        raise ValidationError(_("Enter a website address, such as https://example.ir."), code="invalid")
    return address


def read_phone(text: str) -> str:
    """``+98 (0)61 4225 1234 داخلی ۱۲`` → ``06142251234 ext. 12``; numbers of other countries begin with ``+``."""
    number = plain(text).removeprefix("tel:")
    if GROUPED.fullmatch(number):
        number = re.sub(r"\D", "", number)
    extension = EXTENSION.search(number[:LONGEST_PHONE])
    if extension:
        number = number[: extension.start()]
    number = first_line(number)
    parts = [part for part in NEXT_NUMBER.split(number) if len(re.findall(r"\d", part)) > 4]
    if len(parts) > 1 or len(number) > LONGEST_PHONE or len(re.findall(r"\d", number)) > 17:
        raise ValidationError(_("Enter only one phone number."), code="several")
    if not number and not extension:
        return ""
    dialled = dialled_number(number) if PHONE_SIGNS.fullmatch(number) else ""
    if not dialled:
        words = _("Enter the number in digits with the area code, such as 06133330000.")
        raise ValidationError(words, code="invalid")
    return f"{dialled} ext. {extension[1]}" if extension else dialled


def first_line(typed: str) -> str:
    """The first of a range of landlines, such as ``061-33330001-3``. Anything else is returned as it is."""
    for form in LINE_RANGES if len(typed) <= LONGEST_PHONE else ():
        found = form.fullmatch(typed)
        first = found.groupdict().get("area", "") + found["first"] if found else ""
        if PHONE_SIGNS.fullmatch(first) and re.fullmatch(r"0[1-8]\d{9}", dialled_number(first)):
            return typed if dialled_number(typed) else first
    return typed


def is_line_range(text: str) -> bool:
    """Whether ``read_phone`` returns only the first of the lines that this text names."""
    number = EXTENSION.sub("", plain(text)[:LONGEST_PHONE])
    return first_line(number) != number


def dialled_number(typed: str) -> str:
    """The number as dialled in Iran, with its leading zero; '' if invalid."""
    if turned := AREA_LAST.fullmatch(typed):  # as displayed in right-to-left text
        typed = turned[2] + turned[1]
    digits = re.sub(r"\D", "", typed)
    is_abroad = typed.startswith(("+", "00")) or typed.endswith("+")
    if is_abroad:
        digits = re.sub(r"\D", "", typed.replace("(0)", "")).removeprefix("00")
    if re.match("98" if is_abroad else r"980?[1-9]\d{9}\Z", digits):
        digits = "0" + digits[2:].removeprefix("0")
    elif is_abroad:
        return f"+{digits}" if re.fullmatch(r"[1-9]\d{7,14}", digits) else ""
    elif LOST_ZERO.fullmatch(digits):
        digits = "0" + digits
    return digits if re.fullmatch(r"09\d{9}|0[1-8]\d{5,9}", digits) else ""


def read_mobile(text: str) -> str:
    """``۰۹۱۲ ۳۴۵ ۶۷۸۹``, ``98912…``, ``912…`` → ``+989123456789``."""
    mobile = mobile_of(text)
    if plain(text) and not mobile:
        raise ValidationError(_("Enter a mobile number such as 09123456789."), code="invalid")
    return mobile


def mobile_of(phone: str) -> str:
    """Like ``read_mobile``, but returns '' for anything that is not a mobile number."""
    try:
        number = read_phone(phone)
    except ValidationError:
        return ""
    return f"+98{number[1:]}" if re.fullmatch(r"09\d{9}", number) else ""


def tidy(read: Reader, text: str) -> str:
    """Parse unvalidated text; if that fails, only normalise it."""
    try:
        return read(text)
    except ValidationError:
        return normalise(text, one_line=True)
