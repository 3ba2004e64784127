# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Errors in the event logs of a server, without those that appear after every restart (data/usual_errors.yml).

Every server logs a few more of its own after each start, but not during the day. Therefore the minutes after its last
start show what is normal there, in addition to the day before an update.
"""

import textwrap
from collections import Counter
from collections.abc import Iterable, Mapping
from typing import NotRequired, TypedDict

from ...hosts.models import Event
from ...hosts.own_events import own_events
from ...hosts.session import Session
from ..catalogue.builds import load_data

LOGS = ("Application", "System")
_MAX_ERRORS = 5000
"""Newest errors of a log that are read. The normal ones are among them."""
_MAX_TEXT_LENGTH = 120
_STARTUP_SECONDS = 1800.0
"""Seconds after a start in which its errors are logged. The services of Exchange take some minutes [R]."""


class _UsualError(TypedDict):
    """An entry of data/usual_errors.yml, which explains the keys."""

    sources: list[str]
    ids: list[int]
    about: NotRequired[str]
    service: NotRequired[str]


def read(session: Session, since: float, started: float | None = None, *, until: float | None = None) -> dict[str, str]:
    """Return each kind of error since a time: source and number -> count and beginning of the newest. Raises HostError.

    ``started``: when Windows was started. Errors from the minutes after that count, too.
    """
    errors = [
        event for log in LOGS for event in session.events(log, since=since, until=until, limit=_MAX_ERRORS, errors=True)
    ]
    if started is not None and started < since:
        until = min(started + _STARTUP_SECONDS, since)
        for log in LOGS:
            errors += session.events(log, since=started, until=until, limit=_MAX_ERRORS, errors=True)
    errors = own_events(session, errors)
    # The services are only read if an entry may name one in another language.
    unexplained = [event for event in errors if not _is_usual(event, {})]
    needs_display_names = any(
        "service" in usual_error for event in unexplained for usual_error in _usual_errors_like(event)
    )
    services = session.all_services().values() if needs_display_names else ()
    display_names = {service.name.casefold(): service.display_name for service in services if service.display_name}
    return summarise_errors(errors, display_names)


def summarise_errors(events: Iterable[Event], display_names: Mapping[str, str]) -> dict[str, str]:
    """Return source and number -> count and beginning of the newest. Pure.

    ``events``: newest of a kind first. ``display_names``: of the host's services, by their names in lower case.
    """
    counts: Counter[str] = Counter()
    texts: dict[str, str] = {}
    for event in events:
        if not _is_usual(event, display_names):
            name = f"{event.source} {event.id}"
            counts[name] += 1
            first_line = event.text.partition("\n")[0].strip().rstrip(".")
            texts.setdefault(name, textwrap.shorten(first_line, _MAX_TEXT_LENGTH, placeholder=" [...]"))
    return {name: f"{count} times: {texts[name]}" if count > 1 else texts[name] for name, count in counts.items()}


def _is_usual(event: Event, display_names: Mapping[str, str]) -> bool:
    for usual_error in _usual_errors_like(event):
        about = usual_error.get("about", "")
        if about in event.text or display_names.get(usual_error.get("service", "").casefold(), about) in event.text:
            return True
    return False


def _usual_errors_like(event: Event) -> list[_UsualError]:
    """Return the usual errors with the source and number of an entry."""
    return [
        usual_error
        for usual_error in load_data("usual_errors.yml")
        if event.id in usual_error["ids"] and event.source.casefold() in map(str.casefold, usual_error["sources"])
    ]
