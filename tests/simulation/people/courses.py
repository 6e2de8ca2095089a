"""Courses with their wait lists and certificates, and jobs with their applications."""

import datetime as dt

from tests.accounts.codes import code_sent_to
from tests.simulation.browser import RefusedError
from tests.simulation.machine import action
from tests.simulation.people.base import typed, url
from tests.simulation.people.market import attachment
from tests.trainings import build_trainings
from trainings.models import Application, Course, Enrolment, Vacancy
from trainings.services import attendance, certificates, courses, places, results, undo


class CourseActions:
    @action(weight=14)
    def announce_course(self):
        self.require(not self.current("course"))
        title, days, room = self.unique("Course"), self.random.randint(4, 14), self.unique("room")
        facts = {"title": title, "slug": title.lower(), "online_link": f"https://class.example/{room}"}
        row = build_trainings.course(Course.State.DRAFT, seats=self.random.randint(1, 2), days=(days,), **facts)
        row = courses.announce_course(course=row, by=self.facilitator.user)
        course = self.add_subject("course", title, row, self.start_of(row.starts_on))
        urls = [url(f"trainings:{name}", row.slug) for name in ("course_detail", "course_calendar", "enrol")]
        self.mark_private(room, lambda: self.participants(course), [*urls, url("trainings:mine")])

    def enrolment_of(self, course, person):
        """``Subject.answers`` holds the numbers of a person's enrolments."""
        return course.row.enrolments.filter(number__in=course.answers.get(person, [])).order_by("number").last()

    def participants(self, course):
        placed = course.row.enrolments.exclude(state__in=[Enrolment.State.WAITING, Enrolment.State.OFFERED])
        numbers = set(placed.exclude(state__in=Enrolment.OVER).values_list("number", flat=True))
        found = [one for one, own in course.answers.items() if numbers & set(own)]
        return [*self.office, *(person for one in found for person in getattr(one, "staff", [one]))]

    def is_enrolled(self, course, person):
        row = self.enrolment_of(course, person)
        return row is not None and row.state_at(self.now) in Enrolment.LIVE

    def note_enrolment(self, course, who, before):
        row = course.fresh()
        assert row.last_number == before + 1, f"One submission made {row.last_number - before} enrolments."
        course.answers.setdefault(who, []).append(row.last_number)
        self.reach(f"an enrolment began as {self.enrolment_of(course, who).state}")

    def confirm_by_code(self, page, address):
        if form := page.find_form("code"):
            self.send(form, {"code": code_sent_to(address), "go": "confirm"})

    @action(weight=18)
    def enrol(self):
        course = self.pick(self.current("course"))
        person = self.pick_person(lambda one: not self.is_enrolled(course, one))
        address, before = person.address, course.fresh().last_number
        browser = self.as_person(person) if self.chance(0.5) else self.as_visitor(person)
        self.note(f"{person} in {course.title}{'' if browser.user else ' by code'}")
        form = browser.open(url("trainings:enrol", course.row.slug)).form("full_name")
        if browser.user and before % 2 == 0:
            form = self.type_another_name(form, address)
        self.confirm_by_code(self.send(form, {"full_name": person.name, "contact": address}), address)
        self.note_enrolment(course, person, before)

    def type_another_name(self, form, address):
        """Nobody is enrolled, and a no leads back to the form, which is returned."""
        before = Enrolment.objects.count()
        page = form.submit({"full_name": "An Employee", "contact": address}).accepted()
        assert Enrolment.objects.count() == before, f"An employee was enrolled with {address}."
        self.reach("somebody was asked whose address it is")
        return page.browser.open(next(link for link in page.links if "?from=" in link)).form("full_name")

    @action(weight=6)
    def send_colleague_to_course(self):
        """With an address the colleague is invited; without one the firm is told in their place."""
        course, firm = self.pick(self.current("course")), self.pick_firm()
        person = self.pick_person(lambda one: not self.is_enrolled(course, one)) if self.chance(0.6) else None
        name, before = person.name if person else self.unique("Trainee"), course.fresh().last_number
        self.note(f"{firm} sends {name} to {course.title}")
        page = self.as_person(self.pick(firm.staff)).open(url("trainings:firm_course", firm.code, course.row.slug))
        if "used all its places" in page.text:
            raise RefusedError("The firm has used all its places.")
        values = {"row-1-full_name": name, "row-1-contact": person.address if person else ""}
        self.send(page.form("row-1-full_name"), values)
        if person is None:
            self.note_enrolment(course, firm, before)
            self.mark_private(name, lambda: [*firm.staff, *self.office], [page.url])

    @action(weight=20)
    def accept_course_invitation(self):
        def is_open(link):
            return link.subject in self.current("course") and not self.is_enrolled(link.subject, link.person)

        link = self.pick_link("place", is_open)
        self.note(link.person)
        before = link.subject.fresh().last_number
        self.send(self.as_visitor(link.person).open(link.url).form("csrfmiddlewaretoken", action="/invited/"))
        self.note_enrolment(link.subject, link.person, before)

    def own_places(self, states):
        """(link, enrolment) for those who have a link to their courses."""
        links = {link.person: link for link in self.links if link.purpose == "courses" and not link.firm}
        links = [link for link in links.values() if self.is_entitled(link)]
        pairs = [(link, self.enrolment_of(course, link.person)) for course in self.current("course") for link in links]
        return [(link, row) for link, row in pairs if row and row.state_at(self.now) in states]

    @action(weight=9)
    def give_up_place(self):
        link, row = self.pick(self.own_places([Enrolment.State.CONFIRMED]) * 3 + self.own_places(Enrolment.LIVE))
        self.note(f"{link.person}: {row.state}")
        self.send(
            self.as_visitor(link.person).open(link.target, {"withdraw": row.pk}).form("enrolment"), {"do": "withdraw"}
        )

    @action(weight=15)
    def give_up_place_that_others_wait_for(self):
        self.require(self.own_places([Enrolment.State.WAITING]))
        self.give_up_place()

    @action(weight=30)
    def accept_offered_place(self):
        self.take_place(*self.pick(self.own_places([Enrolment.State.OFFERED])))

    @action(weight=10)
    def confirm_offered_place(self):
        """Staff accept for a learner who answered by phone."""
        _link, row = self.pick(self.own_places([Enrolment.State.OFFERED]))
        page = self.as_person(self.facilitator).open(url("admin:trainings_course_desk", row.course_id))
        self.send(page.form("enrolment", button=("act", "promote")), {"act": "promote", "enrolment": row.pk})
        assert Enrolment.objects.get(pk=row.pk).state == Enrolment.State.CONFIRMED
        self.check_places(row.course)

    def take_place(self, link, row):
        form = self.as_visitor(link.person).open(link.url).form("enrolment", button=("do", "accept"))
        self.send(form, {"do": "accept", "enrolment": row.pk})

    @action(weight=2)
    def change_seats(self):
        row = self.pick(self.current("course")).fresh()
        places.change_seats(course=row, seats=max(1, row.taken + self.random.randint(0, 1)), by=self.facilitator.user)

    @action(weight=5)
    def move_course(self):
        """Also one that has just begun."""
        course = self.pick(self.current("course") + [one for one in self.overdue("course") if self.is_today(one)])
        day, place = self.day_in(2, 12), self.unique("Hall")
        form = self.as_person(self.facilitator).open(url("admin:trainings_course_change", course.row.pk)).form("place")
        values, eve = {"place": place, "sessions-0-day": typed(day)}, day - dt.timedelta(days=1)
        if day < course.fresh().starts_on:
            values["closes_on"] = typed(eve)
        self.send(form, values)
        if "closes_on" not in form.names:
            self.reach("a course was postponed on its first day")
        assert course.fresh().closes_on == eve
        course.ends = self.start_of(day)
        self.revise(course, place)

    def is_today(self, course):
        return course.ends == self.start_of(self.today)

    @action(weight=2)
    def cancel_course(self):
        course, reason = self.pick(self.current("course")), self.unique("reason")
        page = self.as_person(self.facilitator).open(url("admin:trainings_course_act", course.row.pk, "cancel"))
        self.send(page.form("why"), {"why": reason})
        self.revise(course, reason, state="cancelled")

    @action(weight=4)
    def undo_cancellation(self):
        cancelled = [one for one in self.subjects if one.kind == "course" and one.state == "cancelled"]
        course = self.pick([one for one in cancelled if one.ends > self.now])
        placed = course.row.enrolments.filter(state=Enrolment.State.CONFIRMED)
        before = {row for row in placed.all() if not row.learner.is_removed}
        page = self.as_person(self.facilitator).open(url("admin:trainings_course_act", course.row.pk, "reinstate"))
        self.send(page.form("csrfmiddlewaretoken", action="/reinstate/"), {"why": "A mistake"})
        assert set(placed) == before
        self.check_places(course.row)
        self.revise(course)

    @action(weight=6)
    def undo_withdrawal(self):
        """By the learner while they may, else by staff."""
        link, row = self.pick(self.own_places([Enrolment.State.WITHDRAWN]))
        seats = Course.objects.get(pk=row.course_id).seats
        if form := self.as_visitor(link.person).open(link.url).find_form("enrolment", button=("do", "restore")):
            self.send(form, {"do": "restore", "enrolment": row.pk})
            assert Course.objects.get(pk=row.course_id).seats == seats
        else:
            undo.restore_enrolment(enrolment=row, by=self.facilitator.user, door=Enrolment.Door.STAFF)
        assert Enrolment.objects.live().filter(pk=row.pk, number=row.number).exists()
        self.check_places(row.course)
        self.allow_repeat(row)

    def check_places(self, row):
        assert Course.objects.get(pk=row.pk).taken == row.enrolments.filter(state__in=Enrolment.HOLDING).count()

    @action(weight=8)
    def finish_course(self):
        course = self.pick(self.overdue("course"))
        self.end_course(course)
        for row in course.row.enrolments.filter(state=Enrolment.State.COMPLETED).order_by("number"):
            if not row.learner.is_removed:
                certificates.issue_certificate(enrolment=row, by=self.secretary.user)
                self.reach("a certificate was issued")
        course.state, course.owed = "done", []

    @action(weight=3)
    def correct_course_result(self):
        rows = Enrolment.objects.taught().order_by("course__slug", "number")
        row = self.pick([row for row in rows if not row.learner.is_removed])
        self.allow_repeat(row)
        attended = set() if row.state == Enrolment.State.COMPLETED else {row.course.sessions.get().pk}
        fixed = results.correct_result(enrolment=row, attended=attended, why="Paper sheet", by=self.secretary.user)
        assert (fixed.state == Enrolment.State.COMPLETED) == bool(attended)
        assert attended or not row.certificates.valid().exists()
        assert fixed.ended_at == row.ended_at

    def end_course(self, course):
        self.require(course.row.sessions.get().begins <= self.now)
        rows = course.row.enrolments.filter(state=Enrolment.State.CONFIRMED).order_by("number")
        marks = {row.pk: self.chance(0.8) for row in rows}
        attendance.record_attendance(session=course.row.sessions.get(), marks=marks, by=self.facilitator.user)
        page = self.as_person(self.facilitator).open(url("admin:trainings_course_act", course.row.pk, "end"))
        self.send(page.form("csrfmiddlewaretoken", action="/end/"))

    @action(weight=3)
    def ask_for_job_news(self):
        link = self.pick_link("courses", lambda link: not link.firm and "/mine/" in link.target)
        self.as_visitor(link.person).post(link.target, {"do": "jobs"}).accepted()


class JobActions:
    def offered_jobs(self):
        return [job for job in self.current("job") if job.firm.is_active]

    @action(weight=10)
    def post_job(self):
        self.require(not self.offered_jobs())
        firm = self.pick_firm()
        title, day = self.unique("Job"), self.day_in(2, 10)
        values = {"poster": firm.code, "kind": "job", "title": title, "text": "Details", "last_day": typed(day)}
        form = self.as_person(self.pick(firm.staff)).open(url("trainings:job_new")).form("title")
        self.send(form, values | {"capability": self.capability.pk})
        self.note(firm)
        self.add_subject("job", title, Vacancy.objects.get(title=title), self.end_of(day), firm=firm)

    @action(weight=10)
    def apply(self):
        """A second application adds to the first."""
        job = self.pick([job for job in self.offered_jobs() if job.firm.staff])
        again = [one for one in job.answers if not one.is_erased]
        person = self.pick(again) if again and self.chance(0.4) else self.pick_person()
        text, firm, address = self.unique("application"), job.firm, person.address
        browser = self.as_person(person) if self.chance(0.5) else self.as_visitor(person)
        self.note(f"{person} for {job.title}: {text}")
        values = {"full_name": person.name, "contact": address, "text": text}
        form = browser.open(url("trainings:job_apply", job.row.number)).form("text")
        self.confirm_by_code(
            self.send(form, values | ({"upload": attachment(text)} if self.chance(0.4) else {})), address
        )
        urls = [url("trainings:job_desk", job.row.number), url("members:desk_export", firm.code)]
        urls += [url("filing:file", file)] if (file := Application.objects.get(text=text).file_id) else []
        self.mark_private(text, lambda: [*firm.staff, person], urls, author=person, firm=firm, kind="application")
        if person in job.answers:
            self.reach("somebody applied twice")
        job.answers[person] = True

    @action(weight=3)
    def reply_to_application(self):
        application, text = self.pick(self.held_by_firms("application")), self.unique("reply")
        row, person = Application.objects.get(text=application.text), self.pick(application.firm.staff)
        self.note(f"{person} to {application.text}: {text}")
        self.fill_in(
            self.as_person(person).open(application.urls[0]).form("application"),
            {"application": row.addition_to_id or row.pk, "text": text},
            text=text,
            allowed=lambda: person in application.firm.people and not application.author.is_erased,
            then=lambda: self.mark_private(text, application.readers, application.urls[:1]),
        )

    def employers_page(self, job, name):
        return self.as_person(self.pick(job.firm.staff or [self.facilitator])).open(url(name, job.row.number))

    @action(weight=3)
    def change_job(self):
        job, day, city = self.pick(self.offered_jobs()), self.day_in(1, 8), self.unique("Town")
        self.send(self.employers_page(job, "trainings:job_edit").form("title"), {"city": city, "last_day": typed(day)})
        job.ends = self.end_of(day)
        self.revise(job, city, also=[(person, None) for person in job.answers])

    @action(weight=4)
    def close_job(self):
        job = self.pick(self.current("job") + self.overdue("job"))
        self.submit_job_outcome(job)
        job.told = job.told if job in self.offered_jobs() else []
        self.revise(job, state="closed", also=[(person, None) for person in job.answers if job.firm.is_active])

    def submit_job_outcome(self, job):
        self.send(self.employers_page(job, "trainings:job_close").form("taken_on"), {"taken_on": "1"})
