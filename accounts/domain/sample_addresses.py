"""The email addresses of sample accounts."""

DOMAIN = "sample.example"


def address(name: str) -> str:
    return f"{name}@{DOMAIN}"
