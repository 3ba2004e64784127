# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
r"""The servers on a host that accept mail, with their folders, and a mailbox that may get test messages.

Up to Exchange 2003, the queue is a folder with a file for each message:

* Exchange 2000 and 2003: ``Mailroot\vsi 1\Queue`` below the program's folder, unless the directory names another one
  (msExchSmtpQueueDirectory). [V: KB 321757; Exchange Server Analyzer]
* Exchange 5.5: ``In`` below the folder that the Internet Mail Service has in its registry key. [V: Q197792] Without
  that service the server has no SMTP.
"""

from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, replace

from ..cmdlets.shell import ExchangeShell
from ..exchange.catalogue import modern_exchange
from ..exchange.servers import health_mailbox
from ..exchange.servers.exchange_info import SETUP_KEY
from ..formats.host import CLUSTER_SERVICE, DirectoryServer
from ..formats.mail_tests import MailTest
from ..hosts.computer import computer_name
from ..hosts.errors import HostError
from ..hosts.session import Session
from ..legacy_loader import legacy_for_host

_INTERNET_MAIL = "MSExchangeIMC"
_DIRECTORY_55 = "MSExchangeDS"
_TRANSPORT = "MSExchangeTransport"
_STORE = "MSExchangeIS"
_INTERNET_MAIL_KEY = rf"HKLM\SYSTEM\CurrentControlSet\Services\{_INTERNET_MAIL}\Parameters"
_QUEUE = r"Mailroot\vsi 1\Queue"
_PICKUP = r"TransportRoles\Pickup"
"""Since Exchange 2013, below the program's folder [V, Microsoft's "Pickup directory and Replay directory"]."""


@dataclass(frozen=True)
class MailServer:
    """A server or a virtual server."""

    name: str
    address: str
    queues: Sequence[str] = ()
    """The folders of its queue, up to Exchange 2003."""
    pickup: str = ""
    """Its Pickup folder."""
    mailbox: str = ""
    """The address of a mailbox that Exchange keeps for itself."""
    mailbox_server: str = ""
    """Since Exchange 2013: the server that delivers to that mailbox, and logs the delivery."""
    why_no_mailbox: str = "no system mailbox is known"
    why_no_mail: str = ""
    """Why it takes no mail at all."""
    has_tracking_logs: bool = False
    has_no_database: bool = False
    """Since Exchange 2013: its messages go to another server, which may be in its own update."""

    def result(self, result: str, why: str = "", waiting: int | None = None) -> MailTest:
        """Return a test of this server."""
        return {"server": self.name, "address": self.address, "result": result, "why": why, "waiting": waiting}


def read_mail_servers(
    session: Session,
    address: str,
    directory: Mapping[str, DirectoryServer],
    queues: Mapping[str, Sequence[str]] | None = None,
) -> list[MailServer]:
    """Return the servers on a host: the host itself, or the virtual servers that are online on it.

    ``address``: that of the host. ``directory``: the servers in Active Directory. ``queues``: server's name in capitals
    -> the folders of its queues, in place of those in the directory.
    """
    answers = session.ask(
        values=[modern_exchange.SETUP_KEY, SETUP_KEY, _INTERNET_MAIL_KEY],
        services=[_TRANSPORT, _STORE, CLUSTER_SERVICE, _INTERNET_MAIL, _DIRECTORY_55],
    )
    if folder := modern_exchange.installation_folder(answers.registry.key(modern_exchange.SETUP_KEY)):
        return [_modern_server(session.host, address, folder, answers.services)]

    is_exchange_55 = _DIRECTORY_55 in answers.services
    root = answers.registry.key(_INTERNET_MAIL_KEY).value("RootDir")

    def describe(name: str, address: str, network_name: str, usual_queues: Sequence[str] = ()) -> MailServer:
        if is_exchange_55:
            why_no_mail = "" if _INTERNET_MAIL in answers.services else "it has no Internet Mail Service"
            return MailServer(name, address, [rf"{root}\In"] if root else [], why_no_mail=why_no_mail)
        given_queues = (queues or {}).get(network_name.upper())
        entry = directory.get(network_name.upper())
        if entry is None:
            reason = "its System Attendant was not read from Active Directory"
            return MailServer(name, address, given_queues or usual_queues, why_no_mailbox=reason)
        folders = given_queues or entry.get("queues") or usual_queues
        return MailServer(name, address, folders, entry.get("pickup", ""), _system_attendant(entry, directory))

    cluster = answers.services.get(CLUSTER_SERVICE)
    legacy = legacy_for_host(session)
    if legacy and cluster is not None and cluster.start_type != "disabled":
        return [describe(*virtual_server) for virtual_server in legacy.virtual_servers_on_node(session, cluster.state)]
    programs = answers.registry.key(SETUP_KEY).value("Services")
    return [describe(session.host, address, computer_name(session), [rf"{programs}\{_QUEUE}"] if programs else [])]


def _system_attendant(server: DirectoryServer, directory: Mapping[str, DirectoryServer]) -> str:
    """Return the address of a server's System Attendant. A front-end, whose store is often off, gets a back-end's."""
    if not server["front_end"]:
        return server.get("attendant", "")
    back_ends = [
        other
        for other in directory.values()
        if not other["front_end"] and other["organization"] == server["organization"] and other.get("queues")
    ]
    return min((other["attendant"] for other in back_ends if "attendant" in other), default="")


def _modern_server(name: str, address: str, folder: str, services: Collection[str]) -> MailServer:
    return MailServer(
        name,
        address,
        pickup=rf"{folder}\{_PICKUP}" if _TRANSPORT in services else "",
        why_no_mailbox="no Mailbox server can be asked for a health mailbox",
        has_tracking_logs=True,
        has_no_database=_STORE not in services,
    )


def with_health_mailbox(session: Session, server: MailServer, shell: ExchangeShell | None) -> MailServer:
    """Return a server of Exchange 2013 or later with a mailbox, if possible in a database of its own."""
    if shell is None or not server.has_tracking_logs:
        return server
    name = computer_name(session)
    try:
        own_databases = [] if server.has_no_database else health_mailbox.databases_of(shell, name)
        server = replace(server, has_no_database=not own_databases)
        mailbox = health_mailbox.find_health_mailbox(shell, own_databases or health_mailbox.all_databases(shell))
    except HostError as error:
        return replace(server, why_no_mailbox=f"no health mailbox can be read: {error.message}")
    return replace(
        server,
        mailbox=mailbox.address,
        mailbox_server=mailbox.server,
        why_no_mailbox="no mounted database has a health mailbox",
    )
