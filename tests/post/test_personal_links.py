"""Even where staff may read a message, the links that open its recipient's own pages are hidden."""

import pytest
from django.urls import URLPattern, get_resolver, reverse
from django.utils import translation

from ideas.notifications.letters import tell_submitter
from ops.message_kinds import ALERT
from post.models import Message
from post.redaction import hide_links
from post.services import send_later
from tests.ideas import build_ideas
from tests.support import build
from tests.trainings import build_trainings as make
from trainings.domain.links import learner_token
from trainings.services.places import enrol

pytestmark = pytest.mark.django_db
SECRET = "17-abcdef.1wXyZ9.Zm9vYmFyYmF6"
PUBLIC = ("admin:", "api-v1:", "sitemap_section")  # open to everybody, or after signing in only
WORDS = {"step", "topic"}  # of a public list


def seen(client, message):
    """As if its kind were declared readable by staff."""
    Message.objects.filter(pk=message.pk).update(kind_name=ALERT.name)
    return client.get(reverse("admin:post_message_change", args=[message.pk])).text


def test_staff_read_the_letter_about_a_place_without_the_learner_s_link(client, staff):
    build.cluster()
    course, learner = make.course(title="شبکه"), make.learner()
    enrol(course=course, learner=learner, door="public")
    message = Message.objects.get()
    [link] = [word for word in message.body.split() if "/trainings/mine/" in word]
    client.force_login(staff)

    page = seen(client, message)

    assert link.split("/")[-2] not in page
    assert "/trainings/mine/…/" in page
    assert f"/trainings/{course.slug}/" in page


def walk(patterns, names=()):
    """(name, its parameters with their converters) of every named address."""
    for pattern in patterns:
        if not isinstance(pattern, URLPattern):
            yield from walk(pattern.url_patterns, [*names, *([pattern.namespace] if pattern.namespace else [])])
        elif pattern.name:
            yield ":".join([*names, pattern.name]), pattern.pattern.converters


def test_whatever_an_address_takes_as_free_text_is_hidden_in_every_room_and_language():
    """Signed links are free text to the resolver: one that calls its secret otherwise is found here."""
    checked = []
    for name, converters in walk(get_resolver().url_patterns):
        texts = {key for key, converter in converters.items() if type(converter).__name__ == "StringConverter"}
        if name.startswith(PUBLIC) or not texts - WORDS:
            continue
        values = {key: SECRET if key in texts - WORDS else "1" for key in converters}
        for language in ("fa", "en"):
            with translation.override(language):
                text = f"نشانی: https://old.example{reverse(name, kwargs=values)}. پایان"
            assert SECRET not in hide_links(text), name
        checked.append(name)
    assert {"trainings:mine_open", "trainings:stop", "trainings:feedback", "members:register_open",
            "members:register_track", "members:desk_join", "members:confirm", "ideas:submit_draft", "ideas:track",
            "market:need_letters_stop"} <= set(checked)  # fmt: skip


def test_the_code_of_an_idea_is_its_submitter_s(client, staff):
    idea = build_ideas.idea()
    tell_submitter(idea, "submitted")
    client.force_login(staff)

    page = seen(client, Message.objects.get())

    assert "/ideas/track/…/" in page
    assert idea.code not in page


def test_a_secret_beside_its_link_is_hidden_too_and_an_error_that_repeats_the_text(client, administrator):
    token = learner_token(make.learner())
    link = "https://portal.example" + reverse("trainings:mine_open", args=[token])
    message = send_later(channel="sms", to="+989161112233", subject="", body=f"{token} {link}", key="x")
    Message.objects.filter(pk=message.pk).update(last_error=f"refused: {link}")
    client.force_login(administrator)

    assert token not in seen(client, message)
