"""The firms' part of the desk of staff."""

from members.admin.exchange.admin import ImportJobAdmin
from members.admin.firms import FirmAdmin
from members.admin.lists import CapabilityAdmin, NetworkAdmin, ReviewReasonAdmin
from members.admin.returns import ReturnRoundAdmin
