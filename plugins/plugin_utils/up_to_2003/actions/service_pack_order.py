# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Keeps a user's own tasks to the order of service packs in KB 328839, which a run has from its plan."""

from collections.abc import Callable, Mapping
from contextlib import AbstractContextManager

from ...exchange.installer import install
from ...exchange.installer.outcome import shows_whole_update
from ...exchange.servers.exchange_info import read_exchange, read_version_facts
from ...exchange.servers.hotfix_keys import NO_HOTFIXES
from ...formats.host import DirectoryServer
from ...formats.update import Update
from ...hosts.computer import computer_name
from ...hosts.errors import HostError, Refused
from ...hosts.session import Session
from ...updates.levels import describe_service_pack
from ...updates.procedures import procedure_for, procedure_of
from ...wording.lists import summarise_names
from ...wording.servers import same_server, short
from ..cluster.model import ClusterState

OpenNode = Callable[[str], AbstractContextManager[Session]]
"""Opens a session to another node by its name. Raises HostError."""


def check_move(session: Session, state: ClusterState, *, group: str, node: str, open_node: OpenNode) -> None:
    """Raise Refused if a running virtual server would go to a node with an older service pack (the note at step 12).

    A running store has the version of its node, so the directory is not needed.
    """
    name = state.find_group(group) or ""
    owner = state.groups[name].owner
    target = state.find_node(node) or ""
    if owner == target or not (state.groups[name].virtual_server and state.is_in_service(name)):
        return

    try:
        product, needed = _read_version(session, owner, open_node)
        found = _read_version(session, target, open_node)[1]
    except HostError as error:
        session.caller.warnings.append(f"The service packs of {owner} and {target} were not compared: {error.message}")
        return

    # Only Exchange 5.5 keeps its group on a node during that node's Setup.
    if not procedure_of(product).needs_empty_node:
        needed = _after_earlier_tasks(session, owner, needed)
    if _after_earlier_tasks(session, target, found) < needed:
        raise Refused(
            f"{name} is not moved: it runs with {describe_service_pack(needed)} on {owner}, and cannot start on "
            f"{target}, which has {describe_service_pack(found)} (KB 328839)",
            remedy=f"Update {target} first. To move it all the same, add force: true.",
        )


def check_front_ends(
    session: Session, update: Update, read_directory: Callable[[], Mapping[str, DirectoryServer]]
) -> None:
    """Raise Refused before a back-end begins a service pack that the directory does not show on every front-end."""
    if not procedure_for(update).front_end_role or _has_begun(session, update):
        return
    try:
        servers = read_directory()
    except HostError as error:
        session.caller.warnings.append(f"The service packs of the front-ends were not checked: {error.message}")
        return

    own = servers.get(short(computer_name(session)))
    if own and own["front_end"]:
        return
    organization = own["organization"] if own else None
    older = [
        name
        for name, server in sorted(servers.items())
        if server["front_end"] and server["product"] == update["product"]
        if organization is None or server["organization"] in (None, organization)
        if _after_earlier_tasks(session, name, server["service_pack"] or 0) < update["result"]["service_pack"]
    ]
    if older:
        raise Refused(
            f"{update['title']} is not installed on the back-end {session.host}: front-ends come first (KB 328839), "
            f"and Active Directory does not show it on {summarise_names(older)}",
            remedy="Update the front-ends first. If they have it, or are gone for good, add force: true.",
        )


def remember_in_check_mode(session: Session, update: Update) -> None:
    """Let the later tasks of check mode count the host as having this service pack."""
    if session.read_only:
        session.run_facts.save(_fact(computer_name(session)), str(update["result"]["service_pack"]).encode())


def _after_earlier_tasks(session: Session, server: str, service_pack: int) -> int:
    """Return the service pack of a server, or in check mode the one that an earlier task would have installed."""
    remembered = session.run_facts.load(_fact(server)) if session.read_only else None
    return max(service_pack, int(remembered or 0))


def _fact(server: str) -> str:
    return f"the service pack that {short(server)} would have"


def _read_version(session: Session, node: str, open_node: OpenNode) -> tuple[str | None, int]:
    """Return the product and the service pack in the registry of a node. Raises HostError."""
    if same_server(node, computer_name(session)):
        version = read_version_facts(session, NO_HOTFIXES)
    else:
        with open_node(node) as other:
            other.use_short_timeout()
            version = read_version_facts(other, NO_HOTFIXES)
    return version["product"], version["service_pack"] or 0


def _has_begun(session: Session, update: Update) -> bool:
    """Return whether Setup has been started on the host, or an operator has been asked for it."""
    exchange = read_exchange(session)
    if shows_whole_update(update, exchange):
        return True
    installation = install.observe(session, update, exchange)
    return installation["phase"] != "none" or "attempt" in installation
