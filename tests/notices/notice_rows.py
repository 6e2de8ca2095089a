"""What the table of access needs of this part: a gathering of today, to which firm A has answered, its own call to buy
together, and a follower.
"""

from notices.domain.following_links import code_token, mine_token
from notices.domain.following_links import stop_token as end_token
from notices.domain.links import read_token, stop_token
from notices.services import answer_notice
from persian.jalali import today
from tests.notices import build_notices
from tests.notices.build_follows import follower


def rows(cast, firm):
    notice = build_notices.notice(cast["staff"], day=0)
    answer_notice(notice=notice, firm=firm, is_coming=True, people=2)
    reader = follower("courses", "jobs")
    call = build_notices.notice(
        cast["firm_a"], from_firm=firm, to_network=firm.networks.first().network, unit="عدد", last_day=today()
    )
    return {
        "topic": "courses",
        "notices:follow_code token": code_token(reader),
        "notices:follow_mine token": mine_token(reader),
        "notices:follow_stop token": end_token(reader, "jobs"),
        "notices:buying pk": call.pk,
        **{f"notices:{name} pk": notice.pk for name in ("notice", "correct", "reopen", "door", "sheet")},
        **{f"notices:{name} token": read_token(notice, firm, cast["firm_a"]) for name in ("read", "calendar")},
        "notices:stop token": stop_token(firm),
    }
