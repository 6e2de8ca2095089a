"""The outbox for staff: the delivery state of every message, and the content only of kinds declared readable."""

import re
import secrets

from django.apps import apps
from django.contrib import admin, messages
from django.db import transaction
from django.shortcuts import redirect
from django.urls import path, reverse
from django.utils import timezone
from django.utils.html import format_html
from django.utils.text import capfirst
from django.utils.translation import gettext_lazy as _
from django.utils.translation import ngettext

from core.admin.admin import ListedAdmin, choice_filter, column
from core.admin.tabs import ChoiceTabs
from persian.digits import localised
from persian.direction import contact
from persian.jalali import format_day, format_moment
from persian.numbers import DASH
from post import kinds, related
from post.channels import can_send_messages
from post.delivery import close, try_again
from post.models import Message, SetAside
from post.outcome import Outcome
from post.privacy import error_for_staff
from post.queue_stats import undelivered
from post.redaction import hide_links
from post.restoring import SELECTION, log_step, restore_page
from post.stored_texts import display_text


class KindFilter(admin.SimpleListFilter):
    title = _("type")
    parameter_name = "kind"

    def lookups(self, request, model_admin):
        choices = [(kind.name, capfirst(str(kind.label))) for kind in kinds.registered().values()]
        return sorted(choices, key=lambda choice: choice[1])

    def queryset(self, request, queryset):
        return queryset.filter(kind_name=self.value()) if self.value() in kinds.registered() else queryset


UndeliveredFilter = choice_filter(
    _("needs attention"), "waits", {"not-arrived": (_("Undelivered messages"), undelivered)}
)


def when(message, moment):
    """Only the day of a private message: the minute would tie it to whoever was signed in then."""
    if moment is None:
        return DASH
    return format_moment(moment) if message.is_staff_readable else format_day(timezone.localdate(moment))


@admin.register(Message)
class MessageAdmin(ListedAdmin):
    """No column is sorted, filtered or searched by what it hides."""

    list_display = ["shown_created", "shown_kind", "state", "channel", "shown_to", "shown_subject", "attempts"]
    list_columns = ["shown_kind", "state", "shown_to", "attempts", "shown_created"]
    list_details = ["channel", "shown_subject"]
    list_tones = {"sent": "fine", "failed": "late", "dropped": "stop"}
    list_filter = [UndeliveredFilter, ("state", ChoiceTabs), "channel", KindFilter]
    open_states = [Message.State.WAITING, Message.State.FAILED]
    search_fields = ["to", "subject", "key"]
    title_key = "kind_name"
    search_help_text = _("Private messages are excluded from search.")
    actions = ["send_again", "close", "cancel", "restore"]
    own_pages = [path("restore/", restore_page, name="post_message_restore")]
    never = ("add", "delete")

    shown_kind = column(_("type"), "label", order=None)

    @admin.display(description=_("written at"), ordering="created_at")
    def shown_created(self, message):
        return when(message, message.created_at)

    @admin.display(description=_("sent at"))
    def shown_sent(self, message):
        return when(message, message.sent_at)

    @admin.display(description=_("next attempt at"))
    def shown_next_try(self, message):
        return when(message, message.next_try_at)

    @admin.display(description=_("delivered"))
    def shown_arrived(self, message):
        return when(message, message.arrived_at)

    @admin.display(description=_("recipient"))
    def shown_to(self, message):
        return contact(message.to) if message.is_staff_readable else _("Private")

    @admin.display(description=_("subject"))
    def shown_subject(self, message):
        if link := getattr(message, "link", None):
            url, title = link
            return format_html('<a href="{}">{}</a>', url, (message.is_staff_readable and message.subject) or title)
        return (message.subject or DASH) if message.is_staff_readable else _("Private")

    @admin.display(description=_("related to"))
    def shown_link(self, message):
        return format_html('<a href="{}">{}</a>', *message.link)

    def get_changelist_instance(self, request):
        changelist = super().get_changelist_instance(request)
        links = related.links_of(changelist.result_list, request.user)
        for message in changelist.result_list:
            message.link = links.get(message.pk)
        return changelist

    def get_object(self, request, object_id, from_field=None):
        if message := super().get_object(request, object_id, from_field):
            message.link = related.links_of([message], request.user).get(message.pk)
        return message

    @admin.display(description=_("text"))
    def shown_body(self, message):
        if not message.is_staff_readable:
            return _("This message is private. Staff can only see its delivery status.")
        return "«…»" if message.secret_until else hide_links(message.body)

    @admin.display(description=_("attachment content"))
    def shown_attachment(self, message):
        """A calendar entry folds its lines, which would cut a personal link in two."""
        return hide_links(re.sub(r"\r?\n ", "", message.attachment))

    @admin.display(description=_("last error"))
    def shown_error(self, message):
        return error_for_staff(message) or DASH

    def get_fields(self, request, obj=None):
        if obj is None:
            return []
        fields = ["shown_kind", "channel", "shown_body", "state", *(["drop_reason"] if obj.drop_reason else [])]
        fields += ["attempts", *(["shown_next_try"] if obj.state == Message.State.WAITING else [])]
        fields += ["shown_created", "shown_sent", "shown_arrived", "shown_error"]
        if obj.is_staff_readable:
            fields[2:2] = ["shown_to", "subject"]
            fields += ["attachment_name", "shown_attachment", "language", "provider_id", "key"]
        if getattr(obj, "link", None):
            fields.insert(1, "shown_link")
        return fields

    def get_readonly_fields(self, request, obj=None):
        return self.get_fields(request, obj)

    def get_matching_rows(self, request, term):
        return super().get_matching_rows(request, term).filter(kind_name__in=kinds.readable_names())

    @admin.action(description=_("Resend selected messages (cannot be recalled)"), permissions=["change"])
    def send_again(self, request, queryset):
        """Only what was given up goes back into the queue: a sent message is never sent twice."""
        if not can_send_messages():
            Outcome().report(request)
            return
        count = sum(try_again(message) for message in queryset)
        done = ngettext(
            "%(count)d message is queued to be resent.", "%(count)d messages are queued to be resent.", count
        )
        messages.success(request, localised(done % {"count": count}))

    @admin.action(description=_("Mark selected messages as resolved"))
    def close(self, request, queryset):
        """Whoever reads the outbox may say that a letter was seen to: the person was rung up, the address corrected."""
        failed = queryset.filter(state=Message.State.FAILED)
        log_step(failed, user_id=request.user.pk, text=str(Message.State.CLOSED.label))
        count = sum(close(message) for message in queryset)
        done = ngettext("%(count)d message was closed.", "%(count)d messages were closed.", count)
        messages.success(request, localised(done % {"count": count}))

    @admin.action(description=_("Cancel selected waiting messages"))
    @transaction.atomic
    def cancel(self, request, queryset):
        """Record who cancelled each message. Codes stay, and so do warnings about changes to an account."""
        waiting = queryset.filter(state=Message.State.WAITING, secret_until=None).exclude(kind_name="accounts.notice")
        reason = Message.DropReason.CANCELLED
        log_step(waiting, user_id=request.user.pk, text=str(reason.label))
        count = waiting.drop(reason)
        if not count:
            messages.warning(
                request, _("Only waiting messages can be cancelled, apart from codes and account notices.")
            )
            return
        done = ngettext("%(count)s message was cancelled.", "%(count)s messages were cancelled.", count)
        messages.success(request, done % {"count": localised(count)})

    @admin.action(description=_("Restore selected cancelled or resolved messages"))
    def restore(self, request, queryset):
        key = secrets.token_hex(4)
        request.session[SELECTION] = {key: list(queryset.values_list("pk", flat=True))}
        return redirect(reverse("admin:post_message_restore", query={"selection": key}))


@admin.register(SetAside)
class SetAsideAdmin(ListedAdmin):
    """What the clock could not do. A row goes by itself once its work was done."""

    list_display = ["shown_job", "shown_row", "shown_problem", "tries", "since", "next_try_at"]
    list_details = ["shown_row", "shown_problem", "tries", "since"]  # a phone has no other page to show them
    list_phone = ["next_try_at"]
    list_display_links = None
    actions = ["try_now"]
    never = ("add", "change", "delete")

    shown_job = column(_("job"), "job", display_text)

    @admin.display(description=_("related to"), ordering="row")
    def shown_row(self, aside):
        """Named, with a link to its page where the desk has one."""
        label, _slash, key = aside.row.partition("/")
        model = next((one for one in apps.get_models() if one._meta.label_lower == label), None)
        if model is None or not self.admin_site.is_registered(model):
            return aside.row or "–"
        url = reverse(f"admin:{model._meta.app_label}_{model._meta.model_name}_change", args=[key])
        return format_html('<a href="{}">{} <bdi>{}</bdi></a>', url, model._meta.verbose_name, localised(key))

    @admin.display(description=_("problem"), ordering="problem")
    def shown_problem(self, aside):
        return display_text(aside.problem) if aside.problem else ""

    @admin.action(description=_("Retry selected jobs within a minute"), permissions=["view"])
    def try_now(self, request, queryset):
        count = queryset.update(next_try_at=timezone.now())
        done = ngettext("%(count)d job will be retried.", "%(count)d jobs will be retried.", count) % {"count": count}
        messages.success(request, localised(done))
