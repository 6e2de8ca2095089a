"""The background job that writes the handover pack."""
