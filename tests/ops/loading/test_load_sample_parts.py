"""What a sample adds to facts that are loaded: ties, acts, decisions by mail, an office, an introduction."""

from io import StringIO

import pytest
from django.core.management import CommandError, call_command

from actionplans.models import ActionPlan
from council.models import Cluster, Decision
from ops.loading.loading import remove_sample
from persian.jalali import to_gregorian
from tests.ops.loading.build_files import replace
from tests.ops.loading.counted import rows
from tests.support.images import image

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("facts")]


def run(path):
    call_command("load_cluster", str(path), "--sample", stdout=StringIO())


def test_the_chair_decided_a_tie_that_a_file_calls_adopted(path):
    """Also in files that were written before the chair's vote had a name there."""
    sample = path.with_name("sample-1403.toml")
    replace(sample, 'second_call = "1/3"', 'second_call = "1/3"\nchair_casting_vote = true')
    replace(sample, "votes = [2, 0, 0]", 'votes = [1, 1, 0]\nchair_vote = "against"')
    with pytest.raises(CommandError, match="رئیس رأی مخالف داده است"):
        run(path)
    replace(sample, 'chair_vote = "against"\n', "")
    run(path)

    assert Decision.objects.get(is_sample=True).snapshot["chair_vote"] == "for"


def test_an_act_without_its_decision_or_plan_is_refused(path):
    sample = path.parent / "sample-1403.toml"
    text = sample.read_text(encoding="utf-8")
    for act, reason in [
        ('decision = "none"\nact = "stop"\nplan = 1', "act[0].decision: "),
        ('decision = "plans"\nact = "stop"\nplan = 9', "act[0].plan: "),
        ('decision = "plans"\nact = "stop"\nplan = 2', "act[0]: "),
        ('decision = "plans"\nact = "amend"\nplan = 1\ntargets = {one = 1}', "act[0].targets: "),
        ('decision = "plans"\nact = "amend"\nplan = 1\nweight = 50', "plan: "),
    ]:
        sample.write_text(f"{text}\n[[act]]\n{act}\n", encoding="utf-8")
        with pytest.raises(CommandError) as caught:
            run(path)
        assert f"sample-1403.toml، {reason}" in str(caught.value)


AMENDMENT = """
[[meeting]]
number = {number}
held_on = "1403/0{number}/25"
[[meeting.agenda]]
kind = "decision"
title = "Target"
[[meeting.agenda.decision]]
key = "target-{number}"
text = "The target changes."
{outcome}
[[act]]
decision = "target-{number}"
act = "amend"
plan = 2
targets = {{1 = {number}}}
"""


def test_a_later_act_replaces_a_deferred_one(path):
    with path.with_name("sample-1403.toml").open("a", encoding="utf-8") as sample:
        sample.write(AMENDMENT.format(number=3, outcome='outcome = "deferred"'))
        sample.write(AMENDMENT.format(number=4, outcome=""))

    run(path)

    assert ActionPlan.objects.get(number=2).indicators.get().target == 4


BY_MAIL = """
[[mail_rule]]
valid_from = "1401/01/01"
answers = "1/2"
majority = "1/2"
majority_of = "cast"

[[by_mail]]
title = "روز نشست"
text = "نشست جابه‌جا شود."
sent_on = "1403/05/01"
last_day = "1403/05/08"
silent = ["actor"]
"""


def test_a_decision_by_mail_comes_with_its_answers_and_goes_with_the_sample(path):
    facts = rows()
    sample = path.parent / "sample-1403.toml"
    sample.write_text(sample.read_text(encoding="utf-8") + BY_MAIL, encoding="utf-8")
    run(path)

    decision = Decision.objects.get(number="1403/00-01")
    assert (decision.is_sample, decision.adopted_on) == (True, to_gregorian(1403, 5, 8))
    assert list(decision.ballot.papers.values_list("person", "choice")) == [("رئیس نمونه", "for"), ("فعال نمونه", "")]

    remove_sample()
    assert rows() == facts


OFFICE = """
[office]
office_phone = "061-0000 0000"
office_email = "office@sample.example"
"""


def test_the_office_of_the_sample_bears_its_mark_and_goes_with_it(path, client):
    sample = path.parent / "sample-1403.toml"
    sample.write_text(sample.read_text(encoding="utf-8") + OFFICE, encoding="utf-8")
    run(path)

    assert Cluster.objects.get().signature.endswith("\n۰۶۱۰۰۰۰۰۰۰۰ · office@sample.example (نمونه)")
    assert "نمونه" in client.get("/contact/").text.partition("<header")[0]  # its banner speaks for the whole page
    foot = client.get("/accessibility/").text.partition("<footer")[2]
    assert 'href="tel:06100000000"' in foot
    assert "نمونه" in foot

    remove_sample()
    assert Cluster.objects.get().signature == str(Cluster.objects.get())
    assert "نمونه" not in client.get("/accessibility/").text.partition("<footer")[2]


def test_what_the_office_said_itself_stays(path):
    Cluster.objects.update(office_phone="06133331234")
    sample = path.parent / "sample-1403.toml"
    sample.write_text(sample.read_text(encoding="utf-8") + OFFICE, encoding="utf-8")
    run(path)
    remove_sample()

    cluster = Cluster.objects.get()
    assert (cluster.office_phone, cluster.office_email, cluster.has_sample_office) == ("06133331234", "", False)


def test_the_samples_introduction_and_picture_are_removed_with_it(path, client):
    (path.parent / "home.png").write_bytes(image().read())
    sample = path.parent / "sample-1403.toml"
    table = '\n[introduction]\nheadline = "با هم می‌سازیم"\npicture = "home.png"\n'
    sample.write_text(sample.read_text(encoding="utf-8") + table, encoding="utf-8")
    run(path)
    cluster = Cluster.objects.get()
    url = f"/images/{cluster.picture_id}/"
    assert (cluster.headline, client.get(url).status_code) == ("با هم می‌سازیم", 200)

    remove_sample()

    cluster.refresh_from_db()
    assert (cluster.headline, cluster.picture_id, client.get(url).status_code) == ("", None, 404)


def test_a_decision_by_mail_needs_a_rule_of_its_day(path):
    sample = path.parent / "sample-1403.toml"
    sample.write_text(
        sample.read_text(encoding="utf-8") + BY_MAIL.replace("1401/01/01", "1404/01/01"), encoding="utf-8"
    )

    with pytest.raises(CommandError, match=r"by_mail\[0\]\.sent_on"):
        run(path)
