"""How ideas are merged when two records of a firm become one."""

from members.merging.rules import Move, register


def register_rules() -> None:
    register("ideas.Idea.firm", Move())
    register("ideas.IdeaDraft.firm", Move(is_confidential=True))
