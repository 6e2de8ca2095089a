#!/bin/sh
# Set up the portal on this Debian machine, in the folder of this checkout. Run as root. It asks questions only the
# first time. Run it again after `git pull` or a change to .env.
set -eu
cd "$(dirname "$0")/.."
folder=$(pwd)
say() { echo "== $*"; }
stop() { echo "$*" >&2; exit 1; }

[ "$(id -u)" = 0 ] || stop "Run this as root: it sets up nginx, PostgreSQL and systemd."
for program in nginx psql openssl python3; do
    command -v "$program" >/dev/null || stop "$program is missing. Run: apt-get install -y certbot git nginx postgresql python3"
done

id portal >/dev/null 2>&1 || adduser --quiet --system --group --no-create-home --home "$folder" portal
[ -e .env ] || python3 deploy/first_settings.py
# git refuses to run as root in another user's repository, and an upgrade begins with `git pull`.
if [ -e .git ] && ! git config --global --get-all safe.directory | grep -qxF "$folder"; then
    git config --global --add safe.directory "$folder"
fi
chown -R portal: .
chmod 600 .env
as_user() { runuser -u portal -- "$@"; }

if grep -q '^DATABASE_URL=postgres://portal@/portal?' .env; then
    say "Creating the database"
    as_postgres() { (cd / && runuser -u postgres -- "$@"); }
    systemctl start postgresql || true
    [ -n "$(as_postgres psql -tAc "SELECT 1 FROM pg_roles WHERE rolname = 'portal'")" ] || as_postgres createuser portal
    as_postgres psql --quiet --command='ALTER ROLE portal CREATEDB'  # a restore loads into a database of its own
    # Name the encoding: on a machine without a locale, Debian's server defaults to SQL_ASCII.
    [ -n "$(as_postgres psql -tAc "SELECT 1 FROM pg_database WHERE datname = 'portal'")" ] ||
        as_postgres createdb --owner=portal --template=template0 --encoding=UTF8 --locale=C.UTF-8 portal
fi

say "Installing dependencies and configuring nginx and systemd"
as_user deploy/install.sh requirements.txt
if grep -q "^ *MEDIA_STORAGE_URL *= *[\"']\?s3:" .env; then
    as_user deploy/install.sh requirements-s3.txt
fi
.venv/bin/python manage.py write_server_files
systemctl daemon-reload
# Up to 0.10.0, certbot's hook also moved the link, even away from a bought certificate. certbot stores the hook here.
renewal=/etc/letsencrypt/renewal/cluster-portal.conf
if [ -e $renewal ]; then
    sed -i 's|ln -sfn "[$]RENEWED_LINEAGE" /etc/ssl/cluster-portal && ||' $renewal
fi

# If web and worker are running, this restarts them with the new units.
say "Migrating and checking the data"
as_user .venv/bin/python manage.py upgrade
static=$(sed -n 's|^ *alias \(.*\)/;$|\1|p' /etc/nginx/conf.d/cluster-portal.conf)
runuser -u www-data -- test -r "$static/proxy/503.html" ||
    stop "nginx cannot read $static. Make its parent folders readable (chmod a+rx), or move the portal to /srv."

say "Starting web and worker, and enabling them at boot"
nginx -t -q
systemctl enable --quiet --now cluster-portal-web cluster-portal-worker cluster-portal-backup.timer cluster-portal-watch.timer
systemctl enable --quiet nginx
systemctl reload-or-restart nginx
say "The portal is running at $(sed -n 's/^SITE_URL=//p' .env)"
