from django.urls import path

from filing import public_images, views

app_name = "filing"
urlpatterns = [
    path("files/<uuid:pk>/", views.file_download, name="file"),
    path("images/<uuid:pk>/", public_images.public_image, name="image"),
]
