# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read who has requested the state of a server component: from Get-ServerComponentState, or from the registry.

A shell of Exchange 2013 shows only the name of a type for each request [V, exported from 2013 CU23]. It may also be the
shell through which a newer server is read, so the form of the answer decides, and never a version.
"""

from contextlib import suppress

from ...cmdlets import values
from ...cmdlets.result_fields import Answer
from ...formats.components import (
    ACTIVE,
    MAINTENANCE_COMPONENTS,
    SERVER_WIDE_OFFLINE,
    SETUP_COMPONENTS,
    UNREADABLE_STATE,
    ComponentStates,
    by_requester,
    merge_requests,
    registry_explains,
)
from ...hosts.errors import Refused, Unreadable
from ...hosts.session import Session
from ...wording.names import ByName, spelled_as_in
from ..catalogue.request_values import STATES_KEY, parse_request


def read_registry(session: Session) -> ComponentStates | None:
    """Return all requests in the registry of a server, or None if it cannot be read."""
    try:
        keys = session.registry_read(trees=[STATES_KEY]).tree(STATES_KEY) or {}
    except Refused, Unreadable:
        return None
    return {
        spelled_as_in(component, (*MAINTENANCE_COMPONENTS, *SETUP_COMPONENTS)): by_requester(
            (name, _state_in(text)) for name, text in key.known_fields().items() if name
        )
        for component, key in keys.items()
        if component
    }


def _state_in(text: str) -> str:
    with suppress(Unreadable):
        return parse_request(text).state
    return UNREADABLE_STATE


def hides_requesters(row: Answer) -> bool:
    """Return whether a component is not active, and the shell does not name its requests. Raises NotKnown."""
    return values.requesters(row["LocalStates"]) is None and row["State"] != ACTIVE


def follows_server(row: Answer) -> bool:
    """Return whether a component needs no request of its own to be inactive, because the whole server is offline."""
    return row["Component"] != SERVER_WIDE_OFFLINE and bool(row.value("ServerWideOfflineIsOffline"))


def known_requesters(row: Answer) -> dict[str, str]:
    """Return requester -> requested state of a component, as far as the shell names them."""
    return merge_requests(
        row.value("State"),
        registry=values.requesters(row.value("LocalStates")),
        directory=values.requesters(row.value("RemoteStates")),
    )


def requesters(row: Answer, registry: ComponentStates | None) -> dict[str, str]:
    """Return requester -> requested state of a component. Raises Unreadable if neither shell nor registry tells."""
    if not hides_requesters(row):
        return known_requesters(row)
    component = row["Component"]
    requests = ByName(registry or {}).get(component, {})
    if not registry_explains(requests, len(row["LocalStates"]), row["State"], follows_server=follows_server(row)):
        raise Unreadable(
            f"the requesters of the state of {component} cannot be read: the shell does not name them, and the "
            f"server's registry does not explain why it is {row['State']}",
            remedy="compare LocalStates and RemoteStates of Get-ServerComponentState, in the Exchange Management "
            f'Shell, with reg query "{STATES_KEY}" /s on the server',
        )
    return dict(requests)
