"""Order rows by their firm's name in the reader's language."""

from typing import Any

from django.db.models import F, TextField, Value
from django.db.models.functions import Coalesce, Lower, NullIf
from django.utils.translation import get_language


class FirmName(F):
    """Takes the path of a firm. The language is the one that is active when the query runs."""

    name: str

    def resolve_expression(self, *args: Any, **kwargs: Any) -> Any:
        key: Any = F(f"{self.name}__sort_text")
        if get_language() == "en":
            english = NullIf(f"{self.name}__name_en", Value(""))
            key = Lower(Coalesce(english, f"{self.name}__name", output_field=TextField()))
        return key.resolve_expression(*args, **kwargs)
