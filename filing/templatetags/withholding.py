"""Withheld content in templates: the admin's panel, and the notice in place of a file."""

from typing import Any
from uuid import UUID

from django import template
from django.urls import reverse
from django.utils.html import format_html
from django.utils.translation import gettext as _

from filing.access import has_reading_role, reads_withheld
from filing.withholding import Content, Withheld
from filing.withholding.registry import contents

register = template.Library()


def rows_of(content: Content, record: Any) -> list[Any]:
    if type(record) is content.model:
        is_empty = content.file and not getattr(record, f"{content.file}_id")
        return [] if is_empty else list(content.rows().filter(pk=record.pk))
    lookup = content.parents.get(type(record))
    if lookup is None:
        return []
    rows = content.rows().filter(**{lookup: record}) if lookup else content.rows()
    return list({str(content.target(row)): row for row in rows}.values())  # rows may share a file


@register.inclusion_tag("admin/filing/withholding_panel.html", takes_context=True)
def withholding_panel(context: Any, record: Any) -> dict[str, Any]:
    return {"items": public_content(context, record)}


@register.simple_tag(takes_context=True)
def public_content(context: Any, record: Any) -> list[dict[str, Any]]:
    """The record's public files and texts, each with its notice and the step that the user may take."""
    user = context.request.user
    withheld = Withheld()
    items = []
    for content in contents().values() if has_reading_role(user) else ():
        for row in rows_of(content, record):
            file_id = content.target(row).get("file_id")
            notice = withheld.file_notice(file_id) if file_id else withheld.text_notice(content.model, row.pk)
            url = reverse("admin:filing_restore" if notice else "admin:filing_withhold", args=[content.name, row.pk])
            items.append(
                {
                    "kind": (row._meta.get_field(content.file) if file_id else row._meta).verbose_name,
                    "excerpt": content.excerpt(row),
                    "file_id": file_id if notice else None,
                    "notice": notice,
                    "name_note": describe_file_name(getattr(row, content.file)) if file_id else "",
                    "url": url if content.allows(user) else "",
                }
            )
    return items


@register.simple_tag
def file_name_note(record: Any) -> str:
    """For a record whose file is public only by choice, also before that choice."""
    own = (content for content in contents().values() if content.file and content.model is type(record))
    files = (getattr(record, content.file) for content in own if content.condition)
    return " ".join(filter(None, (describe_file_name(file) for file in files if file)))


def describe_file_name(file: Any) -> str:
    if file.public_name == file.name:
        return ""
    return _("The file’s name has a private number, so the public sees it as “%(name)s”.") % {"name": file.public_name}


@register.simple_block_tag(takes_context=True)
def unless_withheld(context: Any, content: str, file_id: UUID | None) -> str:
    """Wrap a file's link. If it is withheld, show the notice, and the link only to those who may open it."""
    request = getattr(context, "request", None)
    withheld = vars(request).setdefault("withheld", Withheld()) if request else Withheld()  # one query a page
    notice = withheld.file_notice(file_id)
    if not notice:
        return content
    user = getattr(request, "user", None)
    return format_html('{} <bdi class="muted">{}</bdi>', content if reads_withheld(user) else "", notice)
