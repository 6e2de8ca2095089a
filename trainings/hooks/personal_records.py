"""What courses and jobs hold about an individual producer."""

from collections.abc import Iterator
from functools import partial

from django.db.models import Q

from members.registries.personal_records import PersonalRecord, Producer, by_contact, describe
from trainings.models import Application, Enrolment, EnrolmentRequest, Learner
from trainings.services.applications import delete_applications
from trainings.services.learners import erase_learner


def producer_records(producer: Producer) -> Iterator[PersonalRecord]:
    """A learner whom the producer enrolled under another name may be somebody else, so staff are asked."""
    enrolled = Enrolment.objects.filter(firm__in=producer.records).values("learner")
    sent = set(Learner.objects.filter(Q(added_by_firm__in=producer.records) | Q(pk__in=enrolled)))
    matches = Q(email__in=producer.addresses) | Q(mobile__in=producer.addresses) | Q(user__in=producer.accounts)
    for learner in sorted(sent | set(Learner.objects.filter(matches)), key=lambda row: row.pk):
        if learner.is_removed:
            continue
        is_verified = producer.is_verified(learner.full_name, learner.email, learner.mobile)
        is_of_account = learner.user in producer.accounts and producer.is_named(learner.full_name)
        is_own = is_of_account if learner.user_id else is_verified
        is_linked = is_own or (learner in sent and producer.is_named(learner.full_name))
        erase = partial(erase_learner, learner=learner, by=producer.by)
        yield PersonalRecord(learner, describe(learner, learner.email, learner.mobile), is_linked, erase)
    requests = EnrolmentRequest.objects.filter(enrolment=None)
    for request in requests.filter(firm__in=producer.records):
        text = describe(request.full_name, request.contact)
        yield PersonalRecord(request, text, is_linked=True, erase=requests.filter(pk=request.pk).delete)
    yield from by_contact(producer, requests.exclude(firm__in=producer.records))
    yield from by_contact(producer, Application.objects.all(), delete_applications)
