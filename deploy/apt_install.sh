#!/bin/sh
# Install Debian packages, as root or through sudo. Fails where neither is possible. Prints to stderr only.
# usage: deploy/apt_install.sh PACKAGE...
set -eu
exec >&2
command -v apt-get >/dev/null || exit 1
sudo=
if [ "$(id -u)" != 0 ]; then
    command -v sudo >/dev/null || exit 1
    # Ask for a password only where somebody can type it.
    if [ -t 0 ]; then sudo=sudo; else sudo="sudo -n"; fi
fi
echo "Installing $* with ${sudo:+sudo }apt-get ..."
$sudo apt-get update -qq
$sudo env DEBIAN_FRONTEND=noninteractive apt-get install -y -qq "$@"
