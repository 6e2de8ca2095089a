"""Texts in summaries end with a sentence, or else with a word."""

import pytest

from editions.documents.outputs.report.shortening import cut_at_sentence, cut_at_word


@pytest.mark.parametrize(
    ("text", "shown"),
    [
        ("It fits. All of it.", "It fits. All of it."),
        ("It ends on 2 May. It starts on 22 October.", "It ends on 2 May. …"),
        ("It starts on 21 January instead of 22 October.", "It starts on 21 January…"),
        ("طرح تصویب شد. بودجه آن از محل اعتبارات استان است.", "طرح تصویب شد. …"),
        ("It is named “Fair.” The budget rises to 2.5 billion.", "It is named “Fair.” …"),
        ("See minutes no. 7 of the board of directors.", "See minutes no. 7 of the board…"),
        ("1. Build a website for the cluster's firms.", "1. Build a website for the…"),
        ("Plan 8 is amended:\nits budget rises by a half.", "Plan 8 is amended: its budget…"),
    ],
)
def test_decision_is_cut_between_sentences(text, shown):
    assert cut_at_sentence(text, 31) == shown


def test_one_long_word_is_split():
    assert cut_at_word("a" * 50, 10) == "a" * 9 + "…"
