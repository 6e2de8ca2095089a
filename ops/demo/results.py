"""Price indices, the members' verdict and the closing report of the live demo."""

from decimal import Decimal

from council.models import ProgramYear
from editions.models import ClosingReport, YearEdition
from editions.models.closing import CRITERIA
from editions.services import publish_closing_report
from members.domain.surveys.verdict import Answer, Question
from members.models import Firm, ReturnRound
from members.services.verdict import record_verdict
from ops.demo.context import YEARLY_PRICE_RISE, Demo, pick
from reports.models import PriceIndex

# Of a hundred firms, how many agree in the sample's last year. It rises a little each year after that.
AGREEING = dict(zip(Question.values, (76, 68, 62, 52, 34), strict=True))
MOST_AGREEING = 78


def enter_price_index(demo: Demo, year: ProgramYear) -> None:
    """For the year before, which is over. It continues the sample's own index, or starts at 100."""
    previous = demo.previous(year)
    last = PriceIndex.objects.filter(year__year__lte=previous.year).select_related("year").first()
    value = last.value * YEARLY_PRICE_RISE ** (previous.year - last.year.year) if last else Decimal(100)
    defaults = {"value": round(value, 1), "is_sample": True, **demo.pair("source", "price index")}
    PriceIndex.objects.get_or_create(year=previous, defaults=defaults)


def give_verdict(demo: Demo, firm: Firm, survey: ReturnRound) -> None:
    answers = {}
    for question, at_first in AGREEING.items():
        agreeing = min(at_first + 3 * (survey.year.year - demo.base.year), MOST_AGREEING)
        drawn = pick(1, 100, firm.slug, survey.year.year, question)
        dissent = Answer.NEUTRAL if drawn % 2 else Answer.DISAGREE
        answers[question] = (Answer.AGREE if drawn <= agreeing else dissent).value
    record_verdict(firm=firm, return_round=survey, answers=answers)


def write_closing_report(demo: Demo) -> None:
    if YearEdition.objects.published().exists():
        texts = {key: text for name in CRITERIA for key, text in demo.pair(name, f"evaluation: {name}").items()}
        ClosingReport.objects.create(is_sample=True, **texts)
        publish_closing_report(by=demo.user("staff"))
