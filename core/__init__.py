"""Infrastructure that every app shares: admin base classes, database helpers, forms, caching and paths."""

import sys

# Every entry point imports this package before anything that needs fcntl or fork.
if sys.platform == "win32":
    sys.exit("The portal does not run on Windows itself: install WSL (wsl --install) and run it there.")
