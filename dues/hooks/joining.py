"""The fee that an applicant would owe, on “Who can join” and on the last step of the registration."""

from typing import Any

from dues.domain.balances import joining_fees
from members.models import Firm


def fee_panel(size: str, _user: object) -> dict[str, Any] | None:
    fees = joining_fees()
    if not fees:
        return None
    sizes = [size] if size in fees else list(fees)
    rows = [(Firm.Size(one).label, fees[one].amount, fees[one].schedule.fee_for(one)) for one in sizes]
    return {"template": "dues/joining.html", "context": {"rows": rows, "fee": fees[sizes[0]]}}
