#!/bin/sh
# Install a requirements file into .venv, checking hashes: with uv if available, otherwise with pip.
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
    echo "Install it, or uv, which downloads it." >&2
    exit 1
}

if command -v uv >/dev/null 2>&1; then
    if ! is_usable; then
        uv venv --quiet --clear --python "${python:-3.15}" .venv || { [ -n "$python" ] || no_python; exit 1; }
        : >$unfinished
    fi
    echo "Installing $requirements into .venv with uv ..."
    uv pip install --quiet --python .venv/bin/python --require-hashes -r "$requirements"
    exec rm -f $unfinished
fi
if ! is_usable || ! .venv/bin/python -m pip --version >/dev/null 2>&1; then
    [ -n "$python" ] || no_python
    if ! { "$python" -m venv --clear --without-pip .venv && : >$unfinished && "$python" -m venv .venv; } >/dev/null 2>&1; then
        echo "$python cannot create a virtual environment. Install its venv module (on Debian: apt-get install python3.15-venv)." >&2
        exit 1
    fi
fi
echo "Installing $requirements into .venv with pip ..."
.venv/bin/python -m pip install --quiet --disable-pip-version-check --no-input --require-hashes -r "$requirements"
rm -f $unfinished
