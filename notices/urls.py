"""URLs for senders, recipients and followers."""

from django.urls import path

from notices.views import following
from notices.views.buying import views as buying
from notices.views.desk import correcting
from notices.views.desk import views as desk
from notices.views.firm import views as firm

app_name = "notices"
urlpatterns = [
    path("", desk.notice_list, name="list"),
    path("new/", desk.notice_new, name="new"),
    path("buying/new/", buying.buying_new, name="buying_new"),
    path("buying/<int:pk>/", buying.buying, name="buying"),
    path("read/<str:token>/", firm.read, name="read"),
    path("read/<str:token>/gathering.ics", firm.notice_calendar, name="calendar"),
    path("stop/<str:token>/", firm.stop, name="stop"),
    path("follow/stop/<str:token>/", following.follow_stop, name="follow_stop"),
    path("follow/mine/<str:token>/", following.follow_mine, name="follow_mine"),
    path("follow/<str:topic>/", following.follow, name="follow"),
    path("follow/<str:topic>/<str:token>/", following.follow_code, name="follow_code"),
    path("<int:pk>/", desk.notice_detail, name="notice"),
    path("<int:pk>/correct/", correcting.notice_correct, name="correct"),
    path("<int:pk>/reopen/", correcting.notice_reopen, name="reopen"),
    path("<int:pk>/door/", desk.notice_door, name="door"),
    path("<int:pk>/list.pdf", desk.notice_sheet, name="sheet"),
]
