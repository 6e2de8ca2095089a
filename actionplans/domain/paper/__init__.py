"""The rules for correcting plans that were approved on paper."""
