"""Messages about a request or tender: its announcement, changes, cancellation, deadline and outcome.

None of them contains a bid, and only the winner learns who won.
"""

from django.utils.translation import gettext_lazy as _

from council.domain.addresses import absolute_lazy
from market.domain.needs.links import start_token, stop_token
from market.domain.needs.people import as_recipients, audience_for, buyer_people, involved_firms
from market.notifications import message_kinds as kinds
from market.notifications.composing import Composer, keyed
from members.domain.recipients import Topic, audience_of
from members.models import Firm
from persian.numbers import number
from post.audience import announce, audience
from post.models import Message
from post.outcome import queue
from post.services import send_missing, written


def tell_of_need(need, firms):
    """Announce an open request to the firms that have not had it. Returns those that could be reached."""
    composer, people = Composer(need), audience_of(firms, Topic.MARKET)
    keys = {firm.pk: f"need/{need.pk}/{firm.pk}" for firm in people.reached}
    known = written(keys.values())
    send_missing(
        [
            announcement(composer, firm, to, key, asks=getattr(firm, "is_asked", False))
            for firm in people.reached
            if keys[firm.pk] not in known
            for key, to in keyed(keys[firm.pk], people.of(firm))
        ]
    )
    return people.reached


def announcement(composer, firm, to, key, *, asks):
    """``asks``: the firm has never said whether it wants these messages."""
    start_url = absolute_lazy("market:need_letters_start", start_token(firm, to)) if asks else ""
    stop_url = absolute_lazy("market:need_letters_stop", stop_token(firm))
    subject = _("New tender: %(need)s") if composer.need.is_state_purchase else _("New buyer request: %(need)s")
    context = {"kind": "new", "start_url": start_url, "stop_url": stop_url}
    facts = {"asks": int(asks)}
    return composer.write(
        kinds.ANNOUNCEMENT, "need", subject, to, key=key, firm=firm, context=context, facts=facts, stop_url=stop_url
    )


def tell_everybody(composer, version, prefix, write, *, is_cancelled=False, with_former=False):
    """One message to each person of a firm that is involved, and to each who got the announcement.

    ``write(firm, recipient, key)`` makes it. An announcement that has not left yet is replaced, or dropped. The outcome
    leaves out the involved firms, because even their number would help to guess who bid.
    """
    need = composer.need
    told = audience(need, [kinds.ANNOUNCEMENT], per="firm")
    firms = Firm.objects.active().in_bulk({person.facts["firm"] for person in told})
    entitled = audience_of(firms.values(), Topic.MEMBERSHIP)
    involved = audience_for(need, involved_firms(need), members_only=not (is_cancelled or with_former))
    direct = {}

    def make(person, key):
        firm = firms.get(person.facts["firm"])
        to = next((one for one in entitled.of(firm) if person.address in one.addresses), None) if firm else None
        if to is None or (is_cancelled and not person.was_told):
            return None
        if not person.was_told and all(one.key != to.key for one in involved.of(firm)):
            return announcement(composer, firm, to, key, asks=bool(person.facts.get("asks")))
        direct[firm.pk, to.key] = key
        return write(firm, to, key)

    outcome = announce(need, [kinds.ANNOUNCEMENT], version=version, make=make, per="firm")
    send_missing(
        [
            write(firm, to, key)
            for firm in involved.reached
            for key, to in keyed(f"{prefix}/{firm.pk}", involved.of(firm))
            if (firm.pk, to.key) not in direct
        ]
    )
    return outcome


def tell_of_addendum(added, *, is_earlier=False):
    """New words, a new deadline or a correction."""
    composer = Composer(added.need)
    if added.corrections:
        subject = _("Tender corrected: %(need)s")
    elif is_earlier:
        subject = _("Deadline brought forward: %(need)s")
    else:
        subject = _("Addendum to request: %(need)s") if added.text else _("Deadline extended: %(need)s")
    context, facts = {"added": added, "is_earlier": is_earlier}, {"addendum": added.pk}

    def write(firm, to, key):
        return composer.write(kinds.CHANGE, "change", subject, to, key=key, firm=firm, context=context, facts=facts)

    return tell_everybody(composer, added.pk, f"need-addendum/{added.need_id}/{added.pk}", write)


def tell_cancelled(need, answers=()):
    """Only the firms behind ``answers`` read the buyer's reason."""
    composer, bidders = Composer(need), {firm.pk for _answer, firm in firms_behind(answers)}
    subject = _("Tender cancelled: %(need)s") if need.is_state_purchase else _("Request withdrawn: %(need)s")
    if need.is_state_purchase and need.state == need.State.WITHDRAWN:
        subject = _("Announcement withdrawn: %(need)s")

    def write(firm, to, key):
        context = {"kind": "withdrawn", "has_bid": firm.pk in bidders}
        return composer.write(kinds.CANCELLATION, "need", subject, to, key=key, firm=firm, context=context)

    kinds.drop_unsent(Message.objects.about(need), kinds.REOPENING)
    prefix = f"need-withdrawn/{need.pk}/{need.row_version}"
    return tell_everybody(composer, prefix, prefix, write, is_cancelled=True)


def tell_restored(need, *, was_withdrawn=False):
    """The cancellation was a mistake."""
    composer, subject = Composer(need), _("Not cancelled after all: %(need)s")
    if was_withdrawn and need.is_state_purchase:
        subject = _("Announced again: %(need)s")

    def write(firm, to, key):
        return composer.write(kinds.REOPENING, "reopened", subject, to, key=key, firm=firm)

    kinds.drop_unsent(Message.objects.about(need), kinds.CANCELLATION)
    prefix = f"need-restored/{need.pk}/{need.row_version}"
    return tell_everybody(composer, prefix, prefix, write, is_cancelled=not need.is_open, with_former=True)


def tell_reopened(need, answers, why):
    """The outcome was undone. To the same firms as ``tell_outcome``."""
    composer, subject = Composer(need), _("Outcome withdrawn: %(need)s")
    people = audience_for(need, {firm for _answer, firm in firms_behind(answers)}, members_only=False)
    kinds.drop_unsent(Message.objects.about(need), kinds.OUTCOME, kinds.REOPENING)
    made = [
        composer.write(kinds.REOPENING, "reopened", subject, to, key=key, firm=firm, context={"why": why})
        for firm in people.reached
        for key, to in keyed(f"need-reopened/{need.pk}/{need.row_version}/{firm.pk}", people.of(firm))
    ]
    return queue(made, unreachable=people.unreachable)


def firms_behind(answers):
    """(bid, firm) for each bidder and each partner that confirmed."""
    return [(answer, firm) for answer in answers for firm in (answer.firm, *(row.firm for row in answer.joined))]


def tell_outcome(need, answers):
    """To every firm behind a bid, also one that has left since."""
    composer, pairs, made = Composer(need), firms_behind(answers), []
    people = audience_for(need, [firm for _answer, firm in pairs], members_only=False)
    for answer, firm in pairs:
        is_chosen = answer.state == answer.State.CHOSEN
        subject = _("Your bid won: %(need)s") if is_chosen else _("Your bid was not chosen: %(need)s")
        context = {"kind": "outcome", "is_chosen": is_chosen}
        made += [
            composer.write(kinds.OUTCOME, "need", subject, to, key=key, firm=firm, context=context)
            for key, to in keyed(f"need-outcome/{need.pk}/{need.row_version}/{answer.pk}/{firm.pk}", people.of(firm))
        ]
    return queue(made, unreachable=people.unreachable)


def tell_buyer(need, count):
    """The deadline is over. A tender that reopened can reach it again."""
    composer, subject = Composer(need), _("Deadline passed: %(need)s")
    context = {"kind": "closed", "count": count, "shown_count": lambda: number(count)}
    again = f"/{need.row_version}" if need.is_state_purchase else ""
    send_missing(
        [
            composer.write(
                kinds.DEADLINE, "need", subject, to, key=f"need-closed/{need.pk}/{to.key}{again}", context=context
            )
            for to in as_recipients(buyer_people(need))
        ]
    )
