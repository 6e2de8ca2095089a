"""A wrong address is answered as a wrong address, whatever its query says."""

import pytest


@pytest.mark.django_db
@pytest.mark.parametrize(
    "path", ["/api/v1/plans/", "/api/v1/plan", "/api/v2/plans", "/api/plans", "/api/v1/plans/1403"]
)
def test_a_mistyped_address_does_not_blame_the_parameter(client, path):
    answer = client.get(path, {"year": "1405"})

    assert (answer.status_code, answer.json()["code"], answer.json()["details"]) == (404, "not_found", [])
