"""The firms: who they are, how they came in, what they report, and with whom they work."""

from members.models.capability import Capability
from members.models.directory import DirectoryCell, DirectoryEntry
from members.models.enquiry import Enquiry, EnquiryReply
from members.models.exports import ExportJob
from members.models.firm import Firm, Representative
from members.models.import_approval import ApprovalJob
from members.models.imports import ImportJob
from members.models.invitation import RepresentativeInvitation
from members.models.membership import Channel, MembershipGap
from members.models.network import JointAction, Network, NetworkMember
from members.models.registration import FirmDocument, RegistrationDraft
from members.models.returns import FirmReturn, PublishedReturn, ReturnRound, VerdictBallot
from members.models.review import FirmChange, FirmReview, ReviewReason
