#!/bin/sh
# Print the path of nginx; install Debian's if it is missing and we have the rights.
set -eu
find_one() {
    for name in "${NGINX:-}" nginx /usr/sbin/nginx /usr/local/sbin/nginx; do
        if [ -n "$name" ] && command -v "$name" 2>/dev/null; then return 0; fi
    done
    return 1
}
find_one && exit 0
"$(dirname "$0")/apt_install.sh" nginx && find_one && exit 0
echo "nginx was not found. Install it, or set NGINX to its path." >&2
exit 1
