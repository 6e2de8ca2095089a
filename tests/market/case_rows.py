"""What the table of access needs of this part: one row of everything that an address can speak of."""

from market.models import CaseFigures
from tests.market import build_cases
from tests.support import build


def rows(cast, firm):
    """The values of the addresses' parameters, by ``name parameter`` or ``parameter``.

    A case of firm A, one of a union for which none of the nine roles acts, and one of the office.
    """
    case = build_cases.case(by=cast["firm_a"], firm=firm)
    union = build_cases.case(institution=build_cases.union(user=build.user()))
    build_cases.row(names_buyer=True, released_at=case.filed_at)
    tables = {"winners": [{"key": "local", "cases": 5, "amount": 5}]}
    document = {"version": 1, "all": {"cases": 5, "amount": 5}, "outside": None, "tables": tables}
    CaseFigures.objects.create(number=1, added=5, document=document)
    codes = {"firm_case": case.code, "firm_case_edit": case.code, "own_case": union.code, "own_case_edit": union.code}
    pages = {f"market:{name} code": code for name, code in codes.items()}
    return pages | {"admin:market_case_correct pk": build_cases.case().pk, "admin:market_case_reopen pk": case.pk}
