"""The home page's headline, purpose and picture are entered in the admin."""

import io

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.urls import reverse
from PIL import Image

from council.models import Cluster
from filing.uploads import store_file
from tests.council.test_secretariat import shown_in
from tests.support import build
from tests.support.images import home_picture, image
from tests.support.papers import PDF

pytestmark = pytest.mark.django_db


@pytest.fixture
def save(client, staff):
    client.force_login(staff)
    page = reverse("admin:council_cluster_change", args=[build.cluster().pk])
    return lambda **typed: client.post(page, shown_in(client, page) | typed)


@pytest.mark.parametrize("kind", ["PNG", "JPEG"])
def test_a_large_picture_is_scaled_down_and_shown_to_everybody(client, save, kind):
    save(picture_upload=image((2240, 1000), kind))
    client.logout()

    response = client.get(f"/images/{Cluster.objects.get().picture_id}/")

    assert response["Content-Type"] == f"image/{kind.lower()}"
    assert Image.open(io.BytesIO(response.getvalue())).size == (1120, 500)


def test_a_file_that_is_no_image_is_refused_and_the_typed_text_stays(save):
    response = save(picture_upload=SimpleUploadedFile("home.pdf", PDF), headline="با هم می‌سازیم")

    assert list(response.context["adminform"].form.errors) == ["picture_upload"]
    assert "با هم می‌سازیم" in response.text
    assert Cluster.objects.get().picture_id is None


def test_a_picture_stays_until_it_is_removed_and_is_then_no_longer_served(client, save):
    url = f"/images/{home_picture().pk}/"
    save(headline="با هم می‌سازیم")
    assert client.get(url).status_code == 200

    save(remove_picture="on")

    assert client.get(url).status_code == 404


def test_other_uploaded_images_are_not_public(client, save):
    home_picture()

    assert client.get(f"/images/{store_file(image((3, 3)), by=None).pk}/").status_code == 404


def test_an_own_headline_replaces_all_of_the_samples_introduction(save):
    Cluster.objects.update(headline="نمونه", headline_en="Sample", has_sample_introduction=True)

    save(headline="با هم می‌سازیم")

    cluster = Cluster.objects.get()
    assert (cluster.headline, cluster.headline_en, cluster.has_sample_introduction) == ("با هم می‌سازیم", "", False)
