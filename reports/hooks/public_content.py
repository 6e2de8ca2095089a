"""What this app shows that can be withheld."""

from filing.withholding.registry import Content, register
from reports.models.news import NewsItem

register(Content("news-photo", NewsItem, ["reports.change_newsitem"], file="photo"))
