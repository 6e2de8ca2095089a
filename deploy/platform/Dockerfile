# The whole portal in one container, for a hosting platform. Copy it and main.py beside manage.py.
FROM python:3.15-slim

WORKDIR /app
COPY requirements.txt ./
RUN pip install --no-cache-dir --require-hashes --requirement requirements.txt
COPY . .
# No VOLUME: Docker would mount a nameless one, and the portal could not tell that its disk is missing.
RUN chmod -R a+rX,go-w . \
    && python3 -m compileall -q -x '/(tests|benchmarks)/' . \
    && groupadd --gid 1000 portal \
    && useradd --uid 1000 --gid 1000 --no-create-home portal \
    && install --directory --owner=portal --group=portal /data

# No USER: a platform may mount /data for root only. main.py gives it to user 1000, and then becomes that user.
ENV PYTHONUNBUFFERED=1
EXPOSE 8000
CMD ["python3", "main.py"]
