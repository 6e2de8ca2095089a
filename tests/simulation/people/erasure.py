"""Invariant 9: after an erasure the person's data is in no table, and nobody else's has changed."""

from django.apps import apps

from post.models import Message
from tests.simulation.machine import action
from tests.simulation.people.base import url
from tests.simulation.people.model import mentions


def all_rows():
    """Each row of each table as text, by table and key."""
    models = [model for model in apps.get_models() if model._meta.managed and not model._meta.proxy]
    return {
        (model._meta.label, row[0]): " ".join(map(str, row))
        for model in models
        for row in model._base_manager.order_by().values_list("pk", *(one.attname for one in model._meta.fields))
    }


class Erasure:
    def data_of(self, person):
        return [*person.data, *(secret.text for secret in self.secrets if secret.author is person)]

    @action(weight=2)
    def erase_person(self):
        self.require(sum(one.is_erased for one in self.people) <= len(self.steps) // 40)
        person = self.pick_person(lambda one: one.user is not None)
        self.note(person)
        own, before = self.data_of(person), all_rows()
        written = set(Message.objects.filter(author=person.user).values_list("pk", flat=True))
        page = self.as_person(self.administrator).open(url("admin:accounts_user_pseudonymise", person.user.pk))
        self.send(page.form("name"), {"name": person.name})
        self.forget(person)

        after = all_rows()
        left = [(key, word) for key, text in after.items() for word in own if mentions(text, word)]
        assert not left, f"{person} is still in {left}: {after[left[0][0]][:600]}"
        others = [word for one in self.living for word in self.data_of(one)]
        for key, text in before.items():
            is_shared = any(mentions(text, word) for word in own)
            if text == after.get(key) or (key[0] == "post.Message" and (is_shared or key[1] in written)):
                continue
            lost = [word for word in others if mentions(text, word) and not mentions(after.get(key, ""), word)]
            assert not lost, f"Erasing {person} took {lost} out of {key}: {text[:600]}"
        if len(own) > len(person.data):
            self.reach("somebody was erased who had written to a firm")

    def forget(self, person):
        person.is_erased = True
        self.sign_out(person)
        self.open_forms = [one for one in self.open_forms if person.name not in str(one.values)]
        self.agents = [one for one in self.agents if one is not person]
        for firm in self.firms:
            firm.people = [one for one in firm.people if one is not person]
