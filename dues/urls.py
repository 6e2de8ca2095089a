from django.urls import path

from dues import views

app_name = "dues"
urlpatterns = [
    path("", views.totals, name="totals"),
    path("firm/<slug:tracking>/", views.firm_dues, name="firm"),
    path("firm/<slug:tracking>/receipts/<int:pk>/withdraw/", views.withdraw_receipt, name="withdraw"),
    path("payments/<int:pk>/", views.payment_receipt, name="receipt"),
    path("payments/<int:pk>/<str:token>/", views.learner_receipt, name="learner_receipt"),
]
