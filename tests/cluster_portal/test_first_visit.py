"""What is done once, before the web processes are forked."""

import gc

from cluster_portal.warmup import set_apart


def test_garbage_is_looked_for_again_however_much_was_loaded():
    """Without it a process keeps what its pages left over until that is a quarter of the whole portal."""
    loaded = [[] for _ in range(400_000)]
    usual = gc.get_threshold()
    set_apart()
    before = gc.get_stats()[2]["collections"]
    try:
        gc.set_threshold(100, 2, 2)
        left_over = [[] for _ in range(50_000)]
    finally:
        gc.set_threshold(*usual)

    assert (len(loaded), len(left_over)) == (400_000, 50_000)
    assert gc.get_stats()[2]["collections"] > before
