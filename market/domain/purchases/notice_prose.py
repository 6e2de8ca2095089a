"""Subject, buyer and city of a notice without labels: a newspaper's sentence or a messenger post. "" means not sure."""

import re

from persian.cities import known_city
from persian.text import ZWNJ
from persian.typed_days import MONTHS_FA

LONGEST = 160
SHORTEST_CITY = 4  # letters; shorter names are everyday words too, such as «نور»


def pattern(text: str) -> re.Pattern[str]:
    """A space also matches a half-space; ``~`` matches either or nothing."""
    return re.compile(text.replace(" ", f"[ {ZWNJ}]").replace("~", f"[ {ZWNJ}]?"))


INTENDS = pattern("در~نظر~دارد|قصد دارد")
ORGANISATION = pattern(
    r"(?<!\w)(?:اداره|سازمان|شرکت(?! (?:در|های|ها|کنندگان)(?!\w))|شهرداری|دانشگاه|دانشکده|بیمارستان|بانک|شبکه بهداشت"
    r"|استانداری|فرمانداری|وزارت|مرکز|مجتمع|پتروشیمی|پالایشگاه|بنیاد|م[ؤو]سسه|دهیاری|جهاد|مدیریت|آموزش و پرورش) "
)
PROCEDURE = pattern(
    r"(?:(?:آگهی|اطلاعیه|تجدید|تمدید|فراخوان|مناقصه|استعلام|بهای?|قیمت|عمومی|محدود|جدید|فوری|نوبت (?:اول|دوم)"
    r"|(?:یک|دو)~مرحله~ای|همزمان با ارزیابی(?: کیفی)?|شماره [\d/-]+|برای|جهت|مربوط به|با موضوع|تا)(?:[\s:|،–-]+|\Z))*"
)
PURCHASE = pattern(
    r"(?:خرید(?! (?:اسناد|دولتی))|تعمیر|تعمیرات|ت[أا]مین|تهیه(?! اسناد)|اجرای|نصب|پشتیبانی|طراحی|واگذاری"
    r"|اجاره|راه~اندازی|نگهداری|توسعه|خدمات|تجهیز|تولید|ساخت|احداث|پیاده~سازی|استقرار|ارتقای?"
    r"|کابل~کشی|برگزاری دوره|سرویس)[\s،]"
)
PREAMBLE = pattern(r"(?:به~استناد|بر~اساس|در اجرای|در راستای|از محل|به~منظور|از طریق|با|طبق|وفق) ")
SUBJECT_END = pattern(
    r" (?:را|اقدام|از طریق|به شماره|با شماره|شماره (?:فراخوان|نیاز)|به شرح|با مشخصات|طبق|مطابق|واقع در|به~صورت"
    r"|با برآورد|مهلت)(?!\w)"
)
# A comma alone ends no name: «اداره کل صنعت، معدن و تجارت».
BUYER_END = pattern(
    r" \(| به (?:نشانی|آدرس|استناد) |[،,] ?(?:به|با|در|از|بر|که|برای|جهت|طبق|وفق|مطابق|حسب|پیرو|ضمن|پس|بنا|واقع|مستقر"
    r"|وابسته|دارای|یکی|زیر~مجموعه|سهامی|براساس|بمنظور|باستناد|بدین~وسیله|\w+ترین)(?!\w)"
)
SENTENCE = pattern(r"(?<!\w)(?:است|شد|می~\w+د|دارد|کنید|نمایید)(?!\w)|[:؟!]|http")
PLACE = pattern(r"(?<!\w)(?:واقع در|تحویل در|شهرستان|شهرداری|شهر) |[#📍] ?")
ADDRESS = pattern(r"(?:آدرس|نشانی).*")


def subject_in(text: str) -> str:
    if intends := INTENDS.search(text):
        return subject_of_sentence(re.split(r"\.(?!\d)|\n\n", text[intends.end() :])[0].replace("\n", " "))
    for line in text.split("\n"):
        subject = SUBJECT_END.split(without_procedure(line))[0].strip(" .،")
        if PURCHASE.match(subject) and not SENTENCE.search(subject) and len(subject) <= LONGEST:
            return subject
    return ""


def without_procedure(text: str) -> str:
    """«استعلام بهای خرید چاپگر» is about «خرید چاپگر»."""
    return PROCEDURE.sub("", text.strip(" :،-–•*"), count=1)


def subject_of_sentence(sentence: str) -> str:
    """What follows «در نظر دارد»."""
    for quoted in re.findall(r'[«"]([^«»"]{8,160})[»"]', sentence):
        if PURCHASE.match(quoted.strip()):
            return str(quoted.strip())
    rest = without_procedure(pattern("نسبت به ").split(sentence, maxsplit=1)[-1])
    while PREAMBLE.match(rest):
        rest = without_procedure(rest.partition("،")[2])
    subject, *end = SUBJECT_END.split(rest, maxsplit=1)
    subject = subject.strip(' ،«»"')
    is_clear = PURCHASE.match(subject) or (end and len(subject.split()) > 1 and "ذیل" not in subject)
    is_vague = pattern(r"(?<!\w)(?:زیر|ذیل|جدول)\Z").search(subject)
    return subject if is_clear and not is_vague and not SENTENCE.search(subject) and len(subject) <= LONGEST else ""


def buyer_in(text: str) -> str:
    """Who «در نظر دارد», or else the only line that is nothing but an organisation's name."""
    if intends := INTENDS.search(text):
        clause = re.split(r"[\n.:]", text[: intends.start()].rstrip())[-1]
        start = ORGANISATION.search(clause)
        name = BUYER_END.split(clause[start.start() :])[0].strip(" ،,") if start else ""
        return name if len(name) <= LONGEST and not name.endswith(" ما") else ""
    lines = (line.strip(" .،-–•*") for line in text.split("\n"))
    names = {line for line in lines if ORGANISATION.match(line) and len(line.split()) <= 10}
    names = {name for name in names if not SENTENCE.search(name)}
    return names.pop() if len(names) == 1 else ""


def city_in(text: str, title: str, buyer: str) -> str:
    """A city that the text names as one, or else the one that the subject or the buyer's name ends with."""
    text = ADDRESS.sub("", text).replace("_", " ")
    named = {city_at(text[place.end() : place.end() + 40]) for place in PLACE.finditer(text)} - {""}
    if not named:
        is_provincial = {"استان", "کل"} & set(buyer.split())
        named = {city_ending(title) or ("" if is_provincial else city_ending(buyer))}
    return named.pop() if len(named) == 1 else ""


def city_at(text: str) -> str:
    """The city with which a text begins."""
    words = re.split(r"[^\w \u200c]", text)[0].split()
    names = (" ".join(words[:length]) for length in (3, 2, 1))
    return next((city for name in names if name not in MONTHS_FA and (city := known_city(name))), "")


def city_ending(name: str) -> str:
    words = name.split()
    if len(words) < 3 or "استان" in words[-3:]:
        return ""
    endings = (" ".join(words[-length:]) for length in (3, 2, 1))
    return next((city for ending in endings if len(ending) >= SHORTEST_CITY and (city := known_city(ending))), "")
