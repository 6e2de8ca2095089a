#!/bin/sh
# Install the old browsers that the tests use: Chrome 90, which comes with Qt 6.2, and Firefox 115.
# Firefox 115 comes from conda-forge and needs micromamba; without it the tests use Debian's Firefox ESR.
set -eu
cd "$(dirname "$0")/.."
command -v firefox-esr >/dev/null || deploy/apt_install.sh firefox-esr || echo "Could not install Firefox ESR." >&2
if command -v micromamba >/dev/null && [ ! -x .run/firefox115/bin/firefox ]; then
    deploy/apt_install.sh libdbus-glib-1-2 || echo "Could not install a library that Firefox 115 needs." >&2
    micromamba create --quiet --yes --prefix "$PWD/.run/firefox115" --channel conda-forge firefox=115.14.0esr \
        || echo "Could not install Firefox 115." >&2
fi
deploy/apt_install.sh libegl1 libgl1 libnss3 libasound2 libxkbcommon0 libdbus-1-3 libxcomposite1 libxdamage1 \
    libxrandr2 libxtst6 libxkbfile1 libfontconfig1 || echo "Could not install the libraries that Chrome 90 needs." >&2
if ! .run/chrome90/bin/python -c "import PyQt6.QtWebEngineWidgets" 2>/dev/null; then
    rm -rf .run/chrome90
    python3 -m venv .run/chrome90
    .run/chrome90/bin/python -m pip install --quiet PyQt6==6.2.3 PyQt6-Qt6==6.2.4 PyQt6-WebEngine==6.2.1 \
        PyQt6-WebEngine-Qt6==6.2.4
fi
