"""``python -m benchmarks``: what rendering the main pages and saving the meeting editor cost on the sample."""

import os

os.environ["DJANGO_SETTINGS_MODULE"] = "benchmarks.settings"

import django

django.setup()

from benchmarks.editor import measure_editor
from benchmarks.pages import measure_pages
from benchmarks.served import load_sample

load_sample()
measure_pages()
measure_editor()
