"""The results page, as its tests read it."""

PAGE = "/en/results/"


def headings(client):
    context = client.get(PAGE).context
    return {card.key: card.heading for card in (*context.get("cards", ()), *context["records"])}
