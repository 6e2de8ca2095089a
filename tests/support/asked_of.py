"""What the portal asks of the person before it decides on an answer.

Whoever would give the same replies meets the same: views look at permissions, and seldom at the very person.
"""

from functools import partial

from django.contrib.auth import middleware
from django.utils.cache import patch_vary_headers

from accounts.models import User
from core.cache import caching

OF_A_KIND = {"is_authenticated", "is_anonymous", "is_active", "is_staff", "is_superuser"}
HARMLESS = {"__class__", "has_perms"}  # the latter asks for each permission


class AskedOf:
    """``replies``: ``{("has_perm", "council.view_decision"): True}``, or None once the very person mattered."""

    def __init__(self, patch):
        self.person, self.replies, self._is_heard = None, {}, True
        read, find = object.__getattribute__, middleware.get_user

        def listen(person, name):
            value = read(person, name)
            return self.hear(name, value) if person is self.person and self._is_heard else value

        def get_user(request):
            self.person = None  # to find and check the person is not yet a question
            self.person = find(request)
            if self._is_heard and not isinstance(self.person, User):
                self.replies = None  # nobody
            return self.person

        def vary(response, names):
            self.end()  # how long a public page may be kept is no part of the answer
            patch_vary_headers(response, names)

        patch.setattr(User, "__getattribute__", listen)
        patch.setattr(middleware, "get_user", get_user)
        patch.setattr(caching, "patch_vary_headers", vary)

    def begin(self):
        self.person, self.replies, self._is_heard = None, {}, True

    def end(self):
        """The portal has decided. The frame of a page, which says who is there, is drawn afterwards."""
        self._is_heard = False

    def hear(self, name, value):
        if name == "has_perm":
            return partial(self.permit, value)
        if name in OF_A_KIND:
            self.note((name,), value)
        elif name not in HARMLESS:
            self.replies = None
        return value

    def permit(self, has_perm, permission, obj=None):
        self._is_heard = False
        try:
            answer = has_perm(permission, obj)
        finally:
            self._is_heard = True
        self.note(("has_perm", permission), answer)
        return answer

    def note(self, question, reply):
        if self.replies is not None:
            self.replies[question] = reply


def would_reply(person, replies):
    """Whether this person gives the same replies."""
    return all(
        (person.has_perm(*words) if name == "has_perm" else getattr(person, name)) == reply
        for (name, *words), reply in replies.items()
    )
