"""Released names for ``filing.idempotency.claim()``, which new code calls directly."""

from filing.idempotency import Claim, claim, content_digest


def claim_page(*, action, by, key, data, files):
    """(the claimed row, whether it is new, whether the content is that of the first time)."""
    claimed = claim(action, *key, user=by, content=content_digest(data, files))
    return claimed.row, claimed.is_first, claimed.is_same


def claim_of(row):
    return Claim(row, is_first=False, content=row.result.partition("/")[0])


def set_result(row, result):
    claim_of(row).save_result(result)


def result_of(row):
    return claim_of(row).result
