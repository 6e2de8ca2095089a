"""Labels, help texts and choices in plain English. No table changes."""

from django.db import migrations

from core.db.labels import AlterLabels


class Migration(migrations.Migration):
    dependencies = [
        ("post", "0012_channel_faults"),
    ]

    operations = [
        AlterLabels(
            fields={
                "channelstate.channel": {"choices": [("mail", "email"), ("sms", "SMS")]},
                "message.about": {"verbose_name": "related to"},
                "message.arrived_at": {"verbose_name": "delivered"},
                "message.ask_at": {"verbose_name": "next delivery check"},
                "message.attachment": {"verbose_name": "attachment content"},
                "message.attachment_type": {"verbose_name": "attachment type"},
                "message.by_day": {"verbose_name": "send in daytime only"},
                "message.channel": {"choices": [("mail", "email"), ("sms", "SMS")]},
                "message.drop_reason": {
                    "choices": [
                        (
                            "obsolete",
                            "The message no longer applies, or the recipient is no longer entitled to receive it.",
                        ),
                        ("superseded", "The item this message is about was changed or cancelled before it was sent."),
                        ("account_closed", "The recipient's account was closed."),
                        ("address_changed", "The address no longer belongs to the recipient."),
                        ("erased", "The personal data in this message was erased."),
                    ]
                },
                "message.is_bulk": {"verbose_name": "send after all other messages"},
                "message.key": {"verbose_name": "message ID"},
                "message.kind": {"verbose_name": "type"},
                "message.kind_name": {"verbose_name": "type"},
                "message.next_try_at": {"verbose_name": "next attempt at"},
                "message.provider_id": {"verbose_name": "SMS provider ID"},
                "message.secret_until": {"verbose_name": "confidential, expires at"},
                "message.state": {
                    "choices": [
                        ("waiting", "waiting"),
                        ("sent", "sent"),
                        ("failed", "failed"),
                        ("closed", "resolved"),
                        ("dropped", "cancelled before sending"),
                    ],
                    "verbose_name": "status",
                },
                "message.stop_url": {"verbose_name": "unsubscribe link"},
                "setaside.job": {"verbose_name": "job"},
                "setaside.next_try_at": {"verbose_name": "next attempt at"},
                "setaside.row": {"verbose_name": "related to"},
                "shortlink.code_hash": {"verbose_name": "code hash"},
                "shortlink.target": {"verbose_name": "destination (encrypted)"},
            },
            options={
                "channelstate": {"verbose_name": "channel status", "verbose_name_plural": "channel statuses"},
                "setaside": {"verbose_name": "failed jobs", "verbose_name_plural": "failed jobs"},
                "shortlink": {"verbose_name": "short link", "verbose_name_plural": "short links"},
                "signoflife": {"verbose_name": "heartbeat", "verbose_name_plural": "heartbeats"},
            },
        ),
    ]
