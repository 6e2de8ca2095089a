"""The one Edit of a plan: a draft is saved; changes to an approved plan are reviewed and sorted first."""
