"""The addresses of the ideas."""

from django.urls import path

from ideas.views.public import views
from ideas.views.scoring import views as scoring
from ideas.views.submitting import tracking
from ideas.views.submitting import views as submitting

app_name = "ideas"
urlpatterns = [
    path("submit/", submitting.submit_start, name="submit_start"),
    path("submit/<str:token>/", submitting.submit_draft, name="submit_draft"),
    path("submit/<str:token>/send/", submitting.submit_send, name="submit_send"),
    path("track/", tracking.track_form, name="track_form"),
    path("track/<str:code>/", tracking.track, name="track"),
    path("track/<str:code>/answer/", tracking.track_answer, name="track_answer"),
    path("scoring/", scoring.scoring_list, name="scoring_list"),
    path("scoring/<int:pk>/", scoring.scoring_idea, name="scoring_idea"),
    path("", views.idea_list, name="idea_list"),
    path("calls/", views.call_list, name="call_list"),
    path("calls/<slug:slug>/", views.call_detail, name="call_detail"),
    path("<int:pk>/", views.idea_detail, name="idea_detail"),
]
