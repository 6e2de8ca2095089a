# One image for the pages, the worker, the backups and nginx; deploy/compose.yaml says which container does what.
FROM python:3.15-slim-bookworm

RUN apt-get update \
    && apt-get install --yes --no-install-recommends ca-certificates nginx openssl postgresql-client \
    && rm -rf /var/lib/apt/lists/* /etc/nginx/sites-enabled/default \
    && useradd --system --home-dir /srv/portal --shell /usr/sbin/nologin portal

WORKDIR /srv/portal
COPY requirements.txt requirements-s3.txt ./
COPY deploy/install.sh deploy/
RUN deploy/install.sh requirements.txt && deploy/install.sh requirements-s3.txt
COPY . .
RUN install --directory --owner=portal --group=portal media backups staticfiles

USER portal
ENV PYTHONUNBUFFERED=1 BIND=0.0.0.0:8000
EXPOSE 8000
CMD [".venv/bin/gunicorn", "-c", "gunicorn.conf.py"]
