"""Images for public pages."""

import io

from django.core.files.uploadedfile import SimpleUploadedFile
from PIL import Image

from council.models import Cluster
from filing.public_images import store_image


def image(size=(8, 4), kind="PNG"):
    out = io.BytesIO()
    Image.new("RGB", size, "teal").save(out, kind)
    return SimpleUploadedFile(f"home.{kind.lower()}", out.getvalue())


def home_picture():
    """Gives the cluster a picture."""
    stored = store_image(image(), by=None, longest_side=Cluster.PICTURE_PIXELS)
    Cluster.objects.update(picture=stored)
    return stored
