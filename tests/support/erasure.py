"""Erasing an account as an administrator who ticks every record that the page asks about."""

from accounts.registries.personal_data import plan_erasure, pseudonymise_user


def erase_with_all_ticks(user, by):
    pseudonymise_user(user=user, by=by, confirmed=[record.key for record in plan_erasure(user, by).doubtful])
