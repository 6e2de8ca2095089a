"""The desk of editions: what is frozen as lists, preparing and freezing, putting one to the council."""

from editions.admin.closing import ClosingReportAdmin
from editions.admin.lists import YearEditionAdmin
