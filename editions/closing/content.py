"""What the closing report says, as the blocks that both its PDF and its Word file are set from."""

from collections.abc import Callable, Iterator
from decimal import Decimal
from typing import Any

from django.utils.text import capfirst
from django.utils.translation import get_language
from django.utils.translation import gettext as _

from documents.cells import Cell, code, figure, quiet, stacked, strong
from editions.closing import figures
from editions.closing.figures import Figure, year_of
from editions.labels import status_label
from editions.models.closing import CRITERIA, ClosingReport
from editions.outputs.reader import Reader
from editions.outputs.report import parts
from editions.outputs.report.parts import heading, nothing, table, words
from editions.outputs.report.results import Block, verdict_table
from editions.result_lines import Document, index_source, verdict_lines
from reports.prices import change

Write = Callable[[Any], str]
Column = tuple[str, Figure, Write]
Proof = tuple[str, str]  # an annual report's SHA-256, and the number of the decision that published it


class Content:
    """``documents``: of the published annual reports, oldest first. ``judgements``: two languages for each heading."""

    def __init__(self, documents: list[Document], proofs: list[Proof], judgements: dict[str, dict[str, str]]) -> None:
        self.documents, self.proofs, self.judgements = documents, proofs, judgements
        self.reader = Reader(documents[-1], get_language())
        self.words, self.prices = self.reader.words, figures.prices_of(documents)

    def blocks(self) -> Iterator[Block]:
        yield from self.start_and_end()
        yield from self.same_firms()
        yield from self.money_by_year()
        yield from self.plans()
        yield from self.reach()
        yield from self.verdict()
        yield from self.handover()
        yield from self.evaluation()
        yield from self.sources()

    def year(self, document: Document) -> str:
        return str(self.words.year_name(year_of(document)))

    def cell(self, value: Any, write: Write | None = None) -> Cell:
        return quiet(_("No data")) if value is None else figure((write or self.words.figure)(value))

    def signed(self, percent: Any) -> str:
        return f"{'+' if percent > 0 else ''}{self.words.percent(percent)}"

    def by_year(self, columns: list[Column], foot: list[Cell] | None = None) -> Block:
        rows = [
            [self.year(document), *(self.cell(read(document), write) for _title, read, write in columns)]
            for document in self.documents
        ]
        head = [_("Year"), *(title for title, _read, _write in columns)]
        block: Block = table(head, [0.7, *[1] * len(columns)], rows, foot)
        return block

    def start_and_end(self) -> Iterator[Block]:
        first, last = self.documents[0], self.documents[-1]
        local, exports = figures.reported_amount("local_sales"), figures.reported_amount("exports")
        lines = [
            (_("Firms that answered the annual survey"), figures.surveyed("firms")),
            (_("People employed"), figures.surveyed("staff")),
            (_("Women"), figures.surveyed("women")),
            (_("Local sales at constant prices (rials)"), figures.at_constant_prices(local, self.prices)),
            (_("Local sales at current prices (rials)"), local),
            (_("Exports at constant prices (rials)"), figures.at_constant_prices(exports, self.prices)),
            (_("Exports at current prices (rials)"), exports),
            (_("Firms reached"), figures.result("reached")),
            (_("People trained"), figures.trained),
        ]
        yield heading(_("Start and end"))
        if first is last:
            yield table([_("Figure"), self.year(last)], [3, 1], [[name, self.cell(read(last))] for name, read in lines])
        else:
            rows = [
                [
                    name,
                    self.cell(old := read(first)),
                    self.cell(new := read(last)),
                    self.cell(change(old, new), self.signed),
                ]
                for name, read in lines
            ]
            yield table([_("Figure"), self.year(first), self.year(last), _("Change (%)")], [2.6, 1.5, 1.5, 1], rows)
        yield words(quiet(f"{self.price_note()} {_('The firms that respond can differ from year to year.')}"))

    def price_note(self) -> str:
        if self.prices.base is None:
            return _("Constant prices need a price index in at least two annual reports.")
        return _("Constant prices are those of %(year)s.") % {"year": self.words.year_name(self.prices.base)}

    def same_firms(self) -> Iterator[Block]:
        yield heading(_("Change in the same firms"))
        yield words(_("Each year is compared with the year before, for the firms that responded in both."))
        local, exports = "local_sales_change", "exports_change"
        yield self.by_year(
            [
                (_("Jobs added"), figures.result("jobs_added"), self.words.figure),
                (_("Local sales, real terms (%)"), figures.real_change(local, self.prices), self.signed),
                (_("Local sales, current prices (%)"), figures.result(local), self.signed),
                (_("Exports, real terms (%)"), figures.real_change(exports, self.prices), self.signed),
                (_("Exports, current prices (%)"), figures.result(exports), self.signed),
            ]
        )

    def money_by_year(self) -> Iterator[Block]:
        amounts = [
            (_("Paid, at constant prices"), figures.at_constant_prices(figures.budget("paid"), self.prices)),
            (_("Paid"), figures.budget("paid")),
            (_("Approved"), figures.budget("approved")),
        ]
        funded = [document for document in self.documents if figures.budget("paid")(document) is not None]
        totals = [self.cell(figures.total(read, funded)) for _title, read in amounts]
        foot = [_("All years") if len(funded) == len(self.documents) else _("Years with data"), *totals, "", ""]
        columns: list[Column] = [(title, read, self.words.figure) for title, read in amounts]
        columns.append((_("Price index"), figures.result("index"), self.words.figure))
        columns.append((_("Verified (%)"), figures.verified, self.words.percent))
        yield heading(_("Money (rials) and progress by year"))
        yield self.by_year(columns, foot if funded else None) | {"widths": [1, 1.3, 1.3, 1.3, 0.8, 0.8]}

    def plans(self) -> Iterator[Block]:
        yield heading(_("Money and results by plan"))
        yield words(quiet(_("Amounts are in rials at current prices. Results are the verified indicator readings.")))
        head = [_("Action plan"), _("Verified (%)"), _("Approved"), _("Paid"), _("Indicators")]
        for document in self.documents:
            budgets = figures.plan_budgets(document)
            rows = [self.plan_row(plan, budgets.get(plan["key"], {}), document) for plan in document["plans"]]
            yield words(strong(self.year(document)))
            yield table(head, [2.6, 0.9, 1.4, 1.4, 3], rows) if rows else nothing(_("No data"))

    def plan_row(self, plan: dict[str, Any], budget: dict[str, int], document: Document) -> list[Cell]:
        return [
            stacked(parts.plan_name(plan, self.reader), ["s", plan["status"], status_label(document, plan["status"])]),
            self.cell(plan["verified"], self.words.percent),
            self.cell(budget.get("approved")),
            self.cell(budget.get("paid")),
            stacked(*map(self.indicator, plan["indicators"])) if plan["indicators"] else self.cell(None),
        ]

    def indicator(self, row: dict[str, Any]) -> Cell:
        def shown(value: str | None) -> str:
            return _("No data") if value is None else str(self.words.figure(Decimal(value)))

        facts = {name: shown(row[name]) for name in ("verified", "target")} | {"unit": self.reader.text(row["unit"])}
        return stacked(self.reader.said(row["title"]), quiet(_("%(verified)s (target: %(target)s %(unit)s)") % facts))

    def reach(self) -> Iterator[Block]:
        columns = [
            (_("Firms reached"), figures.result("reached")),
            (_("Members during the year"), figures.result("members")),
            (_("People trained"), figures.trained),
            (_("Firms that answered the annual survey"), figures.surveyed("firms")),
            (_("People employed"), figures.surveyed("staff")),
        ]
        yield heading(_("The cluster’s reach"))
        yield self.by_year([(title, read, self.words.figure) for title, read in columns])

    def verdict(self) -> Iterator[Block]:
        yield heading(_("Members’ verdict"))
        for document in self.documents:
            yield words(strong(self.year(document)))
            yield verdict_table(document, self.reader) if verdict_lines(document) else nothing(_("No data"))

    def handover(self) -> Iterator[Block]:
        title, *latest = parts.handover(self.reader)
        yield title
        yield self.by_year(
            [
                (_("Readiness (percent)"), figures.handover("share"), self.words.percent),
                (_("Required criteria met"), figures.handover("met"), self.words.figure),
                (_("Required criteria"), figures.handover("must_haves"), self.words.figure),
            ]
        )
        yield words(strong(self.year(self.documents[-1])))
        yield from latest

    def evaluation(self) -> Iterator[Block]:
        yield heading(_("Evaluation"))
        yield words(quiet(_("These judgements were written by the cluster’s staff. They are not calculated.")))
        titles = {field.name: field.verbose_name for field in ClosingReport._meta.fields}
        for name in CRITERIA:
            pair = self.judgements[name]
            yield words(strong(capfirst(str(titles[name]))))
            yield words(self.reader.said(pair)) if self.reader.text(pair) else nothing(_("Not written yet"))

    def sources(self) -> Iterator[Block]:
        rows = [
            [
                self.year(document),
                figure(self.words.figure(document["edition"]["number"])),
                self.reader.number(decision),
                stacked(code(sha256), quiet(index_source(document, self.words))),
            ]
            for document, (sha256, decision) in zip(self.documents, self.proofs, strict=True)
        ]
        yield heading(_("Annual reports used"))
        yield table([_("Year"), _("Version"), _("Decision"), _("SHA-256 of the document")], [1, 1, 1.3, 7], rows)
        yield words(quiet(_("“No data” means that the year’s annual report does not include that figure.")))
