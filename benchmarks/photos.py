"""A photo of a hundred megapixels: how long it takes to be kept, and how much memory beside one of forty.

Run as ``python -m benchmarks.photos``. Aims: no more memory than the largest photo that is kept as it is, and at
most 3 s of processor time. Each photo is made by one process and kept by another, so that its making does not count.
"""

import io
import os
import resource
import subprocess
import sys
import time

os.environ["DJANGO_SETTINGS_MODULE"] = "benchmarks.settings"

import django

django.setup()

from PIL import Image

from benchmarks.aims import report_aim
from filing.pictures import JPEG, reencoded

SECONDS = 3
PHOTOS = {  # width, height, how it is saved
    "40 megapixels": (7296, 5472, {}),
    "40 megapixels, progressive": (7296, 5472, {"progressive": True, "subsampling": 0}),
    "100 megapixels": (11648, 8736, {}),
    "100 megapixels, progressive": (11648, 8736, {"progressive": True}),
    "200 megapixels": (16320, 12240, {}),
}


def main():
    costs = {name: measured(name) for name in PHOTOS}
    largest = max(memory for name, (_seconds, memory) in costs.items() if name.startswith("40"))
    for name, (seconds, memory) in costs.items():
        report_aim(f"{name}, processor time", seconds, SECONDS, " s")
        report_aim(f"{name}, memory", memory, largest, " MB")


def measured(name):
    """Seconds of the processor and megabytes."""
    content = run("make", name).stdout
    seconds, memory = run("keep", name, input=content).stdout.split()
    return float(seconds), float(memory)


def run(*words, **more):
    return subprocess.run([sys.executable, "-m", "benchmarks.photos", *words], check=True, capture_output=True, **more)


def make(name):
    """Grain all over, as a sensor leaves it."""
    width, height, options = PHOTOS[name]
    Image.MAX_IMAGE_PIXELS = None
    grain = Image.effect_noise((512, 512), 40).convert("RGB")
    image = Image.new("RGB", (width, height))
    for left in range(0, width, 512):
        for top in range(0, height, 512):
            image.paste(grain, (left, top))
    marks = Image.Exif()
    marks[0x0112] = 6  # held upright
    image.save(sys.stdout.buffer, "JPEG", quality=60, exif=marks, **options)


def keep():
    content = sys.stdin.buffer.read()
    reencoded(small(), JPEG)  # what is loaded once does not count
    base = peak()
    start = time.process_time()
    reencoded(content, JPEG)
    print(time.process_time() - start, peak() - base)


def small():
    out = io.BytesIO()
    Image.new("RGB", (8, 8)).save(out, "JPEG")
    return out.getvalue()


def peak():
    """Megabytes: the highest so far of this process."""
    return resource.getrusage(resource.RUSAGE_SELF).ru_maxrss / 1024


if __name__ == "__main__":
    if len(sys.argv) == 1:
        main()
    elif sys.argv[1] == "make":
        make(sys.argv[2])
    else:
        keep()
