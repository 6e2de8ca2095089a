"""The member's page in the admin: details, consent, surveys, history, merging."""
