"""What happens in the council: meetings are called, held, confirmed, published; decisions are adopted or not.

Each event is one function, in one transaction, with its lines in the book of changes; every argument is given by name;
every refusal is a ValidationError that a person can read.
"""

from council.services.agendas import carry_over, drop_item, move_item
from council.services.ballots import answer_ballot, close_ballot, propose_by_mail, send_ballot
from council.services.comment_remarks import take_over_comment
from council.services.comments import answer_by_link, answer_invitation, drop_comment, write_comment
from council.services.decisions import (
    VOTES,
    adopt_decision,
    adopt_reported_decision,
    record_rest_for,
    settle_decision,
)
from council.services.elections import propose_election, withdraw_election
from council.services.files import add_file, add_scan, drop_file, share_file
from council.services.followups import add_action_item, close_action_item, reopen_action_item
from council.services.invitations import call_again
from council.services.locks import SETTLED, hold_meeting, lock, raise_version, require_open
from council.services.meetings import move_meeting, prefill_attendance, record_rest_present
from council.services.minutes import add_correction, freeze_missing
from council.services.moving import move_to_meeting
from council.services.owners import report_done
from council.services.revoking import REVOKED, revoke_decision
from council.services.second_call import call_second_time
from council.services.tabling import add_meeting, add_proposal
from council.services.taking_back import take_back_step
