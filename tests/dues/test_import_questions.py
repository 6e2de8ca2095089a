"""Whatever may not be money received is a question, and a plain list is none."""

from dues.models import Payment
from dues.services import charge_new_members
from tests.dues.build_dues import charge_of, pay
from tests.dues.pages import account
from tests.dues.statements import DAY, LIST, ROW, selected, written
from tests.members import build_firms
from tests.trainings import build_trainings


def test_unfamiliar_remarks_are_asked(upload_case, case):
    remarks = (
        "تخفیف مصوب هیئت مدیره|سوخت مطالبات|قرض الحسنه به شبکه|دریافت چک حق عضویت|پرداخت به کارون|معوق|ورودیه"
        "|واریز به حساب شرکت کارون|پرداخت از حساب شبکه|برای وصول|انتقال از سال قبل|پرداخت در اسفند|واریز شد؟|loan1404"
        "|بابت اینترنت|حق مسکن|INV-12|انتقال بین حساب‌ها|حواله به حساب|انتقال وجه به کارت 6037"
    )
    for text in remarks.split("|"):
        with case(text=text):
            wizard = upload_case(LIST + "مبلغ|وضعیت|شرح", ROW + "100|موفق|حق عضویت", f"{ROW}50|موفق|{text}")
            assert selected(wizard) == [""]
            assert written(wizard.choose("skip")) == [(1403, 100)]


def test_every_column_is_screened(upload_case, case):
    for heads, good, bad in [
        ("بستانکار|بدهکار|شرح", "100||", "50||وام"),
        ("مبلغ|نوع تراکنش", "100|واریز", "50|واریز وام"),
        ("مبلغ|بابت", "100|", "50|تخفیف حق عضویت"),
        ("مبلغ|سال", "100|", "50|1403 تهاتر"),
        ("مبلغ|نظر مدیر", "100|", "50|بخشیده"),
        ("مبلغ|دریافت‌کننده", "100|شبکه", "50|کارون"),
        ("مبلغ|نوع وجه", "100|کارت به کارت", "50|2"),
        ("مبلغ|روش", "100|حواله به حساب شبکه", "50|3"),
        ("مبلغ|نام حساب", "100|", "50|ودیعه"),
        ("مبلغ|شماره چک", "100|", "50|445566"),
        ("مبلغ|شرح", "100|دریافت نقدی", "50|پرداخت نقدی"),
        ("مبلغ|شرح", "100|", "50|????"),
    ]:
        with case(heads=heads, bad=bad):
            wizard = upload_case(LIST + heads, ROW + good, ROW + bad)
            assert written(wizard.choose("skip")) == [(1403, 100)]


def test_unfamiliar_titles_are_asked_once(upload_case, case):
    for title, heads, more in [
        ("صورتحساب‌های صادرشده حق عضویت", LIST + "مبلغ", ""),
        ("صورت‌حساب حق عضویت", LIST + "مبلغ", ""),
        ("حق عضویت معوق", LIST + "مبلغ", ""),
        ("پرداخت به اعضا", LIST + "مبلغ", ""),
        ("چک‌های دریافتی", LIST + "مبلغ", ""),
        ("برنامه پرداخت اقساط", LIST + "مبلغ", ""),
        ("پرداخت‌های معوق", LIST + "مبلغ", ""),
        ("", LIST + "مبلغ|شماره فاکتور", "|"),
        ("", LIST + "مبلغ چک", ""),
        ("", LIST + "مبلغ|مهلت پرداخت", f"|{DAY}"),
        ("", "ذینفع|تاریخ|مبلغ", ""),
    ]:
        with case(title=title, heads=heads):
            wizard = upload_case(title, heads, f"{ROW}100{more}", f"{ROW}50{more}")
            assert selected(wizard) == [""]
            assert written(wizard.choose("each").choose("", "import", "skip")) == [(1403, 100)]


def test_payments_below_receipts_are_asked(upload):
    wizard = upload(LIST + "مبلغ", "دریافت‌ها", ROW + "100", "پرداخت‌ها", ROW + "50")

    assert written(wizard.choose("skip")) == [(1403, 100)]


def test_texts_around_rows_are_screened(upload):
    for above, below in [([], ["هنوز نرسیده"]), ([], ["جمع تخفیف‌ها||100"]), (["نزد صندوق", "فروردین"], [])]:
        assert selected(upload(LIST + "مبلغ", *above, ROW + "100", *below)) == [""]


def test_empty_clearing_date_is_asked(upload):
    assert "تاریخ وصول: (empty)" in upload(LIST + "مبلغ|تاریخ وصول", ROW + "100|").text()


def test_lone_name_is_no_subheading(upload, firm):
    build_firms.firm("دزپرداز", active_since=firm.active_since)
    charge_new_members()

    assert not upload(LIST + "مبلغ", "دزپرداز||", ROW + "100").questions


def test_course_title_is_not_dues(upload):
    assert "What is it for?" in upload("شهریه دوره", LIST + "مبلغ", ROW + "100").text()


def test_plain_lists_need_no_question(upload_case, case):
    for title, heads, cells in [
        ("فهرست واریزی‌های اعضای شبکه", "مبلغ|شماره فیش|تلفن", "100|55|0613"),
        ("وصول حق عضویت معوق", "مبلغ|نحوه پرداخت|بانک", "100|کارت به کارت|آینده"),
        ("Membership payments", "Amount|Notes", "100|Paid by bank transfer"),
        ("", "مبلغ|شرح", "100|واریز به حساب شبکه توسط شرکت کارون"),
        ("", "مبلغ|شماره چک|وضعیت", "100|4455|وصول شد"),
    ]:
        with case(title=title, heads=heads):
            assert written(upload_case(title, LIST + heads, ROW + cells)) == [(1403, 100)]


def test_answer_for_all_spares_returns(upload):
    rows = [f"{ROW}{amount}|سامانه بام" for amount in (1, 2, 3, 4)]
    wizard = upload(LIST + "مبلغ|شرح", *rows, ROW + "50|برگشت خورد").choose("import")

    assert len(written(wizard.choose("skip"))) == 4


def test_user_chooses_the_direction(upload, case):
    for heads, received, paid in [
        ("بدهکار|بستانکار", "100|0", "0|50"),
        ("درآمد|پرداختی", "100|", "|50"),
        ("مبلغ", "-100", "50"),
        ("مبلغ|ماهیت", "100|بدهکار", "50|بستانکار"),
    ]:
        with case(heads=heads):
            wizard = upload(f"{LIST}{heads}|شرح", f"{ROW}{received}|قسط اول", f"{ROW}{paid}|طراحی", direction=None)
            assert selected(wizard) == [""]
            assert "Row 3: 100 · کارون · قسط اول" in wizard.text()
            assert "Row 4: 50 · کارون · طراحی" in wizard.text()
            assert written(wizard.choose("second").choose("none")) == [(1403, 100)]


def test_neither_direction_imports_nothing(upload):
    wizard = upload(LIST + "دریافتی|پرداختی", ROW + "100|", ROW + "|50", direction="neither")

    assert not wizard.questions
    assert not wizard.page.context["checked"].rows


def test_preview_shows_the_description(upload):
    wizard = upload("واریز کننده/ ذیتفع|تاریخ|مبلغ|شرح", ROW + "100|قسط اول")

    assert "قسط اول" in wizard.text("//td")


def test_each_surplus_is_confirmed_singly(upload, firm):
    wizard = upload(LIST + "مبلغ", *(f"{ROW}{amount}" for amount in (700, 1, 2, 3, 4)))
    assert selected(wizard) == [""] * 4
    refund = next(iter(wizard.questions.values()))["Credit: 1,000 rials"]

    written(wizard.choose(refund, "skip", "skip", "skip"))

    assert account(charge_of(firm)).credit == 1000


def test_surplus_hides_learners_from_treasurer(upload, firm):
    enrolment = build_trainings.enrolment(build_trainings.course(fee=90_000), firm=firm)
    wizard = upload(LIST + "مبلغ", ROW + "790")

    assert "Course fees: 90,000 rials" in wizard.text()
    assert enrolment.learner.full_name not in wizard.text()
    assert not Payment.objects.exists()

    (choices,) = wizard.questions.values()
    preview = wizard.choose(next(key for label, key in choices.items() if "Course fees" in label))
    assert enrolment.learner.full_name not in preview.text()

    written(preview)
    assert account(enrolment).balance == 0
    assert len({payment.group for payment in Payment.objects.all()} - {None}) == 1


def test_skipped_row_is_not_asked_about(upload):
    wizard = upload(LIST + "مبلغ|شرح", ROW + "100|حق عضویت", ROW + "50|وام")
    assert written(wizard.press("match").press("answer", {"skip-0": "4"})) == [(1403, 100)]


def test_cheques_are_asked_about_on_one_page(upload):
    rows = [f"{ROW}100|نزد بانک|", f"{ROW}50|وصول شد|چک برگشتی قبلی", f"{ROW}20|وصول شد|وام", f"{ROW}20|وصول شد|"]
    wizard = upload("چک‌های صندوق", LIST + "مبلغ|وضعیت|شرح", *rows)

    answers = {"title": "import", "same": "import", "returned": "import", "words": "skip", "meaning": "received"}
    given = {name: answer for name in wizard.questions for subject, answer in answers.items() if subject in name}
    assert set(given) == set(wizard.questions)
    assert written(wizard.press("answer", given)) == [(1403, 100), (1403, 50), (1403, 20)]


def test_open_status_needs_no_date(upload):
    wizard = upload(LIST + "مبلغ|وضعیت", ROW + "100|موفق", "کارون||50|بعداً")

    assert written(wizard.choose("")) == [(1403, 100)]


def test_another_member_can_be_chosen(upload, firm):
    other = build_firms.firm("دزپرداز", active_since=firm.active_since)
    charge_new_members()

    upload("تاریخ|شرح|مبلغ", f"{DAY}|حواله کارون|100").choose("another").choose(other.pk).choose("import").write()

    assert Payment.objects.get().charge.firm == other


def choose_payment(wizard):
    (choices,) = wizard.questions.values()
    return wizard.choose([*choices.values()][-1])


def test_refund_is_deducted_once(upload):
    lines = [LIST + "واریز|برداشت", ROW + "210|", ROW + "|10"]
    assert written(choose_payment(upload(*lines))) == [(1403, 200)]

    again = upload(*lines)
    assert not again.questions
    assert not again.page.context["checked"].rows


def test_column_of_years_is_asked_about(upload, case):
    for head in ("جهت", "توضیحات", "مورد"):
        with case(head=head):
            wizard = upload(f"{LIST}مبلغ|{head}", ROW + "100|1404")
            assert wizard.page.context["checked"].unmatched == [head]
            assert written(wizard.press("answer", {"column-0-3": "year"})) == [(1404, 100)]


def test_column_of_members_is_asked_about(upload, firm):
    build_firms.firm("دزپرداز", active_since=firm.active_since)
    wizard = upload("واریزکننده|تاریخ|مبلغ|به حساب واحد", ROW + "100|دزپرداز")
    assert wizard.page.context["checked"].unmatched == ["به حساب واحد"]


def test_column_of_sums_is_asked_about(upload):
    wizard = upload(LIST + "مبلغ|سهم عضویت", ROW + "350000 ریال|300000 ریال")
    assert wizard.page.context["checked"].unmatched == ["سهم عضویت"]


def test_changed_balance_outdates_the_preview(upload, firm):
    wizard = upload(LIST + "مبلغ", ROW + "100")
    pay(charge_of(firm, 1403), 300_000)

    wizard.write()
    assert "the preview has changed" in wizard.page.text
    assert Payment.objects.count() == 1

    assert written(wizard) == [(1404, 100)]
