"""What the clock does: each room registers what ``manage.py tick`` runs every minute."""

_jobs = {}


def register(name, job):
    """``job()`` takes nothing and must be safe to run at any time and again. Called in ``AppConfig.ready()``.

    A job over many rows goes through them by ``post.tasks.failed_jobs``, so that one row stops no other. Staff read
    the name, in their language, when something cannot be done: mark it with ``gettext_noop``.
    """
    _jobs[name] = job


def jobs():
    return dict(_jobs)


_works = {}


def register_work(name, work):
    """``work()`` is run by the worker every few seconds, and by ``tick`` where there is no worker; as ``register``.

    For what a person waits for, such as the check of a file. It does one piece at a time and gives how many it did.
    """
    _works[name] = work
    register(name, work)


def works():
    return dict(_works)
