"""Labels, help texts and choices in plain English. No table changes."""

from django.db import migrations

from core.db.labels import AlterLabels


class Migration(migrations.Migration):
    dependencies = [
        ("trainings", "0018_moved_invitations_and_paused_jobs"),
    ]

    operations = [
        AlterLabels(
            fields={
                "application.contact": {"verbose_name": "email or mobile number"},
                "application.is_taken_on": {"verbose_name": "hired"},
                "certificate.payload": {"verbose_name": "printed details"},
                "certificate.revoked_because": {"verbose_name": "reason for revoking"},
                "certificatejob.state": {
                    "choices": [
                        ("waiting", "queued"),
                        ("running", "being issued"),
                        ("done", "issued"),
                        ("failed", "stopped"),
                    ],
                    "verbose_name": "status",
                },
                "certificatejob.total": {"verbose_name": "total"},
                "course.attendance_share": {"verbose_name": "minimum attendance (percentage of sessions)"},
                "course.cancelled_because": {"verbose_name": "reason for cancelling"},
                "course.capabilities": {
                    "help_text": "Used to match job alerts to people who complete the course. If left blank, all jobs match.",
                    "verbose_name": "capabilities gained",
                },
                "course.closes_on": {"verbose_name": "enrolment closes on"},
                "course.eligibility": {
                    "choices": [("anyone", "anyone"), ("members", "staff of member firms")],
                    "verbose_name": "who can enrol",
                },
                "course.fee": {"verbose_name": "fee in rials (0 if free)"},
                "course.firm_quota": {"verbose_name": "maximum places per firm"},
                "course.kind": {
                    "choices": [
                        ("skill", "skills-based"),
                        ("ict", "information and communication technology"),
                        ("other", "other"),
                    ],
                    "verbose_name": "type",
                },
                "course.offer_hours": {"verbose_name": "hours to accept an offered place"},
                "course.online_link": {"verbose_name": "online class link (enrolled learners only)"},
                "course.opens_on": {"verbose_name": "enrolment opens on"},
                "course.payment": {
                    "help_text": "Included in the message to enrolled learners: an account number, a payment page, or where and by when to pay.",
                    "verbose_name": "payment instructions",
                },
                "course.place": {"verbose_name": "location"},
                "course.place_en": {"verbose_name": "location in English"},
                "course.plan": {"verbose_name": "related action plan"},
                "course.sections": {"verbose_name": "sectors"},
                "course.state": {
                    "choices": [
                        ("draft", "draft"),
                        ("open", "announced"),
                        ("running", "in progress"),
                        ("closed", "ended"),
                        ("cancelled", "cancelled"),
                    ],
                    "verbose_name": "status",
                },
                "course.summary": {"verbose_name": "what you will learn"},
                "course.summary_en": {"verbose_name": "what you will learn, in English"},
                "course.syllabus": {"verbose_name": "syllabus (one topic per line)"},
                "coursefeedback.content": {"verbose_name": "Content"},
                "coursefeedback.kind": {"verbose_name": "type"},
                "coursefeedback.organisation": {"verbose_name": "Venue, timing and organisation"},
                "coursefeedback.overall": {"verbose_name": "The course overall"},
                "coursefeedback.teaching": {"verbose_name": "Teaching"},
                "coursefeedback.use": {"verbose_name": "What you learnt was"},
                "coursefeedback.usefulness": {"verbose_name": "Usefulness for my work"},
                "coursesession.day": {"verbose_name": "date"},
                "coursesession.place": {"verbose_name": "venue, if different"},
                "coursesession.teacher": {"verbose_name": "teacher, if different"},
                "enrolment.door": {
                    "choices": [
                        ("public", "public form"),
                        ("firm", "My firm"),
                        ("staff", "admin"),
                        ("import", "import"),
                    ],
                    "verbose_name": "enrolled via",
                },
                "enrolment.state": {
                    "choices": [
                        ("confirmed", "enrolled"),
                        ("waiting", "on the waiting list"),
                        ("offered", "place offered"),
                        ("withdrawn", "withdrawn"),
                        ("lapsed", "offer expired"),
                        ("no_place", "no place became available"),
                        ("completed", "completed"),
                        ("failed", "not completed"),
                        ("no_show", "did not attend"),
                    ],
                    "verbose_name": "status",
                },
                "enrolmentrequest.contact": {"verbose_name": "email or mobile number"},
                "historicalcourse.attendance_share": {"verbose_name": "minimum attendance (percentage of sessions)"},
                "historicalcourse.cancelled_because": {"verbose_name": "reason for cancelling"},
                "historicalcourse.closes_on": {"verbose_name": "enrolment closes on"},
                "historicalcourse.eligibility": {
                    "choices": [("anyone", "anyone"), ("members", "staff of member firms")],
                    "verbose_name": "who can enrol",
                },
                "historicalcourse.fee": {"verbose_name": "fee in rials (0 if free)"},
                "historicalcourse.firm_quota": {"verbose_name": "maximum places per firm"},
                "historicalcourse.kind": {
                    "choices": [
                        ("skill", "skills-based"),
                        ("ict", "information and communication technology"),
                        ("other", "other"),
                    ],
                    "verbose_name": "type",
                },
                "historicalcourse.offer_hours": {"verbose_name": "hours to accept an offered place"},
                "historicalcourse.online_link": {"verbose_name": "online class link (enrolled learners only)"},
                "historicalcourse.opens_on": {"verbose_name": "enrolment opens on"},
                "historicalcourse.payment": {
                    "help_text": "Included in the message to enrolled learners: an account number, a payment page, or where and by when to pay.",
                    "verbose_name": "payment instructions",
                },
                "historicalcourse.place": {"verbose_name": "location"},
                "historicalcourse.place_en": {"verbose_name": "location in English"},
                "historicalcourse.plan": {"verbose_name": "related action plan"},
                "historicalcourse.state": {
                    "choices": [
                        ("draft", "draft"),
                        ("open", "announced"),
                        ("running", "in progress"),
                        ("closed", "ended"),
                        ("cancelled", "cancelled"),
                    ],
                    "verbose_name": "status",
                },
                "historicalcourse.summary": {"verbose_name": "what you will learn"},
                "historicalcourse.summary_en": {"verbose_name": "what you will learn, in English"},
                "historicalcourse.syllabus": {"verbose_name": "syllabus (one topic per line)"},
                "learner.email": {"verbose_name": "email address"},
                "learner.language": {"verbose_name": "message language"},
                "learner.wants_jobs": {"verbose_name": "wants job alerts"},
                "sessionattendance.is_present": {"verbose_name": "attended"},
                "vacancy.capability": {"verbose_name": "required capability"},
                "vacancy.from_course": {"verbose_name": "of whom took a cluster course"},
                "vacancy.kind": {"verbose_name": "type"},
                "vacancy.last_day": {"verbose_name": "application deadline"},
                "vacancy.places": {"verbose_name": "number of positions"},
                "vacancy.state": {"verbose_name": "status"},
                "vacancy.taken_on": {"verbose_name": "people hired"},
                "vacancy.text": {"verbose_name": "short description"},
                "vacancy.text_en": {"verbose_name": "short description in English"},
            },
            options={
                "course": {
                    "permissions": [
                        ("announce_course", "Can announce, start, end and cancel courses"),
                        ("export_course", "Can export learner lists"),
                    ]
                },
                "courseterms": {
                    "verbose_name": "course details sent to learners",
                    "verbose_name_plural": "details of courses sent to learners",
                },
                "enrolment": {"permissions": [("enrol_learner", "Can enrol and withdraw people")]},
                "enrolmentrequest": {"verbose_name": "enrolment request", "verbose_name_plural": "enrolment requests"},
                "publishedhires": {
                    "verbose_name": "published hiring figures",
                    "verbose_name_plural": "published hiring figures",
                },
                "sessionattendance": {
                    "permissions": [("record_attendance", "Can record session attendance")],
                    "verbose_name": "attendance record",
                    "verbose_name_plural": "attendance records",
                },
            },
            constraints={
                "course.course_window_in_order": "Enrolment must close on or after the date it opens.",
                "coursefeedback.coursefeedback_once_a_kind": "We have already received your response. Thank you.",
                "coursesession.coursesession_ends_after_start": "A session must end after it starts.",
                "coursesession.coursesession_once_at_a_time": "The course already has a session at this time.",
                "enrolment.enrolment_once_at_a_time": "This person is already on the course.",
                "learner.learner_can_be_reached": "Enter an email address, a mobile number or the firm sending this person.",
                "learner.learner_once_a_firm_by_name": "The firm has already sent someone with this name and no contact details.",
            },
        ),
    ]
