"""The year's action-plan document: what is to be done, by whom, when and with whose money."""
