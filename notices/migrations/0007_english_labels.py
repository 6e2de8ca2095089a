"""Labels, help texts and choices in plain English. No table changes."""

from django.db import migrations

from core.db.labels import AlterLabels


class Migration(migrations.Migration):
    dependencies = [
        ("notices", "0006_paused_purchases"),
    ]

    operations = [
        AlterLabels(
            fields={
                "follow.begun_at": {"verbose_name": "started at"},
                "follow.told_until": {"verbose_name": "notified up to"},
                "follow.topic": {"verbose_name": "topic followed"},
                "follower.begun_at": {"verbose_name": "started at"},
                "follower.contact": {"verbose_name": "email or mobile number"},
                "follower.next_at": {"verbose_name": "next message no earlier than"},
                "notice.capability": {"verbose_name": "to firms with capability"},
                "notice.from_firm": {"verbose_name": "proposing firm"},
                "notice.from_network": {"verbose_name": "on behalf of network"},
                "notice.held_on": {"verbose_name": "date of the gathering"},
                "notice.institution": {"verbose_name": "on behalf of institution"},
                "notice.others_came": {"verbose_name": "attended without replying"},
                "notice.place": {"verbose_name": "location"},
                "notice.place_en": {"verbose_name": "location in English"},
                "notice.price": {"verbose_name": "unit price in rials"},
                "notice.section": {"verbose_name": "to firms in sector"},
                "notice.state": {"choices": [("sent", "sent"), ("cancelled", "cancelled")], "verbose_name": "status"},
                "notice.to_network": {"verbose_name": "to firms in network"},
                "notice.told": {"verbose_name": "recipient firms"},
                "notice.told_at": {"verbose_name": "sending finished at"},
                "notice.unit": {"verbose_name": "unit of measure"},
                "notice.website": {"verbose_name": "link for more information"},
                "notice.why": {"verbose_name": "reason for cancelling"},
                "noticereply.amount": {"verbose_name": "quantity needed"},
                "noticereply.came": {"verbose_name": "number who attended"},
                "noticereply.is_coming": {"verbose_name": "attending"},
                "noticereply.names": {"verbose_name": "who will attend"},
                "noticereply.people": {"verbose_name": "number of people"},
            },
            options={
                "follow": {"verbose_name": "topic followed", "verbose_name_plural": "topic followed"},
                "notice": {"permissions": [("send_notice", "Can message members on behalf of the secretariat")]},
                "noticereply": {"verbose_name": "reply to a notice", "verbose_name_plural": "replies to notices"},
                "noticestop": {
                    "verbose_name": "firm unsubscribed from notices",
                    "verbose_name_plural": "firms unsubscribed from notices",
                },
            },
            constraints={"notice.notice_ends_after_start": "The end time must be after the start time."},
        ),
    ]
