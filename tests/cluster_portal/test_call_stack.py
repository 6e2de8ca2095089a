"""Calls below ``call_with_room`` ask the kernel for no memory, however deep they go."""

import os
import resource
import subprocess
import sys

import pytest
from django.conf import settings

from cluster_portal.call_stack import call_with_room

TURNS = 100
COMMAND = """
import atexit, gc, sys, manage
usual = gc.get_threshold()
atexit.register(lambda: print(gc.get_freeze_count() > 10_000))
manage.execute_from_command_line = lambda words: print(sys._getframe(1).f_code.co_name, gc.get_threshold() == usual)
manage.main()
"""
PAGE = """
import io, traceback
from cluster_portal.wsgi import application
asked = {"REQUEST_METHOD": "GET", "PATH_INFO": "/healthz", "HTTP_HOST": "localhost", "wsgi.input": io.BytesIO()}
application(asked, lambda *answer: print(*(call.name for call in traceback.extract_stack())))
"""
OF_THIS_THREAD = getattr(resource, "RUSAGE_THREAD", resource.RUSAGE_SELF)  # servers of other tests run beside it


def go_down(depth):
    return depth and go_down(depth - 1)


def new_pages(*, depth):
    go_down(depth)
    before = resource.getrusage(OF_THIS_THREAD).ru_minflt
    for _ in range(TURNS):
        go_down(depth)
    return resource.getrusage(OF_THIS_THREAD).ru_minflt - before


def test_going_down_and_up_again_takes_no_new_memory():
    """Without the room each turn takes a dozen pages anew."""
    assert call_with_room(new_pages, depth=700) < TURNS


def words_of(program, *given):
    quiet = {"PATH": os.defpath, "ENV_FILE": os.devnull, "DEBUG": "1", "DATABASE_URL": "sqlite:///:memory:"}
    command = [sys.executable, "-c", program, *given]
    done = subprocess.run(command, cwd=settings.BASE_DIR, env=quiet, capture_output=True, text=True, check=True)
    return done.stdout.split()


@pytest.mark.parametrize(("command", "looks_as_usual"), [("check", "False"), ("worker", "True")])
def test_commands_have_the_room_and_short_ones_look_for_garbage_less_often(command, looks_as_usual):
    assert words_of(COMMAND, command) == ["call_with_room", looks_as_usual, "True"]


def test_pages_have_the_room():
    assert "call_with_room" in words_of(PAGE)
