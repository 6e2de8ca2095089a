#!/bin/sh
# Print the path of nginx; install Debian's when there is none and we may.
set -eu
find_one() {
    for name in "${NGINX:-}" nginx /usr/sbin/nginx /usr/local/sbin/nginx; do
        if [ -n "$name" ] && command -v "$name" 2>/dev/null; then return 0; fi
    done
    return 1
}
find_one && exit 0
"$(dirname "$0")/apt_install.sh" nginx && find_one && exit 0
echo "The check needs nginx: install it, or put the path of one into NGINX." >&2
exit 1
