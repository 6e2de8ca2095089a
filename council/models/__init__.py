"""Who governs, what they govern, what they decided."""

from council.models.agent import InstitutionAgent
from council.models.ballot import Ballot, BallotPaper, MailRule
from council.models.brand import BrandVersion
from council.models.cluster import Cluster, ProgramYear, Section
from council.models.comment import Comment
from council.models.decision import Decision
from council.models.followup import ActionItem, Agreement
from council.models.institution import Institution, Seat
from council.models.invitation import EditorDraft, Invitation
from council.models.meeting import AgendaItem, Attendance, Interest, Meeting, Remark
from council.models.minutes import Correction, Minutes, TakenBackMinutes
from council.models.office import SitePage
from council.models.paper import MeetingFile
from council.models.paper_minutes import PaperMinutes
from council.models.revocation import Revocation
from council.models.rule import CouncilRule
from council.models.source import Source, Statement
from council.models.voting import SeatElection, Vote
from council.models.words import DecisionWords
