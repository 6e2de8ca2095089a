"""The council's part of the desk of staff."""

from council.admin.agents import InstitutionAgentAdmin
from council.admin.cluster import ClusterAdmin, ProgramYearAdmin, SectionAdmin, SourceAdmin, StatementAdmin
from council.admin.composition import InstitutionAdmin, SeatAdmin, SeatElectionAdmin
from council.admin.decisions import DecisionAdmin
from council.admin.followups import ActionItemAdmin, AgreementAdmin
from council.admin.meetings import AgendaItemAdmin, MeetingAdmin
from council.admin.office import SitePageAdmin
from council.admin.rules import CouncilRuleAdmin, MailRuleAdmin
