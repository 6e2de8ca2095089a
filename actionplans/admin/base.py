"""What the pages of this room share: how days and numbers are typed."""

from django.db import models

from actionplans.forms import FigureInput, ModelFigureField
from core.admin.admin import JalaliModelAdmin
from council.forms import WholeNumberField


class FigureAdminMixin(JalaliModelAdmin):
    """For ModelAdmin and inlines, to stand first: days are Jalali, numbers are typed in digits of any script."""

    formfield_overrides = JalaliModelAdmin.formfield_overrides | {
        models.DecimalField: {"form_class": ModelFigureField, "widget": FigureInput},
        models.PositiveSmallIntegerField: {"form_class": WholeNumberField, "widget": FigureInput},
    }


class BallotLockMixin:
    """Shows a row read-only while it ``is_under_ballot``.

    A form that was opened before the ballot began is still bound, so that it comes back with its text and the model's
    refusal.
    """

    def has_change_permission(self, request, obj=None):
        is_locked = obj is not None and request.method != "POST" and obj.is_under_ballot
        return not is_locked and super().has_change_permission(request, obj)
