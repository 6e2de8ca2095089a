"""URLs of plan pages that are neither public nor in the admin."""

from django.urls import path

from actionplans.views.leading import views

app_name = "actionplans"
urlpatterns = [
    path("own/", views.own_plans, name="own"),
]
