"""The addresses of the market. Fixed words stand before codes and numbers."""

from django.urls import path

from market.views import overview
from market.views.cases import firm_views as filing
from market.views.cases import public as cases
from market.views.findings import views as findings
from market.views.needs.buyer_account import buyer_account
from market.views.needs.firm import joint
from market.views.needs.firm import views as firm
from market.views.needs.mine import reopening, writing
from market.views.needs.mine import views as mine
from market.views.needs.public import views as needs
from market.views.purchases import views as purchases

app_name = "market"
FIRM_CASES, FIRM_NEEDS = "cases/firm/<slug:tracking>/", "needs/firm/<slug:tracking>/"
urlpatterns = [
    path("cases/", cases.case_figures, name="case_figures"),
    path("cases/figures.csv", cases.case_csv, name="case_csv"),
    path("cases/released/", cases.case_released, name="case_released"),
    path(FIRM_CASES, filing.firm_cases, name="firm_cases"),
    path(f"{FIRM_CASES}new/", filing.firm_case_new, name="firm_case_new"),
    path(f"{FIRM_CASES}<slug:code>/", filing.firm_case, name="firm_case"),
    path(f"{FIRM_CASES}<slug:code>/edit/", filing.firm_case_edit, name="firm_case_edit"),
    path("cases/mine/", filing.own_cases, name="own_cases"),
    path("cases/mine/new/", filing.own_case_new, name="own_case_new"),
    path("cases/mine/<slug:code>/", filing.own_case, name="own_case"),
    path("cases/mine/<slug:code>/edit/", filing.own_case_edit, name="own_case_edit"),
    path("needs/", needs.need_list, name="need_list"),
    path("needs/feed.atom", needs.need_feed, name="need_feed"),
    path("needs/buyer-account/", buyer_account, name="buyer_account"),
    path("needs/mine/", mine.need_desk_list, name="need_desk_list"),
    path("needs/mine/new/", mine.need_new, name="need_new"),
    path("needs/mine/purchase/", purchases.purchase_new, name="purchase_new"),
    path("needs/mine/purchase/list/", purchases.purchase_import, name="purchase_import"),
    path("needs/mine/purchase/list/blank/", purchases.purchase_blank, name="purchase_blank"),
    path("needs/mine/<int:number>/", mine.need_desk, name="need_desk"),
    path("needs/mine/<int:number>/edit/", mine.need_edit, name="need_edit"),
    path("needs/mine/<int:number>/case/", mine.need_case, name="need_case"),
    path("needs/mine/<int:number>/correct/", purchases.purchase_correct, name="purchase_correct"),
    path("needs/mine/<int:number>/reopen/", reopening.need_reopen, name="need_reopen"),
    path("needs/mine/<int:number>/restore/", reopening.need_restore, name="need_restore"),
    path("needs/mine/<int:number>/deadline/", reopening.need_deadline, name="need_deadline"),
    path("needs/mine/<int:number>/won/", purchases.purchase_won, name="purchase_won"),
    path("needs/mine/<int:number>/answers/<int:pk>/write/", writing.need_write, name="need_write"),
    path("needs/mine/<int:number>/<slug:act>/", mine.need_act, name="need_act"),
    path(FIRM_NEEDS, firm.firm_needs, name="firm_needs"),
    path(f"{FIRM_NEEDS}letters/", firm.firm_letters, name="firm_need_letters"),
    path(f"{FIRM_NEEDS}<int:number>/", firm.firm_need, name="firm_need"),
    path(f"{FIRM_NEEDS}<int:number>/ask/", firm.firm_need_ask, name="firm_need_ask"),
    path(f"{FIRM_NEEDS}<int:number>/partners/", joint.firm_need_partners, name="firm_need_partners"),
    path(f"{FIRM_NEEDS}<int:number>/join/", joint.firm_need_join, name="firm_need_join"),
    path(f"{FIRM_NEEDS}<int:number>/withdraw/", firm.firm_need_withdraw, name="firm_need_withdraw"),
    path("needs/letters/start/<str:token>/", firm.need_letters_start, name="need_letters_start"),
    path("needs/letters/stop/<str:token>/", firm.need_letters_stop, name="need_letters_stop"),
    path("needs/together/<str:token>/", joint.need_together, name="need_together"),
    path("needs/<int:number>/", needs.need_detail, name="need_detail"),
    path("needs/<int:number>/own/", firm.need_own, name="need_own"),
    path("", overview.board, name="board"),
    path("findings/", findings.finding_list, name="finding_list"),
    path("findings/<int:number>/", findings.finding_detail, name="finding_detail"),
]
