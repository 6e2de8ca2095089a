"""Everything that changes dues. Each function is one transaction, with any audit entry and messages."""

from dues.services.charges import (
    add_charge,
    add_missing_charges,
    change_charge,
    charge_members,
    charge_new_members,
    put_fees_in_force,
    save_charges,
    use_current_size,
)
from dues.services.courses import set_fee_recording
from dues.services.payments import record_payment, reverse_payment, waive
from dues.services.publishing import publish_payments
from dues.services.receipts import confirm_receipt, reject_receipt, reopen_receipt, send_receipt, withdraw_receipt
from dues.services.refunds import record_refund, retain_fee
from dues.services.surplus import record_transfer, use_credit
