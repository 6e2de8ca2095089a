"""The key by which two names count as one, however they are spelled."""

import re
import unicodedata

# Letters of other alphabets that a reader cannot tell from Persian or Latin ones.
LOOK_ALIKES = {
    "ی": "\u064a\u0649\u06d2\u06d0\u06cd\u06ce",
    "ک": "\u0643\u06aa\u06ab",
    "ه": "\u0629\u06c1\u06be\u06d5\u06c3",
    "ا": "\u0671",
    "a": "\u0410\u0430\u0391\u03b1",
    "b": "\u0412\u0392",
    "c": "\u0421\u0441",
    "e": "\u0415\u0435\u0395",
    "h": "\u041d\u04bb\u0397",
    "i": "\u0406\u0456\u0399\u03b9\u0131",
    "j": "\u0408\u0458",
    "k": "\u041a\u043a\u039a\u03ba",
    "m": "\u041c\u039c",
    "n": "\u039d",
    "o": "\u041e\u043e\u039f\u03bf",
    "p": "\u0420\u0440\u03a1\u03c1",
    "s": "\u0405\u0455",
    "t": "\u0422\u03a4",
    "v": "\u03bd",
    "x": "\u0425\u0445\u03a7",
    "y": "\u0423\u0443\u03a5",
    "z": "\u0396",
    " ": "\u200c",
    "": "\u0640\u115f\u1160",  # the tatweel and the Hangul fillers are letters that show nothing
}
LETTERS = {ord(other): letter for letter, others in LOOK_ALIKES.items() for other in others}
SEPARATORS = re.compile(r"[\W_]+")


def words_of(name: str) -> list[str]:
    """In lower case and Latin digits, without accents and invisible characters."""
    letters = unicodedata.normalize("NFKD", name or "").translate(LETTERS).casefold()
    visible = [letter for letter in letters if unicodedata.category(letter) not in ("Mn", "Me", "Cf")]
    return SEPARATORS.sub(" ", "".join(str(unicodedata.decimal(letter, letter)) for letter in visible)).split()


# Words of the legal form, which one applicant writes and another leaves out.
FORMS = set(words_of("شرکت موسسه تعاونی سهامی خاص عام مسئولیت محدود با co company ltd llc inc"))


def match_key(name: str) -> str:
    """A name without its legal form, marks and spaces: ``شركت داده پرداز (سهامی خاص)`` and ``داده‌پرداز`` are equal.

    A name that is nothing but such words keeps them. Changing this needs a migration of the stored keys.
    """
    words = words_of(name)
    return "".join([word for word in words if word not in FORMS] or words)[:160]
