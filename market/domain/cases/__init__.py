"""Procurement cases, and the statistics published from them. The rules are in ``docs/guide/privacy.md``.

``sums`` computes one period from its own cases, and ``suppression`` chooses the cells to hide. ``periods`` adds the
periods up without reading a case, so the figures for all years reveal nothing new. Public amounts come from the
newest ``CaseFigures`` row and nothing else. ``counts`` says how many purchases went each way, without amounts.
"""
