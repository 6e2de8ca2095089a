"""Looking at pages: each is loaded once a language, seen at every width, and given to axe once."""

from django.test import Client

from tests.browser.asking_axe import ask_axe

WIDTHS = (360, 1280)
# How each language is read: what stands before an address, the browser's own language, the width that axe sees, dark.
LANGUAGES = {"fa": ("", "fa-IR", 360, True), "en": ("/en", "en-GB", 1280, False)}

STICKS_OUT = """() => {
    const root = document.documentElement
    if (root.scrollWidth <= root.clientWidth) return []
    const out = [...document.querySelectorAll('body *')].filter(e => {
        const box = e.getBoundingClientRect()
        return e.checkVisibility() && box.width && (box.left < -1 || box.right > root.clientWidth + 1)
    })
    return out.slice(0, 8).map(e => e.tagName + '.' + e.className + ' ' + e.textContent.trim().slice(0, 40))
}"""
OVERFLOWS = """() => [...document.querySelectorAll('.tbl:not(.keep) :is(tbody, tfoot) :is(td, th)')]
    .filter(cell => cell.scrollWidth > cell.clientWidth + 1).map(cell => cell.textContent.trim())"""
# Lines of text that are printed over each other. Only the middle of a line counts, since its box is taller than its
# letters. Text that is clipped away is left out, and so is text on another opaque layer, such as an open menu.
OVERLAPS = """() => {
    const lines = [], range = document.createRange()
    const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT)
    for (let node; node = walker.nextNode();) {
        const text = node.data.trim(), parent = node.parentElement
        if (!text || !parent.checkVisibility({opacityProperty: true, visibilityProperty: true})) continue
        if (parent.matches('details:not([open])')) continue
        let layer = null
        const clips = []
        for (let at = parent; at !== document.body; at = at.parentElement) {
            const style = getComputedStyle(at)
            if (style.overflow !== 'visible') clips.push(at.getBoundingClientRect())
            const floats = ['absolute', 'fixed', 'sticky'].includes(style.position)
            if (floats && style.backgroundColor !== 'rgba(0, 0, 0, 0)') layer ??= at
        }
        range.selectNodeContents(node)
        for (const {left, right, top, bottom, height} of range.getClientRects()) {
            const boxes = [{left, right, top: top + height / 4, bottom: bottom - height / 4}, ...clips]
            const edge = (pick, side) => pick(...boxes.map(box => box[side]))
            lines.push({node, text: text.slice(0, 40), layer, left: edge(Math.max, 'left'), top: edge(Math.max, 'top'),
                        right: edge(Math.min, 'right'), bottom: edge(Math.min, 'bottom')})
        }
    }
    const cross = (a, b) => Math.min(a.right, b.right) - Math.max(a.left, b.left) > 2
        && Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top) > 2
    const found = lines.flatMap((a, place) => lines.slice(place + 1)
        .filter(b => a.node !== b.node && a.layer === b.layer && cross(a, b)).map(b => `«${a.text}» and «${b.text}»`))
    return [...new Set(found)].slice(0, 8)
}"""
INLINE = """() => [...document.querySelectorAll('[style], script:not([src], [type="application/ld+json"])')]
    .map(e => e.outerHTML.slice(0, 80))"""


class Reader:
    """Somebody who reads in one language; ``faults`` gathers what was wrong, each with its page, language and width."""

    def __init__(self, visit, language, height, faults):
        self.language, self.height, self.faults = language, height, faults
        self.prefix, locale, self.width, dark = LANGUAGES[language]
        self.browser = visit(self.width, height, dark=dark, language=locale)
        self.page = self.browser.page

    def sign_in(self, user):
        self.browser.context.clear_cookies()
        if user:
            self.browser.sign_in(Client(), user)

    def open(self, path):
        self.page.goto(self.prefix + path)
        if "/accounts/login/" in self.page.url and "/accounts/login/" not in path:
            self.note(path, self.width, ["leads to the sign-in"])

    def look(self, name, *, widths=WIDTHS, public=False):
        """``public``: no cell is cut off either, and the page holds nothing inline."""
        here = self.page.viewport_size["width"]  # as the page before it was left: each change of width is a new layout
        for width in sorted(widths, key=lambda width: width != here):
            if width != here:
                self.page.set_viewport_size({"width": width, "height": self.height})
            if width == self.width:
                self.note(name, width, ask_axe(self.page))
            self.note(name, width, [f"sticks out: {part}" for part in self.page.evaluate(STICKS_OUT)])
            self.note(name, width, [f"overlap: {pair}" for pair in self.page.evaluate(OVERLAPS)])
            if public:
                self.note(name, width, [f"cut off: {text}" for text in self.page.evaluate(OVERFLOWS)])
        if public:
            self.note(name, self.width, [f"inline: {part}" for part in self.page.evaluate(INLINE)])
            direction = {"fa": "rtl", "en": "ltr"}[self.language]
            if self.page.evaluate("document.dir") != direction:
                self.note(name, self.width, [f"does not run {direction}"])
        self.note(name, self.width, self.browser.take_problems())

    def note(self, name, width, causes):
        self.faults += [f"{name} in {self.language} at {width} px: {' '.join(cause.split())}" for cause in causes]


class Looking:
    """``look_over(*paths, user=…)``: both readers go through the pages; ``faults`` gathers what is wrong.

    ``prepare`` is a function of the page, done before the first look; after each of ``steps`` there is another look.
    """

    def __init__(self, visit):
        self.visit, self.readers, self.faults = visit, {}, []

    def reader(self, language, height):
        if (language, height) not in self.readers:
            self.readers[language, height] = Reader(self.visit, language, height, self.faults)
        return self.readers[language, height]

    def __call__(self, *paths, user=None, height=900, forgive=None, prepare=None, steps=(), languages=LANGUAGES, **how):
        for language in languages:
            reader = self.reader(language, height)
            reader.sign_in(user)
            if forgive:
                reader.browser.forgive(forgive)
            for path in paths:
                reader.open(path)
                if prepare:
                    prepare(reader.page)
                reader.look(path, **how)
                for step in steps:
                    step(reader.page)
                    reader.look(f"{path} after «{step.__name__}»", **how)
        return self.faults
