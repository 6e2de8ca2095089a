"""The import wizard's steps as function calls, for a rule's many cases. It is a ``Wizard`` without pages."""

from django.core.files.uploadedfile import SimpleUploadedFile
from django.test import RequestFactory

from spreadsheets.importing import wizard
from spreadsheets.importing.answers import UNANSWERED, VALUE
from spreadsheets.importing.step_context import build_step_context


class Steps:
    def __init__(self, user, importer, content, name):
        self.user, self.importer = user, importer
        self.sent = wizard.opened(SimpleUploadedFile(name, content), importer)
        self.checked = wizard.check(importer, self.sent)

    def request(self, data=None):
        request = RequestFactory().post("/", data)
        request.user = self.user
        return request

    @property
    def questions(self):
        """The answer that is proposed, by the name of each list box, in the page's order."""
        shown = build_step_context(self.checked, [], [], is_matching=False)
        if not shown["asks"]:
            return {}
        missing = [*shown["layout_questions"], *shown["row_questions"], *shown["value_questions"]]
        values = {VALUE + one.name: one.said for one in missing if one.choices and not one.is_column}
        words = [UNANSWERED] * len(self.checked.unknown)
        return values | {f"meaning-{place}": word for place, word in enumerate(words)}

    @property
    def selected(self):
        return list(self.questions.values())

    @property
    def previewed(self):
        return " ".join(str(cell) for row in self.checked.rows for cell in row)

    def items(self, section):
        return [str(text) for text in getattr(self.checked, section)]

    def choose(self, *values):
        assert self.questions, self.checked.problems
        data = self.questions | dict(zip(self.questions, values, strict=False))
        data["word-of"] = [column for column, _word in self.checked.unknown]
        data["word"] = [word for _column, word in self.checked.unknown]
        self.sent.read(self.importer, self.sent.answers)  # afresh, as for each request: checking changes the sheets
        assert wizard.is_answered(self.request(data), self.importer, self.sent)
        self.checked = wizard.check(self.importer, self.sent)
        return self

    def write(self):
        assert self.checked.is_good, (self.checked.problems, self.questions)
        wizard.write_file(self.request(), self.importer, self.sent, self.checked)
