"""Save form input for a day when the session has expired, and offer it again after sign-in.

Each form names its user (``templatetags/kept_forms.py``). A POST with an expired session or a stale CSRF token is saved
(``middleware.py``, ``views.py``) and can be resubmitted unchanged.
"""
