#!/bin/sh
# Check the format and lint rules of the CSS and JavaScript files that unformatted_files.txt does not list.
# usage: deploy/lint_static.sh [--write]
set -eu
cd "$(dirname "$0")/.."
files=$(find static -path static/vendor -prune -o \( -name '*.css' -o -name '*.js' \) -print |
    grep -vxFf deploy/unformatted_files.txt || true)
if ! command -v npx >/dev/null && ! deploy/apt_install.sh npm; then
    echo "== NOT RUN: the check of CSS and JavaScript, because Node is not installed"
    [ -z "${REQUIRE_ALL_TESTS:-}" ]
    exit
fi
# shellcheck disable=SC2086 # a list of paths without spaces
exec npx --yes @biomejs/biome@2.6.13 check --error-on-warnings "$@" biome.json $files
