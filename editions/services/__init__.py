"""What happens to editions, an event each, under lock."""

from editions.services.closing import publish_closing_report
from editions.services.freezing import freeze_edition, tail_of
from editions.services.preparing import begin_edition, drop_edition, remove_note, write_note
from editions.services.publishing import propose_edition, run_publication, take_back_edition, withdraw_edition
