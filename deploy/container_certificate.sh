#!/bin/sh
# Copy fullchain.pem and privkey.pem into the nginx container and reload it. As certbot's deploy hook it needs no argument.
set -eu
folder=${1:-${RENEWED_LINEAGE:?Name the folder that holds fullchain.pem and privkey.pem.}}
compose="$(dirname "$0")/compose.yaml"
for name in fullchain.pem privkey.pem; do
    [ -s "$folder/$name" ] || { echo "$folder/$name is missing or empty." >&2; exit 1; }
done
for name in fullchain.pem privkey.pem; do
    docker compose --file "$compose" exec -T nginx sh -c "cat > /etc/ssl/cluster-portal/$name" < "$folder/$name"
done
docker compose --file "$compose" exec -T nginx nginx -s reload
