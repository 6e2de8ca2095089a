#!/bin/sh
# Run the test suite for the Makefile. Installs the programs that it needs, and ends with each run's result and duration
# and with the tests that could not run. With REQUIRE_ALL_TESTS=1, a missing program is a failure.
# usage: deploy/run_tests.sh smoke|ordinary|record|ci|release|remaining|extended|postgresql ...
set -eu
cd "$(dirname "$0")/.."
python=.venv/bin/python
extended="(browser or long or race or simulation or nginx or system_postgresql or release)"
testmon="--testmon --testmon-forceselect"  # runs only the tests whose record is missing or out of date
excluded=
summary=
status=0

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
    # shellcheck disable=SC2086 # a list of paths, which may be empty
    "$@" "$python" -m pytest -n "${WORKERS:-2}" --durations=10 -m "$markers$excluded" $paths ||
        { result=FAILED; status=1; }
    seconds=$(($(date +%s) - started))
    report "$title: $result in $((seconds / 60)) min $((seconds % 60)) s"
}

# shellcheck disable=SC2317,SC2329 # called by run, as its wrapper
on_postgresql() { "$python" deploy/with_postgres.py "$@"; }

# once TITLE [CONDITION]: each test that "ordinary" leaves out, once; those marked engines or race on both databases
once() {
    sqlite="$extended and (browser or sqlite or engines or race)${2:+ and $2}"
    postgresql="($extended or postgresql or engines) and not browser${2:+ and $2}"
    run "$1 on SQLite" "$sqlite" env -u DATABASE_URL
    run "$1 on PostgreSQL" "$postgresql" on_postgresql
}

case " $* " in *" extended "* | *" remaining "* | *" ci "* | *" release "*)
    if CHROMIUM=$(deploy/chromium.sh); then export CHROMIUM; else exclude browser "no Chromium could be installed"; fi
esac
if [ "$*" != ordinary ] && [ "$*" != smoke ] && [ "$*" != record ]; then
    deploy/nginx.sh >/dev/null || exclude nginx "nginx is not installed"
    deploy/postgres.sh >/dev/null || exclude system_postgresql "only the embedded PostgreSQL is available"
fi

for name in "$@"; do
    paths=${PYTEST_PATHS:-}
    case $name in
        smoke) paths=tests/journeys; run "Short journeys on SQLite" "not $extended" env -u DATABASE_URL ;;
        ordinary) run "Ordinary tests on SQLite" "not $extended" env -u DATABASE_URL ;;
        record) run "Ordinary tests, recorded" "not $extended" env -u DATABASE_URL PYTEST_ADDOPTS="$testmon" ;;
        extended) run "Extended tests on SQLite" "$extended" env -u DATABASE_URL ;;
        postgresql) run "All tests on PostgreSQL" "not browser" on_postgresql ;;
        ci) once "CI's other tests" "not release" ;;
        release) once "Release tests" release ;;
        remaining) once "Remaining tests" ;;
        *) echo "Unknown test run: $name" >&2; exit 2 ;;
    esac
done
printf %s "$summary"
exit $status
