# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Exchange 2013 and later on a host: its product, and its build including the last security update."""

import re
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from typing import Final

from ...formats.host import Exchange
from ...formats.states import ServerRole
from ...hosts.models import Service
from ...hosts.registry_fields import Key
from ...hosts.session import Session
from ...hosts.typed_fields import NotKnown
from ...updates.service_table import MAIL_SERVICES, Trait, services_with
from ...updates.versions import version_tuple
from ...wording.names import is_among
from . import unfinished_setup
from .builds import load_data

ROLES_KEY = r"HKLM\SOFTWARE\Microsoft\ExchangeServer\v15"
"""Key with a subkey for each installed role."""
SETUP_KEY = rf"{ROLES_KEY}\Setup"
_BUILD_VALUES = ("MsiProductMajor", "MsiProductMinor", "MsiBuildMajor", "MsiBuildMinor")
REPLICATION_SERVICE = "MSExchangeRepl"
"""Service that replicates databases. Every Mailbox server has it, and no server with Exchange 2003 or earlier [V]."""
ROLES = (
    "AdminTools",
    "HubTransportRole",
    "CafeRole",
    "ClientAccessRole",
    "FrontendTransportRole",
    "MailboxRole",
    "UnifiedMessagingRole",
    "EdgeTransportRole",
)
"""Keys next to ``SETUP_KEY``, one for each role that is installed [V, names in public scripts]."""
ROLE_KEYS = tuple(f"{ROLES_KEY}\\{role}" for role in ROLES)
INSTALLED_KEYS = (SETUP_KEY, *ROLE_KEYS)
"""Registry keys that ``read_installed`` reads."""
MODERN_WINDOWS = {
    9600: "server2012r2",
    14393: "server2016",
    17763: "server2019",
    20348: "server2022",
    26100: "server2025",
}
"""Build of Windows, whose CurrentVersion has stayed at 6.3 -> our name [V, published release tables]."""
MAILBOX: Final = "mailbox"
EDGE: Final = "edge"
CLIENT_ACCESS: Final = "client_access"
"""Only Exchange 2013 has separate Client Access servers [V]."""
TOOLS: Final = "tools"
"""Role of a computer that has only the management tools. It is no server, and in no list of Exchange."""
_FIRST_SE = 2562
"""First build of Subscription Edition, which continues the numbers of Exchange 2019 [V, Microsoft's table]."""
_PRODUCTS = {(15, 0): "2013", (15, 1): "2016", (15, 2): "2019"}
_SERVICE_PREFIX = "msexchange"
_OTHER_SERVICES = frozenset(name.casefold() for name in services_with(Trait.OWN))
"""In lower case, as versions of Windows differ in it, such as mpssvc [V, exported services]."""
ON_DEMAND_SERVICES = frozenset(services_with(Trait.ON_DEMAND))
NOT_WAITED_FOR = frozenset(services_with(Trait.FOREIGN | Trait.UNNOTICED))
"""Services that are started again like those of Exchange, but not waited for."""


@dataclass(frozen=True)
class Installed:
    """Exchange 2013 or later, as installed on a host."""

    product: str
    """2013, 2016, 2019 or se."""
    build: str
    """All four parts, for example 15.2.1748.24."""
    unfinished: str = ""
    """Work that setup had not completed when it failed, ``upgrade`` or ``install``, or "" if there is none."""
    role: ServerRole = MAILBOX
    """mailbox, client_access, edge or tools."""


def describe_version(exchange: Exchange) -> str:
    """Return the result of ``read_exchange`` in words: Exchange 2019 CU15, build 15.2.1748.55."""
    tools_prefix = "the management tools of " if exchange["role"] == TOOLS else ""
    product = "Subscription Edition" if exchange["product"] == "se" else exchange["product"]
    names = " ".join(filter(None, (f"Exchange {product}", exchange["cumulative_update"])))
    release = exchange["security_update"]
    return f"{tools_prefix}{names}, build {exchange['build']}" + (f" ({release})" if release else "")


def product_of(build: str) -> str | None:
    """Return the product to which a build belongs, or None if it is older than Exchange 2013."""
    parts = version_tuple(build)
    if len(parts) != 4:
        return None
    product = _PRODUCTS.get((parts[0], parts[1]))
    return "se" if product == "2019" and parts[2] >= _FIRST_SE else product


def product_and_cu(build: str | None) -> tuple[str | None, str | None]:
    """Return product and cumulative update of ``15.2.1748.10``. The update is None if the table does not contain it."""
    product = product_of(build or "")
    table: dict[int, dict[str, str]] = load_data("cumulative_updates.yml")
    return product, table.get(version_tuple(str(build))[2], {}).get("name") if product else None


def describe_cumulative_update(build: str) -> str:
    """Return the cumulative update to which a build belongs, in short: Exchange SE RTM, or Exchange SE 15.2.3311."""
    return f"Exchange {str(product_of(build)).upper()} {cumulative_update_name(build)}"


def cumulative_update_name(build: str) -> str:
    """Return the name of a build's cumulative update, or its number if it is newer than the table."""
    return product_and_cu(build)[1] or build.rpartition(".")[0]


def build_of_serial(text: str) -> str:
    """Convert ``Version 15.2 (Build 31748.10)`` of the directory to ``15.2.1748.10``. Return "" for any other text."""
    match = re.search(r"(15\.\d+) \(\D*(3\d{4})\.(\d+)\)", text)
    return f"{match[1]}.{int(match[2]) - 30000}.{match[3]}" if match else ""


def own_services(services: Mapping[str, Service]) -> dict[str, Service]:
    """Return the services that belong to Exchange, or on which it depends and which its installers disable."""
    return {
        name: service
        for name, service in services.items()
        if name.casefold().startswith(_SERVICE_PREFIX) or name.casefold() in _OTHER_SERVICES
    }


def never_disabled_services() -> list[str]:
    """Return the services that no server does without, if its role has them."""
    return list(services_with(Trait.NEVER_DISABLED))


def lasting_services(services: Mapping[str, Service]) -> dict[str, Service]:
    """Return those of ``own_services`` that mail needs, or that run for as long as Windows does if they are enabled."""
    return {
        name: service
        for name, service in own_services(services).items()
        if is_among(name, MAIL_SERVICES)
        or not (service.start_type == "manual" or is_among(name, NOT_WAITED_FOR | ON_DEMAND_SERVICES))
    }


def stopped_by_installers(services: Mapping[str, Service]) -> dict[str, Service]:
    """Return the services that an installer of Exchange stops: its own, and others of Windows."""
    others = {name: service for name, service in services.items() if is_among(name, services_with(Trait.FOREIGN))}
    return own_services(services) | others


def installation_folder(setup: Key) -> str:
    """Return Exchange's folder from its ``SETUP_KEY``, or "" if the key has none."""
    folder: str = setup.value("MsiInstallPath", "").rstrip("\\")
    return folder


def read_installed(session: Session) -> Installed | None:
    """Return the installed Exchange 2013 or later, or None if there is none.

    The registry only has the build of the cumulative update. The version of ExSetup.exe shows security updates [V]. If
    a setup has failed after removing the old version and before installing the new one, only the keys of the roles
    remain.

    Raises NotKnown if no setup is unfinished and that version cannot be read, because the server would seem to lack its
    security updates.
    """
    setup, *roles = session.registry_keys(INSTALLED_KEYS)
    folder = installation_folder(setup)
    version = session.file_version(f"{folder}\\Bin\\ExSetup.exe") if folder else None
    build = version or _registry_build(setup)
    product = product_of(build)
    unfinished = unfinished_setup.read(session, roles, may_be_offline=False)
    if product is None:
        build = _build_from_roles(roles)
        product = product_of(build)
    if product and version is None and not unfinished:
        unread = "the version of ExSetup.exe" if folder else "MsiInstallPath"
        raise NotKnown(
            f"the Exchange build on {session.host} is unknown: {unread} cannot be read, and the registry shows "
            f"{build}, which does not reflect security updates",
            remedy=f"check whether {folder or 'the Exchange folder'}\\Bin\\ExSetup.exe exists, and run reg query "
            f'"{SETUP_KEY}" on the server as the connection\'s account',
        )
    return Installed(product, build, unfinished, _role(setup, roles)) if product else None


def read_unfinished_setup(session: Session) -> str:
    """Return ``Installed.unfinished`` for a server that may be offline. This also works while WMI is off."""
    _setup, *roles = session.registry_keys(INSTALLED_KEYS)
    return unfinished_setup.read(session, roles, may_be_offline=True)


def has_tools_alone(session: Session) -> bool:
    """Return whether the host has only the management tools of Exchange 2013 or later."""
    return role_of(session) == TOOLS


def role_of(session: Session) -> ServerRole:
    """Return the role of a host with Exchange 2013 or later, as in ``Installed``. Raises Unreadable."""
    setup, *roles = session.registry_keys(INSTALLED_KEYS)
    return _role(setup, roles)


def _role(setup: Key, keys: Sequence[Key]) -> ServerRole:
    """Return the role of the server, from ``SETUP_KEY`` and the keys of ``ROLES``.

    If there are only the tools, setup has not written a value ``Services`` [V, Confirm-ExchangeShell.ps1 of
    CSS-Exchange].
    """
    installed_roles = {name for name, key in zip(ROLES, keys, strict=True) if key.exists}
    if "EdgeTransportRole" in installed_roles:
        return EDGE
    if setup.exists and installed_roles == {"AdminTools"} and "Services" not in setup:
        return TOOLS
    return CLIENT_ACCESS if "CafeRole" in installed_roles and "MailboxRole" not in installed_roles else MAILBOX


def _build_from_roles(roles: Iterable[Key]) -> str:
    """Return the newest version in the keys of the roles, which setup writes itself, or "" if there is none."""
    versions = [role.value(name, "") for role in roles for name in ("ConfiguredVersion", "UnpackedVersion")]
    return max(versions, key=version_tuple, default="")


def _registry_build(setup: Key) -> str:
    return ".".join(str(setup.value(part, "")) for part in _BUILD_VALUES)
