#!/bin/sh
# Run the test suite for the Makefile. Installs the programs that it needs, and ends with each run's result and duration
# and with the tests that could not run. With REQUIRE_ALL_TESTS=1, a missing program is a failure.
# usage: deploy/run_tests.sh ordinary|extended|postgresql|remaining ...
set -eu
cd "$(dirname "$0")/.."
python=.venv/bin/python
extended="(browser or long or race or simulation or nginx or system_postgresql)"
excluded= summary= status=0

report() { summary="$summary== $1
"; }

# exclude MARKER REASON
exclude() {
    excluded="$excluded and not $1"
    report "NOT RUN: the tests marked '$1', because $2"
    [ -z "${REQUIRE_ALL_TESTS:-}" ] || status=1
}

# run TITLE MARKERS WRAPPER...
run() {
    title=$1 markers=$2 started=$(date +%s) result=passed
    shift 2
    echo "== $title"
    "$@" "$python" -m pytest -n "${WORKERS:-2}" --durations=10 -m "$markers$excluded" ${PYTEST_PATHS:-} ||
        { result=FAILED; status=1; }
    seconds=$(($(date +%s) - started))
    report "$title: $result in $((seconds / 60)) min $((seconds % 60)) s"
}

on_postgresql() { "$python" deploy/with_postgres.py "$@"; }

case " $* " in *" extended "* | *" remaining "*)
    if CHROMIUM=$(deploy/chromium.sh); then export CHROMIUM; else exclude browser "no Chromium could be installed"; fi
esac
if [ "$*" != ordinary ]; then
    deploy/nginx.sh >/dev/null || exclude nginx "nginx is not installed"
    deploy/postgres.sh >/dev/null || exclude system_postgresql "only the embedded PostgreSQL is available"
fi

for name in "$@"; do
    case $name in
        ordinary) run "Ordinary tests on SQLite" "not $extended" env -u DATABASE_URL ;;
        extended) run "Extended tests on SQLite" "$extended" env -u DATABASE_URL ;;
        postgresql) run "All tests on PostgreSQL" "not browser" on_postgresql ;;
        remaining)  # each test that "ordinary" leaves out, once; those marked engines or race on both databases
            run "Remaining tests on SQLite" "$extended and (browser or sqlite or engines or race)" env -u DATABASE_URL
            run "Remaining tests on PostgreSQL" "($extended or postgresql or engines) and not browser" on_postgresql ;;
        *) echo "Unknown test run: $name" >&2; exit 2 ;;
    esac
done
printf %s "$summary"
exit $status
