#!/bin/sh
# Get a Let's Encrypt certificate for every name that nginx serves; certbot renews it automatically.
# Run as root, after deploy/setup.sh. The names must resolve to this machine, and port 80 must be open.
set -eu
names=$(sed -n 's/^ *server_name \([^"].*\);$/\1/p' /etc/nginx/conf.d/cluster-portal.conf | head -n 1)
set --
for name in $names; do set -- "$@" --domain "$name"; done
exec certbot certonly --webroot --webroot-path /var/www/html --cert-name cluster-portal "$@" \
    --deploy-hook 'ln -sfn "$RENEWED_LINEAGE" /etc/ssl/cluster-portal && systemctl reload nginx'
