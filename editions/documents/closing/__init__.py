"""The closing report: all published annual reports in one document, with the typed judgements."""
