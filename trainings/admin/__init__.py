"""The courses' part of the desk of staff, a file for each desk."""

from trainings.admin.certifying import desk as certificate_desk
from trainings.admin.courses import CourseAdmin
from trainings.admin.jobs import VacancyAdmin
from trainings.admin.people import EnrolmentAdmin, LearnerAdmin
