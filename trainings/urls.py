"""The addresses of the courses. Fixed words stand before the slugs, which match whatever nothing else did."""

from django.urls import path

from trainings.views.asking import views as asking
from trainings.views.certifying import views as certifying
from trainings.views.door import views as door
from trainings.views.enrolling import invited
from trainings.views.enrolling import views as enrolling
from trainings.views.firm_desk import views as firm
from trainings.views.jobs import applying, letters
from trainings.views.jobs import mine as offering
from trainings.views.jobs import public as jobs
from trainings.views.mine import views as mine
from trainings.views.public import views

app_name = "trainings"
DESK = "members/desk/<slug:tracking>/trainings/"  # the members' own patterns stand before and know none of these
urlpatterns = [
    path(DESK, firm.firm_courses, name="firm_courses"),
    path(f"{DESK}<slug:slug>/", firm.firm_course, name="firm_course"),
    path(f"{DESK}<slug:slug>/<int:number>/withdraw/", firm.firm_withdraw, name="firm_withdraw"),
    path(f"{DESK}<slug:slug>/<int:number>/accept/", firm.firm_accept, name="firm_accept"),
    path(f"{DESK}<slug:slug>/<int:number>/restore/", firm.firm_restore, name="firm_restore"),
    path(f"{DESK}<slug:slug>/invited/<uuid:pk>/take-back/", firm.firm_take_back, name="firm_take_back"),
    # The code of a certificate is the whole secret, so the addresses hold nothing else.
    path("certificates/", certifying.certificate_find, name="certificate_find"),
    path("certificates/<str:code>/", certifying.certificate_check, name="certificate_check"),
    path("certificates/<str:code>/certificate.pdf", certifying.certificate_file, name="certificate_pdf"),
    path("trainings/feedback/<str:token>/", asking.feedback, name="feedback"),
    path("trainings/door/<slug:slug>/<int:session>/", door.door_session, name="door_session"),
    path("trainings/door/<slug:slug>/<int:session>/list.pdf", door.door_list, name="door_list"),
    path("trainings/teacher/<str:token>/", door.teacher_start, name="teacher"),
    path("trainings/teacher/<str:token>/<int:session>/", door.teacher_session, name="teacher_session"),
    path("trainings/teacher/<str:token>/<int:session>/list.pdf", door.teacher_sheet, name="teacher_sheet"),
    path("trainings/mine/", mine.mine, name="mine"),
    path("trainings/mine/<str:token>/", mine.mine_open, name="mine_open"),
    path("trainings/stop/<str:token>/", mine.stop, name="stop"),
    path("trainings/invited/<str:token>/", invited.enrol_invited, name="enrol_invited"),
    path("trainings/<slug:slug>/enrol/", enrolling.enrol, name="enrol"),
    path("trainings/<slug:slug>/enrol/<uuid:pk>/", enrolling.enrol_code, name="enrol_code"),
    path("trainings/", views.course_list, name="course_list"),
    path("trainings/calendar.ics", views.all_sessions_calendar, name="calendar"),
    path("trainings/feed.atom", views.course_feed, name="feed"),
    path("trainings/<slug:slug>/", views.course_detail, name="course_detail"),
    path("trainings/<slug:slug>/course.ics", views.course_calendar, name="course_calendar"),
    path("jobs/", jobs.job_list, name="job_list"),
    path("jobs/feed.atom", jobs.job_feed, name="job_feed"),
    path("jobs/letters/start/<str:token>/", letters.jobs_start, name="jobs_start"),
    path("jobs/letters/stop/<str:token>/", letters.jobs_stop, name="jobs_stop"),
    path("jobs/mine/", offering.job_desk_list, name="job_desk_list"),
    path("jobs/mine/new/", offering.job_new, name="job_new"),
    path("jobs/mine/<int:number>/", offering.job_desk, name="job_desk"),
    path("jobs/mine/<int:number>/edit/", offering.job_edit, name="job_edit"),
    path("jobs/mine/<int:number>/prolong/", offering.job_prolong, name="job_prolong"),
    path("jobs/mine/<int:number>/close/", offering.job_close, name="job_close"),
    path("jobs/mine/<int:number>/reopen/", offering.job_reopen, name="job_reopen"),
    path("jobs/<int:number>/", jobs.job_detail, name="job_detail"),
    path("jobs/<int:number>/apply/", applying.job_apply, name="job_apply"),
    path("jobs/<int:number>/apply/<uuid:pk>/", applying.job_apply_code, name="job_apply_code"),
]
