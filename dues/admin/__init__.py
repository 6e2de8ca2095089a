"""The admin of dues: the lists, and the page on which payments are recorded."""

from dues.admin import lists
