"""Sending requests at the same time."""

from concurrent.futures import ThreadPoolExecutor


def at_once(jobs):
    """The answers in the order of the jobs, all sent together."""
    with ThreadPoolExecutor(len(jobs)) as crowd:
        return list(crowd.map(lambda job: job(), jobs))


def post_at_once(posts):
    """Send all posts at the same time, each (session, path, data); gives the answers in order."""
    with ThreadPoolExecutor(len(posts)) as pool:
        return list(pool.map(lambda post: post[0].post(*post[1:]), posts))
