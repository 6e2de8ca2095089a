"""Calls below ``call_with_room`` ask the kernel for no memory, however deep they go."""

import resource

from cluster_portal.call_stack import call_with_room

TURNS = 100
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
