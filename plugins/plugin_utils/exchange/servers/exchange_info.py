# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Exchange on a host: product, level and hotfixes, and its version of Windows."""

import re
from collections.abc import Collection, Mapping

from ...formats.host import CLUSTER_SERVICE, Exchange, no_exchange
from ...hosts import pending_renames
from ...hosts.computer import COMPUTER_NAME_KEY
from ...hosts.console.machine import BOOT_TIME
from ...hosts.hotfix_dates import newest_installation
from ...hosts.registry_fields import Key
from ...hosts.session import Answers, RegistryReading, Session
from ...wording.names import is_among
from ..catalogue import modern_exchange
from ..catalogue.builds import product_of_services_version, service_pack_of, version_of, version_shown
from ..catalogue.known_services import exchange_services
from ..catalogue.modern_exchange import (
    INSTALLED_KEYS,
    MODERN_WINDOWS,
    ON_DEMAND_SERVICES,
    TOOLS,
    own_services,
    product_and_cu,
    read_installed,
)
from ..catalogue.security_updates import release_of
from ..directory.nearest_controller import NETWORK_KEY
from ..maintenance.default_start_types import wrongly_disabled_services
from .hotfix_keys import find_hotfixes, find_later_releases, hotfix_questions, read_hotfix_keys

SETUP_KEY = r"HKLM\SOFTWARE\Microsoft\Exchange\Setup"
WINDOWS_KEY = r"HKLM\SOFTWARE\Microsoft\Windows NT\CurrentVersion"
PRODUCT_OPTIONS_KEY = r"HKLM\SYSTEM\CurrentControlSet\Control\ProductOptions"
SESSION_MANAGER_KEY = r"HKLM\SYSTEM\CurrentControlSet\Control\Session Manager"
SITE_KEY = r"HKLM\SYSTEM\CurrentControlSet\Services\Netlogon\Parameters"
"""Key with the computer's site in Active Directory: ``DynamicSiteName``, or ``SiteName`` if it was set by hand [V,
Microsoft's reference of the registry]."""
SUITE_KEY = r"HKLM\SOFTWARE\Microsoft\SmallBusinessServer"
"""Key of Small Business Server; its ServicePackNumber is [V] for 2003 (a team blog), [R] for 2000."""
REBOOT_KEY = r"HKLM\SOFTWARE\Microsoft\Windows\CurrentVersion\Component Based Servicing\RebootPending"
"""Key that exists while an update of a modern Windows waits for a restart [V]."""
UPDATE_REBOOT_KEY = r"HKLM\SOFTWARE\Microsoft\Windows\CurrentVersion\WindowsUpdate\Auto Update\RebootRequired"
"""Exists while an update by Windows Update needs a restart [V, Get-ServerRebootPending.ps1 of CSS-Exchange]."""
SYSTEMS = {"4.0": "nt4", "5.0": "2000", "5.1": "xp", "5.2": "server2003"}
"""CurrentVersion of Windows -> our name."""
WORKSTATION = "workstation"
"""Client Windows since 7, which can have only the management tools [V, Microsoft's page on installing them]. Some of
its builds are also those of servers; ``InstallationType`` distinguishes them [V, many public scripts]."""
MODERN_SYSTEMS = frozenset({*MODERN_WINDOWS.values(), WORKSTATION})
"""Versions of Windows on which Exchange 2013 or later can be installed."""
_SERVICE_HOST = "MSExchangeServiceHost"
"""A service that runs on servers of every role until an installer stops it."""


def read_exchange(session: Session, hotfixes: Collection[str] | None = None) -> Exchange:
    """Return the facts of Exchange and Windows on a host, in a few round trips.

    ``hotfixes``: the only ones that the caller looks for. Others may then be missing, which saves time over RPC.
    """
    questions: dict[str, list[str]] = {
        "values": [
            SETUP_KEY,
            modern_exchange.SETUP_KEY,
            WINDOWS_KEY,
            PRODUCT_OPTIONS_KEY,
            SESSION_MANAGER_KEY,
            COMPUTER_NAME_KEY,
            NETWORK_KEY,
            SUITE_KEY,
        ],
        **hotfix_questions(session),
        "services": [*exchange_services(), CLUSTER_SERVICE],
    }

    modern_keys = [] if session.is_legacy else [REBOOT_KEY, *INSTALLED_KEYS]
    all_questions = {**questions, "values": [*questions["values"], *modern_keys]}
    session.ask_ahead([BOOT_TIME], **all_questions)
    answers = session.ask(**questions)

    exchange: Exchange = {**_describe(session, answers, hotfixes), "boot_time": session.boot_time()}
    if exchange["os"]["name"] in MODERN_SYSTEMS:
        dates = session.windows_update_dates()
        exchange["hotfixes"] = sorted({*exchange["hotfixes"], *dates})
        exchange["windows_build"] = windows_build(answers.registry.key(WINDOWS_KEY))
        exchange["windows_updated"] = newest_installation(dates.values())
        exchange["pending_restart"] |= session.registry_key(REBOOT_KEY).exists
        exchange = _with_modern_exchange(session, exchange)

    store = _store_path(answers.registry) if exchange["installed"] else None
    if store:
        exchange["store_version"] = session.file_version(store)
    return exchange


def _with_modern_exchange(session: Session, exchange: Exchange) -> Exchange:
    """Return the facts with what is specific to Exchange 2013 or later, if the host has it.

    Its Cluster service serves the DAG, not Exchange itself. On a computer with only the management tools it has
    another purpose.
    """
    version_facts = _with_modern_version(session, exchange)
    if version_facts is None:
        return exchange

    all_services = session.all_services()
    # The tools have no services. Services of Windows on such a computer have other purposes, and may be off on purpose.
    services = {} if version_facts["role"] == TOOLS else own_services(all_services)
    has_stopped = _SERVICE_HOST in services and services[_SERVICE_HOST].state == "stopped"
    if has_stopped and not version_facts["unfinished_setup"]:
        version_facts["unfinished_setup"] = modern_exchange.read_unfinished_setup(session)

    # On a healthy server, those that Windows starts on demand are stopped.
    expected_services = {
        name: service
        for name, service in services.items()
        if not is_among(name, ON_DEMAND_SERVICES) or service.start_type == "disabled"
    }

    return {
        **version_facts,
        "installed": True,
        "clustered": False,
        "member": exchange["clustered"] and version_facts["role"] != TOOLS,
        "left_disabled": wrongly_disabled_services(services),
        "services": {
            name: {"state": service.state, "start_type": service.start_type}
            for name, service in expected_services.items()
        },
        "site": _read_site(session) if version_facts["role"] == TOOLS else None,
    }


def _read_site(session: Session) -> str | None:
    """Return the site of the computer, which the directory only has for servers."""
    netlogon = session.registry_key(SITE_KEY)
    site: str | None = netlogon.value("SiteName") or netlogon.value("DynamicSiteName")
    return site


def _with_modern_version(session: Session, exchange: Exchange) -> Exchange | None:
    installed = read_installed(session)
    if installed is None:
        return None
    version = installed.build.rsplit(".", 2)[0]
    build = ".".join(installed.build.split(".")[2:])
    return {
        **exchange,
        "product": installed.product,
        "version": version,
        "version_shown": f"Version {version} (Build {build})",
        "build": installed.build,
        "service_pack": 0,
        "cumulative_update": product_and_cu(installed.build)[1],
        "security_update": release_of(installed.build),
        "unfinished_setup": installed.unfinished,
        "role": installed.role,
    }


def _store_path(registry: RegistryReading) -> str | None:
    """Return the path of ``store.exe``."""
    root = _install_root(registry.key(SETUP_KEY))
    return f"{root}\\bin\\store.exe" if root else None


def exchange_folder(registry: RegistryReading) -> str | None:
    """Return the folder of Exchange, which has a key of its own since 2013."""
    modern_folder = modern_exchange.installation_folder(registry.key(modern_exchange.SETUP_KEY))
    return modern_folder or registry.key(SETUP_KEY).value("Services")


def pending_renames_and_folders(registry: RegistryReading) -> tuple[list[tuple[str, str]], list[str]]:
    """Return the files to be renamed or deleted at the next start, and the folders of Windows and Exchange."""
    folders = [registry.key(WINDOWS_KEY).value("SystemRoot", ""), exchange_folder(registry) or ""]
    return _pending_renames(registry.key(SESSION_MANAGER_KEY)), folders


def read_pending_renames(session: Session) -> set[tuple[str, str]]:
    """Return every file that is renamed or deleted at the next start, with its new name."""
    return set(_pending_renames(session.registry_key(SESSION_MANAGER_KEY)))


def _pending_renames(session_manager: Key) -> list[tuple[str, str]]:
    return pending_renames.pairs(session_manager.value("PendingFileRenameOperations", []))


def exchange_root(session: Session) -> str | None:
    """Return the folder in which Exchange was installed, or None if Setup has saved none."""
    return _install_root(session.registry_key(SETUP_KEY))


def _install_root(setup: Key) -> str | None:
    """Return the install root that Setup has saved (``Services`` [V] KB texts)."""
    root: str = setup.value("Services", "").rstrip("\\")
    return root if re.match(r"[A-Za-z]:\\", root) else None


def _describe(session: Session, answers: Answers, hotfixes: Collection[str] | None) -> Exchange:
    registry = answers.registry
    services = answers.services
    windows = registry.key(WINDOWS_KEY)

    has_exchange_service = any(
        entry.get("evidence") and name in services for name, entry in exchange_services().items()
    )
    version_facts = _version_facts(session, registry, hotfixes, installed=has_exchange_service)
    product = version_facts["product"]
    build = int(version_facts["build"]) if version_facts["build"] else None

    cluster = services.get(CLUSTER_SERVICE)
    edition = _edition(registry.key(PRODUCT_OPTIONS_KEY).value("ProductSuite", []), services)
    renames, folders = pending_renames_and_folders(registry)

    exchange: Exchange = {
        "computer_name": registry.key(COMPUTER_NAME_KEY).value("ComputerName", "").upper() or None,
        "domain": registry.key(NETWORK_KEY).value("Domain", "").lower() or None,
        "installed": product is not None,
        "product": product,
        "version": version_of(product) if product else None,
        "version_shown": version_shown(product, version_facts["service_pack"] or 0, build) if product else None,
        "build": version_facts["build"],
        "service_pack": version_facts["service_pack"],
        "cumulative_update": None,
        "security_update": None,
        "unfinished_setup": "",
        "role": None,
        "hotfixes": version_facts["hotfixes"],
        "earlier_hotfixes": version_facts["earlier_hotfixes"],
        "edition": edition,
        "suite_service_pack": _suite_level(registry) if edition == "small_business" else None,
        "os": {
            "name": system_name(windows) or "unknown",
            "version": windows["CurrentVersion"],
            "build": windows.value("CurrentBuildNumber", 0),
            # "Service Pack 2": only the digits, because the words may be translated.
            "service_pack": int(re.sub(r"\D", "", windows.value("CSDVersion", "")) or 0),
        },
        # Enterprise editions of Server 2003 include the service, which only a node has enabled [I, MS-CMRP 3.1.3.2].
        "clustered": cluster is not None and not (cluster.state == "stopped" and cluster.start_type == "disabled"),
        "member": False,
        "services": {
            name: {"state": service.state, "start_type": service.start_type} for name, service in services.items()
        },
        "pending_restart": any(pending_renames.affects_folders(entry, folders) for entry in renames),
        "store_version": None,
    }
    if "later_releases" in version_facts:
        exchange["later_releases"] = version_facts["later_releases"]
        exchange["release_numbers"] = version_facts["release_numbers"]
    return exchange


def windows_build(windows: Key) -> str | None:
    """Return the build with its last number, such as 20348.5870, from ``WINDOWS_KEY``. Server 2012 R2 may have none."""
    revision = windows.value("UBR")
    return f"{windows.value('CurrentBuildNumber')}.{revision}" if revision else None


def system_name(windows: Key) -> str | None:
    """Return our name for a Windows, from its ``WINDOWS_KEY``, or None if there is none."""
    version = windows.value("CurrentVersion", "")
    if windows.value("InstallationType", "").casefold() == "client" and version >= "6.1":
        return WORKSTATION
    return SYSTEMS.get(version) or MODERN_WINDOWS.get(windows.value("CurrentBuildNumber"))


def _edition(suites: list[str], services: Mapping[str, object]) -> str | None:
    """Return the edition: small_business, conferencing or None.

    On SBS, ProductSuite contains "Small Business" or "Small Business(Restricted)" [V for the names, Microsoft's
    reference of WMI]. Conferencing Server has services of its own.
    """
    if any(suite.startswith("Small Business") for suite in suites):
        return "small_business"
    conferencing_services = (
        name for name, entry in exchange_services().items() if entry.get("edition") == "conferencing"
    )
    return "conferencing" if any(name in services for name in conferencing_services) else None


def _suite_level(registry: RegistryReading) -> int | None:
    """Return the service pack of Small Business Server: 0 if its key has none, None if there is no such key."""
    suite = registry.key(SUITE_KEY)
    return suite.value("ServicePackNumber", 0) if suite.exists else None


def _level(product: str | None, setup: Key) -> tuple[int | None, int | None]:
    """Return service pack and build.

    ``ServicePackNumber`` is documented. It is not documented that every service pack updates ``NewestBuild``, so the
    build is the higher of that and ``ServicePackBuild``.
    """
    if product is None:
        return None, None
    build = max(setup.value("NewestBuild", 0), setup.value("ServicePackBuild", 0)) or None
    number: int | None = setup.value("ServicePackNumber")
    if number is None:
        # A missing number means RTM, as documented, unless only a service pack has that build.
        number = (service_pack_of(product, build) or 0) if build else 0
    return number, build


def read_version_facts(session: Session, hotfixes: Collection[str] | None = None) -> Exchange:
    """Return ``product``, ``service_pack``, ``build`` and ``hotfixes``, in one round trip, to prove an update.

    The other keys may be empty. Unlike ``read_exchange`` this reads no services, so the host must be known to have
    Exchange. ``hotfixes``: as there.
    """
    registry = session.registry_read([SETUP_KEY], **hotfix_questions(session))
    version_facts = _version_facts(session, registry, hotfixes, installed=True)
    if version_facts["product"]:
        return version_facts
    return _with_modern_version(session, version_facts) or version_facts


def _version_facts(
    session: Session, registry: RegistryReading, needed_hotfixes: Collection[str] | None, *, installed: bool
) -> Exchange:
    setup = registry.key(SETUP_KEY)
    product = product_of_services_version(setup.value("Services Version", 0)) if installed else None
    service_pack, build = _level(product, setup)
    updates, flat = read_hotfix_keys(session, registry, product, needed_hotfixes)
    hotfixes, earlier = find_hotfixes(updates, flat, product, service_pack)
    facts: Exchange = {
        **no_exchange(),
        "product": product,
        "service_pack": service_pack,
        "build": build,
        "hotfixes": hotfixes,
        "earlier_hotfixes": earlier,
    }
    if later_releases := find_later_releases(updates, flat, product, service_pack):
        facts["later_releases"] = sorted(later_releases)
        facts["release_numbers"] = later_releases
    return facts
