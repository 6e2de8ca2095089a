"""The reasons that a new portal begins with; staff change, add and retire them at their desk."""

DEFAULTS = [
    ("surplus-cost", "هزینه‌های مازاد سامانه یا مناقصه", "Extra bidding and platform costs"),
    ("one-maker", "مشخصات فنی فقط با یک سازنده جور است", "Specification fits only one manufacturer"),
    ("qualification", "رتبه یا گواهی صلاحیت خواسته‌شده", "Contractor grade or certification required"),
    ("guarantee", "ضمانت‌نامه", "Bank guarantee required"),
    ("payment-delay", "دیرکرد پرداخت", "Late payment"),
    ("short-notice", "مهلت کوتاه", "Short notice"),
    ("not-informed", "بی‌خبری از نیاز", "Firm was unaware of the purchase"),
    ("no-capacity", "نبود ظرفیت", "Insufficient capacity"),
    ("price", "قیمت", "Price"),
]


def make_reasons(model):
    """Write those that are not there yet; what staff changed stays. ``model``: CaseReason, also of a migration."""
    known = set(model.objects.values_list("key", flat=True))
    model.objects.bulk_create(
        model(key=key, name=name, name_en=name_en, order=order)
        for order, (key, name, name_en) in enumerate(DEFAULTS, 1)
        if key not in known
    )
