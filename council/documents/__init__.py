"""Minutes and invitations as documents."""
