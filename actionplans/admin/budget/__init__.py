"""The Budget screen: a year's money by plan, and recording a payment from it."""
