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
