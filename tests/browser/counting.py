"""A hand that counts: each press, each box that is filled, each choice is one interaction."""


class Hand:
    """Finds things by the words that a person reads; leaves a page only once the next one is there."""

    def __init__(self, page):
        self.page, self.count = page, 0

    def press(self, words, within="body"):
        """A link or a button, by its words; its page is open afterwards. The admin's sidebar is tried last."""
        self.count += 1
        part = self.page.locator(within)
        if within == "body" and self.page.locator("#nav-sidebar").count():
            main = self.page.locator("main")
            if main.get_by_role("link", name=words).or_(main.get_by_role("button", name=words)).count():
                part = main
        target = part.get_by_role("link", name=words).or_(part.get_by_role("button", name=words)).first
        with self.page.expect_navigation():
            target.click()

    def write(self, box, text):
        self.count += 1
        self.page.locator(box).fill(text)

    def tick(self, box):
        self.count += 1
        self.page.locator(box).click()

    def choose(self, box, label):
        self.count += 1
        self.page.locator(box).select_option(label=label)

    def give(self, name, content):
        """Choose a file."""
        self.count += 1
        file = {"name": name, "mimeType": "application/octet-stream", "buffer": content}
        self.page.set_input_files("input[type=file]", file)
