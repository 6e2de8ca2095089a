"""The office uploads a course's list, and later a fuller one."""

from django.core.files.uploadedfile import SimpleUploadedFile

from tests.simulation.machine import action
from tests.simulation.people.base import url


class CourseListActions:
    def upload_list(self, course, name, firm_name=""):
        file = SimpleUploadedFile("people.csv", f"Full name,Company\n{name},{firm_name}\n".encode())
        page = self.as_person(self.facilitator).open(url("admin:trainings_course_import", course.row.pk))
        preview = page.form("file").submit({"file": file}).accepted(may_warn=True)
        self.send(preview.form("list", button=("act", "write")), {"act": "write"})

    @action(weight=1)
    def upload_fuller_list(self):
        """The firm is added to the person's one entry, and from then on its people may read the name."""
        course = self.pick(self.current("course"))
        firm = self.pick_firm()
        name = self.unique("Attendee")
        before = course.fresh().last_number
        self.note(f"{name} of {firm} in {course.title}")
        self.upload_list(course, name)
        self.upload_list(course, name, firm.name)
        self.note_enrolment(course, firm, before)
        assert self.enrolment_of(course, firm).firm == firm.row
        page = url("trainings:firm_course", firm.code, course.row.slug)
        self.mark_private(name, lambda: [*firm.staff, *self.office], [page])
