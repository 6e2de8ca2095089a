"""Deep calls without asking the kernel for memory at each of them.

Python keeps its calls in pieces of 16 kB, and gives a piece back as soon as its last call has returned. Templates and
queries nest deeply, so a loop at the edge of a piece takes and returns one at every turn
(https://github.com/python/cpython/issues/142183). A call that claims much room gets a piece of twice that size, and all
calls below it fit into the rest. What is claimed and never written takes no memory.
"""

from collections.abc import Callable
from typing import ParamSpec, TypeVar

Given = ParamSpec("Given")
Result = TypeVar("Result")

ROOM = 32 * 1024  # values of eight bytes: enough for the thousand calls that Python allows


def call_with_room(function: Callable[Given, Result], /, *given: Given.args, **named: Given.kwargs) -> Result:
    return function(*given, **named)


call_with_room.__code__ = call_with_room.__code__.replace(co_stacksize=ROOM)
