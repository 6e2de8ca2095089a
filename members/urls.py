"""The firms' addresses. The slugs `register`, `desk`, `networks`, `confirm` and `firms.csv` are reserved.

A tracking code names the firm of a desk. A firm's slug comes last: it matches what nothing else did.
"""

from django.urls import path

from members.views.desk import colleagues, joining, logo, people, returns, tabs, verdict
from members.views.desk import views as desk
from members.views.directory import confirming, views, writing
from members.views.directory.redirects import following_merges
from members.views.help import representative_help
from members.views.registration import tracking
from members.views.registration import views as registration

app_name = "members"
DESK = "desk/<slug:tracking>/"
urlpatterns = [
    path("register/", registration.register_start, name="register_start"),
    path("register/track/", tracking.register_track_form, name="register_track_form"),
    path("register/track/<str:code>/", tracking.register_track, name="register_track"),
    path("register/track/<str:code>/continue/", tracking.register_reopen, name="register_reopen"),
    path("register/<str:token>/", registration.register_open, name="register_open"),
    path("register/<str:token>/contact/", registration.register_contact, name="register_contact"),
    path("register/<str:token>/<str:step>/", registration.register_step, name="register_step"),
    path("desk/", desk.desk_choose, name="desk"),
    path("desk/join/<str:token>/", joining.desk_join, name="desk_join"),
    path("desk/opinion/<str:token>/", verdict.give_verdict, name="verdict"),
    path(DESK, desk.desk_firm, name="desk_firm"),
    path(f"{DESK}activity/", tabs.activity, name="account_activity"),
    path(f"{DESK}settings/", tabs.profile, name="account_profile"),
    path(f"{DESK}list/", desk.desk_list, name="desk_list"),
    path(f"{DESK}answer/", desk.desk_answer, name="desk_answer"),
    path(f"{DESK}apply-again/", desk.desk_apply_again, name="desk_apply_again"),
    path(f"{DESK}profile/", desk.desk_profile, name="desk_profile"),
    path(f"{DESK}logo/", logo.desk_logo, name="desk_logo"),
    path(f"{DESK}change/", desk.desk_change, name="desk_change"),
    path(f"{DESK}change/<int:pk>/withdraw/", desk.desk_change_withdraw, name="desk_change_withdraw"),
    path(f"{DESK}people/", people.desk_people, name="desk_people"),
    path(f"{DESK}people/leave/", people.desk_people_leave, name="desk_people_leave"),
    path(f"{DESK}people/<int:pk>/withdraw/", people.desk_invitation_withdraw, name="desk_invitation_withdraw"),
    path(f"{DESK}people/<int:pk>/remove/", colleagues.desk_people_remove, name="desk_people_remove"),
    path(f"{DESK}notifications/", colleagues.desk_notifications, name="desk_notifications"),
    path(f"{DESK}documents/", people.desk_documents, name="desk_documents"),
    path(f"{DESK}documents/<int:pk>/take-back/", people.desk_document_take_back, name="desk_document_take_back"),
    path(f"{DESK}enquiries/", writing.desk_enquiries, name="desk_enquiries"),
    path(f"{DESK}leave/", desk.desk_leave, name="desk_leave"),
    path(f"{DESK}export.zip", people.desk_export, name="desk_export"),
    path(f"{DESK}returns/<int:year>/", returns.firm_return, name="firm_return"),
    path("", views.firm_list, name="firm_list"),
    path("firms.csv", views.firms_csv, name="firms_csv"),
    path("networks/", views.network_list, name="network_list"),
    path("networks/<slug:key>/", views.network_detail, name="network_detail"),
    path("help/representatives/", representative_help, name="help"),  # "help/" alone may be a firm's page
    path("confirm/<str:token>/", confirming.confirm, name="confirm"),
    path("<slug:slug>/write/", following_merges(writing.firm_write, "members:firm_write"), name="firm_write"),
    path("<slug:slug>/", following_merges(views.firm_detail, "members:firm_detail"), name="firm_detail"),
]
