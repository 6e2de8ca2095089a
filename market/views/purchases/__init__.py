"""Tenders: the portal notifies matching firms, which bid in the state procurement system."""
