"""The ``LOGGING`` setting."""

from typing import Any


def log_config(*, formatter: str, level: str) -> dict[str, Any]:
    return {
        "version": 1,
        "disable_existing_loggers": False,
        "formatters": {
            "line": {"()": "ops.logs.LineFormatter"},
            "json": {"()": "ops.logs.JsonFormatter"},
        },
        "handlers": {"console": {"class": "logging.StreamHandler", "formatter": formatter, "level": level}},
        # Django's own handlers would write what was typed.
        "loggers": {"django": {"handlers": []}, "django.server": {"handlers": ["console"], "propagate": False}},
        "root": {"handlers": ["console"], "level": level},
    }
