"""What other apps do when an administrator closes an account. They add their handlers in ``AppConfig.ready()``."""

from collections.abc import Callable

from accounts.models import User

handlers: dict[str, Callable[[User], None]] = {}
