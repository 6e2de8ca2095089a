#!/bin/sh
# Print the path of a Chromium for the browser tests: the machine's, else Debian's, else the one that Playwright
# downloads for this user. The headless shell comes first, because it needs a third less processor time.
set -eu
find_one() {
    for name in "${CHROMIUM:-}" chromium-headless-shell chromium chromium-browser google-chrome google-chrome-stable; do
        if [ -n "$name" ] && command -v "$name" 2>/dev/null; then return 0; fi
    done
    return 1
}
find_one && exit 0
here=$(dirname "$0")
{ "$here/apt_install.sh" chromium-headless-shell || "$here/apt_install.sh" chromium; } && find_one && exit 0

python=$here/../.venv/bin/python
echo "Using Playwright's own Chromium ..." >&2
if "$python" -m playwright install --no-shell chromium >&2; then
    path=$("$python" -c 'from playwright.sync_api import sync_playwright
with sync_playwright() as playwright: print(playwright.chromium.executable_path)')
    # The download does not include the system libraries that the browser needs.
    "$path" --version >&2 && echo "$path" && exit 0
fi
echo "The browser tests need Chromium: install Chromium or Chrome, or set CHROMIUM to its path." >&2
exit 1
