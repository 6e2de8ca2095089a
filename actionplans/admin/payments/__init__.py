"""The list of payments, with its filters, export and receipts."""
