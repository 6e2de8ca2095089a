#!/bin/sh
# Install a requirements file into .venv, checking hashes: with uv if available, otherwise with pip.
# uv ignores pip's settings, so pip also installs if those name a mirror or a folder of wheels.
# usage: deploy/install.sh requirements.txt
set -eu
cd "$(dirname "$0")/.."
requirements=$1
new_enough='import sys; sys.exit(sys.version_info < (3, 15))'
# The pinned dependencies have wheels for this version only. A free-threaded build needs other wheels.
supported='import sys, sysconfig
sys.exit(sys.version_info[:2] != (3, 15) or sys.implementation.name != "cpython"
    or bool(sysconfig.get_config_var("Py_GIL_DISABLED")))'
unfinished=.venv/.unfinished
manual=docs/operations/installation.md

case $(uname -sm 2>/dev/null) in
    MINGW* | MSYS* | CYGWIN*)
        echo "On Windows, install the package as README.md describes. For make and development, use WSL." >&2
        exit 1 ;;
    "Darwin x86_64")
        echo "On an Intel Mac, cryptography is compiled: this needs Xcode's command line tools, Rust and OpenSSL." >&2
        echo "If the install fails, run: xcode-select --install; brew install rust openssl@3" >&2 ;;
esac

# An interrupted first install can leave half a package that counts as installed, so it starts again.
# An environment that was once complete is never removed for that: a portal may be running from it.
is_usable() { [ ! -e $unfinished ] && .venv/bin/python -c "$new_enough" >/dev/null 2>&1; }

# Prefer the system's Python: servers run on it, and other users cannot run one that lies in a home folder.
own=
for folder in /usr/bin /usr/local/bin; do
    case ":$PATH:" in *:$folder:*) own="$own $folder/python3.15" ;; esac
done
# Prefer one that can create a virtual environment; one left behind by a system upgrade often cannot.
python=
for wanted in "import ensurepip; $supported" "$supported"; do
    for name in $own python3.15 python3 python; do
        if [ -z "$python" ] && command -v "$name" >/dev/null 2>&1 && "$name" -c "$wanted" >/dev/null 2>&1; then
            python=$name
        fi
    done
done

no_python() {
    found=$(python3 --version 2>/dev/null || echo "no python3")
    echo "The portal needs the standard build of Python 3.15, but this machine has $found." >&2
    echo "Let uv download it, or bring it as one file: see \"Installing Python\" in $manual." >&2
    exit 1
}

no_venv() {
    echo "$1 cannot create a virtual environment with pip." >&2
    echo "Add its venv module if your system offers one, or see \"Installing Python\" in $manual." >&2
    exit 1
}

no_packages() {
    echo "The installation failed. If packages cannot be fetched, see \"Installing without PyPI\" in $manual." >&2
    exit 1
}

has_pip() { .venv/bin/python -m pip --version >/dev/null 2>&1; }

# An environment of uv has no pip to ask.
has_pip_source() {
    [ -z "${PIP_INDEX_URL:-}${PIP_NO_INDEX:-}" ] || return 0
    [ "${PIP_CONFIG_FILE:-}" != /dev/null ] || return 1
    grep -qsE '^(index[-_]url|no[-_]index) *[=:]' "${PIP_CONFIG_FILE:-/dev/null}" /etc/pip.conf /etc/xdg/pip/pip.conf \
        "${XDG_CONFIG_HOME:-${HOME:-}/.config}/pip/pip.conf" "${HOME:-}/.pip/pip.conf" 2>/dev/null
}

if command -v uv >/dev/null 2>&1; then
    if ! is_usable; then
        uv venv --quiet --clear --python "${python:-3.15}" .venv || { [ -n "$python" ] || no_python; exit 1; }
        : >$unfinished
    fi
    if ! has_pip_source; then
        echo "Installing $requirements into .venv with uv ..."
        uv pip install --quiet --python .venv/bin/python --require-hashes -r "$requirements" || no_packages
        exec rm -f $unfinished
    fi
    has_pip || .venv/bin/python -m ensurepip >/dev/null 2>&1 || no_venv "${python:-Python}"
elif ! is_usable || ! has_pip; then
    [ -n "$python" ] || no_python
    if ! { "$python" -m venv --clear --without-pip .venv && : >$unfinished && "$python" -m venv .venv; } >/dev/null 2>&1; then
        no_venv "$python"
    fi
fi
echo "Installing $requirements into .venv with pip ..."
.venv/bin/python -m pip install --quiet --disable-pip-version-check --no-input --require-hashes -r "$requirements" || no_packages
rm -f $unfinished
