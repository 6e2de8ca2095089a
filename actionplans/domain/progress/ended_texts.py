"""What a report stores to end an earlier obstacle or corrective action. An empty text says nothing about it."""

ENDED = "ندارد"
ENDED_EN = "None"
