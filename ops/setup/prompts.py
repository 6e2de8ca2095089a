"""Setup: prompt for answers, taking them from flags, an earlier run or the terminal."""

import getpass
import json
import sys
from collections.abc import Callable
from dataclasses import replace
from pathlib import Path
from typing import Any

from django.contrib.auth.hashers import check_password
from django.utils.translation import gettext as _

from core.service_urls import HIDDEN
from core.system import remove_file
from ops.backups.folders import give_name, private_file
from ops.setup import NOT_WORKING, WRONG_ANSWER, Problem, Stop
from ops.setup.parsers import read_key
from ops.setup.questions import QUESTIONS, Question
from ops.setup.settings_file import without_password
from persian.contacts import plain
from persian.digits import localised


class Draft:
    """The answers so far, in a file that only its owner can read; gone when the setup is through."""

    def __init__(self, path: Path) -> None:
        self.path = path
        self.answers: dict[str, str] = {}
        try:
            found = json.loads(path.read_text(encoding="utf-8"))
            self.answers = {name: str(value) for name, value in found.items() if name in QUESTIONS}
        except OSError, ValueError, AttributeError:
            self.answers = {}  # there is none, or a killed machine left half of one

    def keep(self, name: str, value: str) -> None:
        self.answers[name] = value
        new = self.path.with_name(f"{self.path.name}.new")
        with private_file(new) as file:
            file.write(json.dumps(self.answers, ensure_ascii=False).encode())
        give_name(new, self.path)

    def throw_away(self) -> None:
        remove_file(self.path)


class Talk:
    """``given`` are answers by flag, raw as typed; ``earlier`` are offered; ``is_asking`` is off for scripts."""

    def __init__(
        self,
        *,
        given: dict[str, str],
        earlier: dict[str, str],
        draft: Draft,
        is_asking: bool,
        say: Callable[[str], Any],
    ) -> None:
        self.given = given
        self.draft = draft
        self.is_asking = is_asking
        self.say = say
        self.earlier = earlier | draft.answers
        self.answers: dict[str, str] = {}

    def ask(self, name: str, default: str = "", *, may_be_empty: bool = False) -> str:
        """The parsed answer, cached until ``forget()``."""
        if name not in self.answers:
            question = QUESTIONS[name]
            if may_be_empty:
                question = replace(question, may_be_empty=True)
            default = self.earlier.get(name) or default
            if name in self.given:
                value = self.from_flag(name, question)
            elif self.is_asking:
                value = self.from_person(question, default)
            elif default or question.may_be_empty:
                value = default
            else:
                raise Stop(
                    _("%(flag)s is missing: %(question)s") % {"flag": flag(name), "question": question.text},
                    WRONG_ANSWER,
                )
            self.answers[name] = value
            self.draft.keep(name, value)
        return self.answers[name]

    def from_flag(self, name: str, question: Question) -> str:
        try:
            return understood(question, self.given.pop(name))
        except ValueError as error:
            if not self.is_asking:
                raise Stop(f"{flag(name)}: {error}", WRONG_ANSWER) from None
            self.say(f"  {flag(name)}: {error}")
            return self.from_person(question, "")

    def from_person(self, question: Question, default: str) -> str:
        """Prompt until the answer is valid."""
        self.say("")
        for number, words in enumerate(question.choices.values(), 1):
            self.say(f"  {localised(number)}) {words}")
        while True:
            typed = self.typed(question, default)
            if not typed.strip() and (default or question.may_be_empty):
                return default
            if typed.strip() == "-" and question.may_be_empty:
                return ""
            try:
                value = understood(question, typed)
                if question is QUESTIONS["admin_password"] and not check_password(
                    getpass_or_line(_("Enter it again")), value
                ):
                    raise ValueError(_("The two entries do not match. Try again."))
            except ValueError as error:
                self.say(f"  {error}")
            else:
                return value

    def typed(self, question: Question, default: str) -> str:
        if question.variable:
            return getpass_or_line(f"{question.text}{f' [{HIDDEN}]' if default else ''}")
        if default in question.choices:
            default = localised(list(question.choices).index(default) + 1)
        return input(f"{question.text}{f' [{without_password(default)}]' if default else ''}: ")

    def forget(self, *names: str) -> None:
        """Ask these again, with the previous answers as defaults."""
        for name in names:
            if name in self.answers:
                self.earlier[name] = self.answers.pop(name)

    def until_it_works(self, work: Callable[[], str], names: list[str], *, skip: str = "") -> None:
        """Run ``work``; on failure explain why and offer to retry, change the answers or ``skip``."""
        while True:
            try:
                self.say(f"  ✓ {work()}")
            except Problem as problem:
                self.say(f"  ✗ {problem}")
                if not self.is_asking:
                    raise Stop(
                        _("Nothing was changed. Your answers have been saved for next time."), NOT_WORKING
                    ) from None
            else:
                return
            ways = [_("try again"), _("change your answers"), skip or _("stop and save your answers")]
            self.say("  " + "   ".join(f"{localised(number)}) {words}" for number, words in enumerate(ways, 1)))
            way = plain(input(f"{_('What would you like to do?')} [{localised(2)}]: ")) or "2"
            if way == "3" and not skip:
                raise Stop(_("Nothing was changed. Your answers have been saved for next time."), NOT_WORKING)
            if way == "3":
                return
            if way != "1":
                self.forget(*names)


def flag(name: str) -> str:
    return QUESTIONS[name].variable or f"--{name.replace('_', '-')}"


def understood(question: Question, typed: str) -> str:
    if question.choices:
        number = plain(typed).lower()
        keys = list(question.choices)
        if number in keys:
            return number
        if number.isdecimal() and 0 < int(number) <= len(keys):
            return keys[int(number) - 1]
        if question.read is read_key:
            raise ValueError(_("Choose one of: %(keys)s.") % {"keys": ", ".join(keys)})
    value = question.read(typed)
    if not value and not question.may_be_empty:
        raise ValueError(_("Enter a value."))
    return value


def getpass_or_line(words: str) -> str:
    """Read without echo on a terminal, otherwise as a plain line."""
    return getpass.getpass(f"{words}: ") if sys.stdin.isatty() else input(f"{words}: ")
