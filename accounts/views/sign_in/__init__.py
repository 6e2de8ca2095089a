"""Sign-in and sessions, built on django-allauth."""
