"""The content and figures of the closing report."""
