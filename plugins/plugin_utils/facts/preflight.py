# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The facts that the preflight checks need from a host, read in few round trips. Nothing is changed.

Each part is read separately. If a part cannot be read, it is None, with the reason in ``problems``, and its check
reports that. Only a host that does not respond at all is an error.
"""

from collections.abc import Callable, Mapping, Sequence

from ..cmdlets import local_shell
from ..exchange.catalogue import modern_exchange
from ..exchange.directory.nearest_controller import NETWORK_KEY
from ..exchange.installer.package_sources import NAME_KEY, SHARES_KEY, packages_on_own_shares
from ..exchange.maintenance.running_installers import read_installer
from ..exchange.servers import certificates
from ..exchange.servers.exchange_info import (
    MODERN_SYSTEMS,
    REBOOT_KEY,
    SESSION_MANAGER_KEY,
    SETUP_KEY,
    UPDATE_REBOOT_KEY,
    WINDOWS_KEY,
    exchange_folder,
    pending_renames_and_folders,
    system_name,
    windows_build,
)
from ..formats.host import BackupEvidence, PreflightFacts, SourceFile
from ..formats.update import Update
from ..gates.concurrent_work import HARMLESS_FILE_RENAMES
from ..hosts import pending_renames
from ..hosts.console import command_processor
from ..hosts.errors import HostError, Unreachable
from ..hosts.models import Service
from ..hosts.own_events import own_events
from ..hosts.registry_fields import Key
from ..hosts.session import RegistryReading, Session
from ..legacy_loader import legacy_for_host
from ..updates.waiting_restart import SERVICING_RESTART_REASON
from ..updates.windows_calls import WINDOWS_UPDATE_RESTART_REASON
from . import backup_evidence, drives

CODE_PAGE_KEY = r"HKLM\SYSTEM\CurrentControlSet\Control\Nls\CodePage"
LANGUAGE_KEY = r"HKLM\SYSTEM\CurrentControlSet\Control\Nls\Language"
UPDATES_KEY = r"HKLM\SOFTWARE\Microsoft\Updates"
"""``UpdateExeVolatile`` is not 0 while an update of Windows needs a restart [V, public scripts that test for one]."""
VOLATILE_KEY = UPDATES_KEY + r"\UpdateExeVolatile"
"""Since Exchange 2013 its ``Flags`` mean the same [V, Get-ServerRebootPending.ps1 of microsoft/CSS-Exchange]."""
RPC_KEY = r"HKLM\SOFTWARE\Microsoft\Rpc"
"""Its ``EpmapSavedContextCap`` is the workaround for the updates of Windows of October 2026 (harmful_updates.yml)."""
LSA_KEY = r"HKLM\SYSTEM\CurrentControlSet\Control\Lsa"
"""``DisableDomainCreds`` is 1 if the policy "Network access: Do not allow storage of passwords and credentials for
network authentication" is set [V, published security templates]. Then no task can have a password.
"""
AUTOMATIC_UPDATES_KEY = r"HKLM\SOFTWARE\Policies\Microsoft\Windows\WindowsUpdate\AU"
"""With ``AUOptions`` 4, Windows installs updates on a schedule and restarts, unless ``NoAutoUpdate`` is 1. With
``UseWUServer`` 1, it asks a WSUS, also that of Configuration Manager [R]."""
UPDATE_SOURCES_KEY = r"HKLM\SOFTWARE\Microsoft\Windows\CurrentVersion\WindowsUpdate\Services"
"""Its ``DefaultService`` is Microsoft Update if the server gets "updates for other Microsoft products" [V, public
scripts that set and test this; Microsoft does not document it]."""
_MICROSOFT_UPDATE = "7971f918-a847-4430-9279-4a52d1efe18d"
QUORUM_KEY = r"HKLM\Cluster\Quorum"
PRIVILEGED_KEY = r"HKU\S-1-5-19"
"""Readable only by administrators. It always exists on XP and later [I, many public scripts test for elevation so]."""
TERMINAL_KEY = r"HKLM\SYSTEM\CurrentControlSet\Control\Terminal Server"
"""``TSAppCompat`` is 1 on an application server of Windows 2000, and 0 in remote administration mode [I, the class
COSVersion and other public programs distinguish the modes by it]."""
WEB_KEY = r"HKLM\SYSTEM\CurrentControlSet\Services\HTTP\Parameters\SslBindingInfo"
"""Contains a key for each address and port on which HTTP.SYS, and therefore IIS, uses TLS, such as ``0.0.0.0:443`` [V,
"SSL bindings are randomly getting deleted", Microsoft's IIS support blog]. ``SslCertHash`` is the thumbprint of the
certificate [R]. ``netsh http show sslcert`` shows the same in the language of Windows.
"""
WEB_NAMES_KEY = r"HKLM\SYSTEM\CurrentControlSet\Services\HTTP\Parameters\SslSniBindingInfo"
"""The same by host name and port, since Windows Server 2012 [V, "SSL Scalability with IIS 8", Microsoft's blogs]."""
_CERTIFICATE_STORES = {
    "my": certificates.STORE_KEY,
    "webhosting": r"HKLM\SOFTWARE\Microsoft\SystemCertificates\WebHosting\Certificates",
}
"""Registry keys of the certificate stores that IIS uses [V, "IIS 8.0 Server Name Indication", Microsoft]."""
_WEB_PORTS = (":443", ":444")
"""The front end of Exchange, for clients, and its back end, for the front end [V, "Exchange 2013 Clients not able to
connect using Outlook Anywhere", Microsoft's TechNet blogs].
"""
DATABASES_55 = {
    r"HKLM\SYSTEM\CurrentControlSet\Services\MSExchangeIS\ParametersPrivate": "DB Path",
    r"HKLM\SYSTEM\CurrentControlSet\Services\MSExchangeIS\ParametersPublic": "DB Path",
    r"HKLM\SYSTEM\CurrentControlSet\Services\MSExchangeDS\Parameters": "DSA Database file",
}
"""Registry values with the paths of priv.edb, pub.edb and dir.edb on Exchange 5.5 [V, a disaster recovery paper]."""
_SERVER2003 = "5.2"
_EVENT_LIMIT = 3000


def read_facts(
    session: Session,
    role: str = "server",
    lookback_hours: float = 192.0,
    *,
    services: Mapping[str, Service] | None = None,
    processes: Sequence[tuple[str, int]] | None = None,
    updates: Sequence[Update] = (),
) -> PreflightFacts:
    """Return the facts that the preflight checks need from a host. Raises Unreachable.

    * role: ``server``, or ``controller`` for a domain controller, of which only clock, backups and processes matter.
    * lookback_hours: how far back the event log is searched.
    * services, processes: the results of ``session.all_services`` and ``session.processes``, if they were just read.
    * updates: entries of the catalogue whose packages may be on this host.
    """
    problems: dict[str, str] = {}
    # The first response also contains the time of a simulated estate.
    keys = registry_keys_of_facts() if role == "server" else {"values": list(_CONTROLLER_KEYS)}
    registry = read_or_report("registry", problems, lambda: session.registry_read(**keys))
    host_time, drift = _read_clock(session, problems)
    now = session.clock.now() if host_time is None else host_time
    if processes is None:
        processes = read_or_report("processes", problems, session.processes)

    facts: PreflightFacts = {
        "time": host_time,
        "drift": drift,
        "system": None if registry is None else system_name(registry.key(WINDOWS_KEY)),
        "backup": _read_backup_evidence(session, role, now, lookback_hours),
        "processes": None if processes is None else _running_programs(session, processes),
        "packages": _packages_on_shares(session, role, registry, updates, problems),
        "problems": problems,
    }
    # NTBackup is missing since Server 2008, and Windows Server Backup writes to logs that are not read here.
    facts["server_backup"] = facts["system"] in MODERN_SYSTEMS

    if role == "server":
        facts = _with_server_facts(session, facts, registry, services)
        if registry is not None and registry.key(modern_exchange.SETUP_KEY).exists:
            facts["installer"] = read_or_report("installer", problems, lambda: read_installer(session, processes))
    else:
        legacy = legacy_for_host(session)
        names = legacy.connector_queries()["services"] if legacy else []
        installed = read_or_report("connector", problems, lambda: session.services(names)) if names else {}
        facts["connector"] = None if installed is None else bool(installed)
        domain = "" if registry is None else registry.key(NETWORK_KEY).value("Domain", "")
        facts["domain"] = domain.lower() or None
    return facts


_CONTROLLER_KEYS = (WINDOWS_KEY, NAME_KEY, SHARES_KEY, NETWORK_KEY)
_KEYS = (
    WINDOWS_KEY,
    SETUP_KEY,
    modern_exchange.SETUP_KEY,
    CODE_PAGE_KEY,
    LANGUAGE_KEY,
    SESSION_MANAGER_KEY,
    UPDATES_KEY,
    VOLATILE_KEY,
    UPDATE_REBOOT_KEY,
    REBOOT_KEY,
    QUORUM_KEY,
    RPC_KEY,
    LSA_KEY,
    AUTOMATIC_UPDATES_KEY,
    PRIVILEGED_KEY,
    TERMINAL_KEY,
    NAME_KEY,
    SHARES_KEY,
    command_processor.MACHINE_KEY,
    command_processor.USER_KEY,
    *DATABASES_55,
)


def registry_keys_of_facts() -> dict[str, list[str]]:
    """Return the registry keys that ``read_facts`` needs: ``values`` of keys, and whole ``trees``."""
    return {"values": list(_KEYS), "trees": [WEB_KEY, WEB_NAMES_KEY, *_CERTIFICATE_STORES.values()]}


def _with_server_facts(
    session: Session,
    common: PreflightFacts,
    registry: RegistryReading | None,
    services: Mapping[str, Service] | None,
) -> PreflightFacts:
    problems = common["problems"]
    if services is None:
        services = read_or_report("services", problems, session.all_services)

    facts: PreflightFacts = {
        **common,
        "services": None,
        "administrators": read_or_report("administrators", problems, session.administrators),
        "rights": "unknown",
        "over_rpc": not session.uses_console_programs,
        "pending_restart": None,
        "waiting_files": None,
        "code_page": None,
        "language": None,
        "install_path": None,
        "databases": None,
        "application_server": None,
        "quorum": None,
        "web_certificates": None,
        "lost_web_certificates": None,
        "command_processor": None,
        "keeps_no_passwords": None,
        "automatic_updates": None,
    }

    if services is not None:
        facts["services"] = {
            name: {
                "display_name": service.display_name or name,
                "state": service.state,
                "start_type": service.start_type,
            }
            for name, service in services.items()
        }

    if registry is not None:
        facts = _with_registry_facts(facts, registry)
    if facts["rights"] == "unknown":
        # Windows 2000 and NT 4.0 have no registry key that shows it.
        is_administrator = read_or_report("rights", problems, session.is_administrator)
        facts["rights"] = {True: "administrator", False: "none", None: "unknown"}[is_administrator]

    if legacy := legacy_for_host(session):
        facts["full_log"] = legacy.read_full_log_size(session)
    facts["drives"] = drives.read_drives_with_registry(session, registry, problems)
    return facts


def _running_programs(session: Session, processes: Sequence[tuple[str, int]]) -> list[str]:
    """Return the names of the running programs, without a PowerShell of ours, which a run ends before any setup."""
    programs = {program for program, unused_pid in processes}
    shells = {program for program in programs if program.casefold() == local_shell.PROGRAM}
    if shells:
        command_lines = session.command_lines(local_shell.PROGRAM).values()
        if command_lines and all(map(local_shell.is_command_line, command_lines)):
            programs -= shells
    return sorted(programs, key=str.casefold)


def _packages_on_shares(
    session: Session,
    role: str,
    registry: RegistryReading | None,
    updates: Sequence[Update],
    problems: dict[str, str],
) -> dict[str, SourceFile]:
    """Return the packages on shares of this host. They are empty if it does not report its shares.

    A host that is both a server and a domain controller is read twice, but a package is hashed over the network only
    once.
    """
    if registry is None:
        return {}
    hashes = role != "server" or not session.copies_files
    return (
        read_or_report("packages", problems, lambda: packages_on_own_shares(session, updates, registry, hashes=hashes))
        or {}
    )


def _with_registry_facts(facts: PreflightFacts, registry: RegistryReading) -> PreflightFacts:
    windows = registry.key(WINDOWS_KEY)
    quorum = registry.key(QUORUM_KEY)
    automatic = registry.key(AUTOMATIC_UPDATES_KEY)
    waiting_files, folders = pending_renames_and_folders(registry)
    return {
        **facts,
        "rights": _rights(registry, windows.value("CurrentVersion", "")),
        "pending_restart": _restart_reasons(registry, waiting_files, folders),
        "waiting_files": pending_renames.describe_renames(waiting_files, folders),
        "code_page": registry.key(CODE_PAGE_KEY).value("OEMCP"),
        "language": registry.key(LANGUAGE_KEY).value("InstallLanguage", "").lower() or None,
        "install_path": exchange_folder(registry),
        "databases": _exchange55_databases(registry),
        "application_server": _is_application_server(registry),
        # The key exists while the Cluster service runs.
        "quorum": {"resource": quorum.value("Resource")} if quorum.exists else None,
        "web_certificates": _web_certificates(registry),
        "lost_web_certificates": _lost_web_certificates(registry),
        "command_processor": _command_processor(registry),
        "keeps_no_passwords": registry.key(LSA_KEY).value("DisableDomainCreds") == 1,
        "automatic_updates": automatic.value("AUOptions") == 4 and automatic.value("NoAutoUpdate") != 1,
        "windows_build": windows_build(windows),
        "against_harm": read_workarounds(registry.key(RPC_KEY)),
    }


def read_workarounds(rpc: Key) -> dict[str, object]:
    """Return the values of ``RPC_KEY`` that help against a harmful update, by their names in lower case."""
    return {"epmapsavedcontextcap": rpc.value("EpmapSavedContextCap")}


def uses_wsus(policy: Key) -> bool:
    """Return whether Windows Update asks a WSUS. ``policy`` is the key ``AUTOMATIC_UPDATES_KEY``."""
    return bool(policy.value("UseWUServer") == 1)


def uses_microsoft_update(policy: Key, services: Key) -> bool:
    """Return whether Windows Update asks Microsoft Update, and no WSUS.

    ``policy`` is the key ``AUTOMATIC_UPDATES_KEY``, and ``services`` the key ``UPDATE_SOURCES_KEY``.
    """
    default = str(services.value("DefaultService", ""))
    return not uses_wsus(policy) and default.lower() == _MICROSOFT_UPDATE


def _command_processor(registry: RegistryReading) -> dict[str, list[str]]:
    """Return the settings of cmd.exe that change how command lines run, with their registry keys.

    The AutoRun commands of machine and user both run. A switch of the user replaces that of the machine [V, ``cmd
    /?``]. The command itself is not returned, because it may contain a password.
    """
    keys = {path: registry.key(path) for path in (command_processor.USER_KEY, command_processor.MACHINE_KEY)}
    settings = {}
    with_autorun = [path for path, key in keys.items() if key.value("AutoRun", "").strip()]
    if with_autorun:
        settings["AutoRun"] = with_autorun
    with_switch = [path for path, key in keys.items() if key.value("DelayedExpansion") is not None]
    if with_switch and keys[with_switch[0]].value("DelayedExpansion") == 1:
        settings["DelayedExpansion"] = [with_switch[0]]
    return settings


def _web_bindings(registry: RegistryReading) -> dict[str, Key]:
    """Return the bindings of the ports on which IIS serves Exchange, by address or host name, and port."""
    bindings = {**(registry.tree(WEB_KEY) or {}), **(registry.tree(WEB_NAMES_KEY) or {})}
    return {name: binding for name, binding in bindings.items() if name.endswith(_WEB_PORTS)}


def _web_certificates(registry: RegistryReading) -> list[str]:
    """Return the thumbprints of the certificates with which IIS serves Exchange. Without TLS there are none."""
    thumbprints = {binding.value("SslCertHash", "") for binding in _web_bindings(registry).values()}
    return sorted(thumbprint.upper() for thumbprint in thumbprints if thumbprint)


def _lost_web_certificates(registry: RegistryReading) -> list[str]:
    """Return the bindings whose certificate is missing in its store, or has no private key.

    Bindings to an unread store are left out.
    """
    stores = {name: registry.tree(key) for name, key in _CERTIFICATE_STORES.items()}
    lost = []
    for name, binding in _web_bindings(registry).items():
        thumbprint = certificates.thumbprint_of(binding.value("SslCertHash"))
        # The default store is MY [V, HTTP_SERVICE_CONFIG_SSL_PARAM].
        store = stores.get((binding.value("SslCertStoreName") or "MY").lower())
        if thumbprint and store is not None and thumbprint not in certificates.usable_thumbprints(store):
            lost.append(name)
    return sorted(lost)


def _exchange55_databases(registry: RegistryReading) -> list[str] | None:
    """Return the databases of Exchange 5.5. The directory lists those of 2000 and 2003."""
    paths = [registry.key(key).value(name) for key, name in DATABASES_55.items()]
    return [path for path in paths if path] or None


def _is_application_server(registry: RegistryReading) -> bool | None:
    terminal = registry.key(TERMINAL_KEY)
    return terminal.value("TSAppCompat") == 1 if terminal.exists else None


def _rights(registry: RegistryReading, windows_version: str) -> str:
    if registry.key(PRIVILEGED_KEY).exists:
        return "administrator"
    return "none" if windows_version == _SERVER2003 else "unknown"


def read_restart_reasons(session: Session) -> list[str]:
    """Return why Windows waits for a restart. Old files that are only deleted then are no reason."""
    keys = (WINDOWS_KEY, SETUP_KEY, modern_exchange.SETUP_KEY, SESSION_MANAGER_KEY)
    registry = session.registry_read([*keys, UPDATES_KEY, VOLATILE_KEY, UPDATE_REBOOT_KEY, REBOOT_KEY])
    return [
        reason
        for reason in _restart_reasons(registry, *pending_renames_and_folders(registry))
        if reason != HARMLESS_FILE_RENAMES
    ]


def _restart_reasons(
    registry: RegistryReading, waiting_files: Sequence[tuple[str, str]], folders: Sequence[str]
) -> list[str]:
    """Return the reasons for a pending restart, in the words of the report."""
    reasons = []
    if any(pending_renames.affects_folders(entry, folders) for entry in waiting_files):
        reasons.append("files are to be renamed at the next start")
    elif waiting_files:
        reasons.append(HARMLESS_FILE_RENAMES)
    if registry.key(VOLATILE_KEY).value("Flags") or registry.key(UPDATES_KEY).value("UpdateExeVolatile"):
        reasons.append("an update of Windows has asked for it")
    if registry.key(UPDATE_REBOOT_KEY).exists:
        reasons.append(WINDOWS_UPDATE_RESTART_REASON)
    if registry.key(REBOOT_KEY).exists:
        reasons.append(SERVICING_RESTART_REASON)
    return reasons


def _read_clock(session: Session, problems: dict[str, str]) -> tuple[float | None, float | None]:
    """Return the host's time, and its drift from the control node. The time that the response takes is no drift."""
    asked_at = session.clock.now()
    host_time = read_or_report("clock", problems, session.local_time)
    if host_time is None:
        return None, None
    return host_time, session.clock.drift(host_time, asked_at)


def _read_backup_evidence(session: Session, role: str, now: float, lookback_hours: float) -> BackupEvidence:
    """Return evidence of backups. Times are those of the host's clock, also in the request for events."""
    problems: dict[str, str] = {}
    sources: Sequence[str] = backup_evidence.BACKUP_SOURCES
    ids: Sequence[int] = backup_evidence.BACKUP_IDS
    if role == "server":
        sources = (*backup_evidence.ENGINE_SOURCES, *sources)
        ids = (*backup_evidence.ENGINE_IDS, *ids)

    since = now - lookback_hours * 3600
    events = read_or_report(
        "events",
        problems,
        lambda: session.events("Application", source=sources, ids=ids, since=since, limit=_EVENT_LIMIT),
    )
    events = events or []

    # The databases' backup counts on whichever node it ran, but each node has a system state of its own.
    of_this_host = read_or_report("events", problems, lambda: own_events(session, events)) or []
    return {
        "engine": backup_evidence.database_backups(events, now) if role == "server" else None,
        "system_state": backup_evidence.system_state_backup_age(of_this_host, now),
        "problem": problems.get("events"),
    }


def read_or_report[T](what: str, problems: dict[str, str], read: Callable[[], T]) -> T | None:
    """Return the result of ``read``. If it fails, add the reason to the problems and return None."""
    try:
        return read()
    except Unreachable:
        raise
    except HostError as error:
        problems[what] = error.message
        return None
