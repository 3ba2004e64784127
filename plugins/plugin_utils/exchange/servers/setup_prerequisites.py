# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
r"""Prerequisites of updates for Exchange 2013 or later on a host, apart from Exchange itself.

For the setup of a cumulative update these are runtimes, .NET Framework, IIS URL Rewrite and policies. Others are the
packages below ``C:\Windows\Installer``: Windows can remove an installed version only with its package. For a patch,
such as a security update, it needs that package and those of all earlier patches [V, "Rebuilding the Installer Cache"
in Microsoft's blog on setup]. Everything is read by reg.exe and ``dir``, in one round trip with other queries
(``queries_to_prefetch`` for ``ask_ahead``).
"""

import re
from collections.abc import Mapping, Sequence
from xml.etree import ElementTree as ET

from ...files import printable
from ...formats.host import Exchange, SetupPrerequisites
from ...formats.update import Update
from ...hosts.console.commands import quote
from ...hosts.console.output import registry_sections
from ...hosts.models import Output
from ...hosts.registry_fields import Key
from ...hosts.session import Session
from ...updates import cumulative, security
from ...updates.kinds import kind_of
from ..catalogue.builds import load_data
from ..catalogue.modern_exchange import MAILBOX, SETUP_KEY, installation_folder
from ..maintenance.configuration_backup import decode_file

FRAMEWORK_KEY = r"HKLM\SOFTWARE\Microsoft\NET Framework Setup\NDP\v4\Full"
"""``Release`` is the version of .NET Framework [V, Microsoft's document on that]."""
_COMPONENT_KEYS = {
    "ucma": r"HKLM\SOFTWARE\Microsoft\UCMA\{902F4F35-D5DC-4363-8671-D5EF0D26C21D}",
    "url_rewrite": r"HKLM\SOFTWARE\Microsoft\IIS Extensions\URL Rewrite",
}
"""Keys that prove that a component is installed [V, michelderooij/Install-Exchange15]."""
_COMPONENT_FILES = {"vc2012": "msvcr110.dll", "vc2013": "msvcr120.dll", "cluster_tool": "cluster.exe"}
"""Files in System32 that prove the same. Setup itself checks msvcr120.dll [V, published setup logs]."""
_VERSIONED_FILES = {"vc14": "vcruntime140.dll"}
"""Files in System32 that have the version of their component. Many programs bring an older Visual C++ v14."""
POLICY_KEY = r"HKLM\SOFTWARE\Policies\Microsoft\Windows\PowerShell"
"""Group Policy on which scripts may run. Setup stops WMI, and without it no script runs to which a policy applies [V,
Microsoft's page on the rule PowerShellExecutionPolicyCheckSet; the key: V, public scripts that prepare a setup]."""
_POLICIES = ("ExecutionPolicy", "EnableScripts")
EVENT_LOG_KEY = r"HKLM\SYSTEM\CurrentControlSet\Services\EventLog\Application"
"""``CustomSD`` contains the rights to the event log in SDDL [V, Microsoft's "Eventlog Key"]. Setup stops if
administrators may not write to it [V, its article on error messages when upgrading cumulative updates]."""
_ADMINISTRATOR_RIGHTS = re.compile(r"\(A;[^;()]*;([^;()]*);;;(?:BA|S-1-5-32-544|AU|WD)\)", re.IGNORECASE)
_WRITE_BIT = 2
_WRITE_WORDS = {"GA", "GW", "DC"}
_AGENT_FILES = ("agents.config", "fetagents.config")
"""Files with the agents of the Transport service, and of the Front End Transport service."""
_SERVICES = r"HKLM\SYSTEM\CurrentControlSet\Services"
_EXCHANGE_SERVICE_KEY = re.compile(r"\\Services\\(MSExchange[^\\]*)$", re.IGNORECASE)
"""Services of Exchange. With ``DeleteFlag`` Windows marks a service that it will delete as soon as no program uses it
[V, a public uninstaller, and an exported key]."""
_INSTALLER = r"HKLM\SOFTWARE\Microsoft\Windows\CurrentVersion\Installer\UserData\S-1-5-18"
_PRODUCTS = rf"{_INSTALLER}\Products"
_PATCHES = rf"{_INSTALLER}\Patches"
"""A product's patches are named below its own key, and their packages below the key of all patches [V, Microsoft's
article 971187]."""
_PRODUCT_OR_PATCH_CODE = re.compile(
    r"\\(?:Products\\([0-9A-F]{32})\\InstallProperties|Patches\\([0-9A-F]{32}))$", re.IGNORECASE
)
_EXCHANGE_PRODUCT_NAME = re.compile(
    r"Exchange|Microsoft (Lync Server|Server Speech|Unified Communications)", re.IGNORECASE
)
"""Names of the products that an upgrade of Exchange removes, and of their patches [V, SetupAssist of
microsoft/CSS-Exchange]."""
_COMMAND_LINES = (
    f'reg query "{_PRODUCTS}" /s /v DisplayName',
    f'reg query "{_PRODUCTS}" /s /v LocalPackage',
    f'reg query "{_PATCHES}" /s /v LocalPackage',
    r'dir /b /a-d "%SystemRoot%\Installer"',
    f'for %I in ({" ".join(_COMPONENT_FILES.values())}) do @if exist "%SystemRoot%\\System32\\%I" echo %I',
    f"reg query {_SERVICES} /s /v DeleteFlag",
)


def are_needed(updates: Sequence[Update], exchange: Exchange) -> bool:
    """Return whether a host still gets an update with these prerequisites. ``exchange``: as ``read_exchange``."""
    build = exchange["build"]
    security_updates = [
        update for update in updates if kind_of(update).is_security_update and security.is_for_same_cu(update, build)
    ]
    return cumulative.is_due(updates, exchange) or any(
        not security.has_update(update, build) for update in security_updates
    )


def queries_to_prefetch() -> dict[str, list[str]]:
    """Return the command lines and registry keys that ``read`` needs."""
    return {
        "lines": list(_COMMAND_LINES),
        "values": [FRAMEWORK_KEY, SETUP_KEY, POLICY_KEY, EVENT_LOG_KEY, *_COMPONENT_KEYS.values()],
    }


def read(session: Session, exchange: Exchange, updates: Sequence[Update]) -> SetupPrerequisites:
    """Return the prerequisites on a host. ``updates``: those of the run."""
    gets_cumulative_update = cumulative.is_due(updates, exchange)
    answers = session.ask(**queries_to_prefetch())
    names, packages, patches, installer_folder, files, deleted = answers.outputs
    registry = answers.registry

    root = installation_folder(registry.key(SETUP_KEY)) if gets_cumulative_update else None
    system_files = {name.strip().lower() for name in files.stdout.split("\n")}
    titles = _values_by_code(session.host, names, "DisplayName")

    return {
        "framework": registry.key(FRAMEWORK_KEY).value("Release"),
        "found": [
            *(component for component, name in _COMPONENT_FILES.items() if name in system_files),
            *(component for component, key in _COMPONENT_KEYS.items() if registry.key(key).exists),
        ],
        "versions": _read_versions(session) if gets_cumulative_update else {},
        "lost_packages": _missing_packages(
            titles, _values_by_code(session.host, packages, "LocalPackage"), installer_folder
        ),
        "lost_patches": _missing_packages(
            titles, _values_by_code(session.host, patches, "LocalPackage"), installer_folder
        ),
        "lost_folders": _missing_folders(session, exchange, root) if root else [],
        "script_policy": any(name in registry.key(POLICY_KEY) for name in _POLICIES),
        "event_log_closed": _denies_writing(registry.key(EVENT_LOG_KEY).value("CustomSD", "")),
        "deleted_services": sorted(
            match[1] for key in registry_sections(deleted.stdout) if (match := _EXCHANGE_SERVICE_KEY.search(key))
        ),
        "foreign_agents": _foreign_agents(session, root) if root else [],
    }


def _read_versions(session: Session) -> dict[str, str]:
    return {
        component: session.file_version(rf"{session.system_root}\System32\{name}") or ""
        for component, name in _VERSIONED_FILES.items()
    }


def _foreign_agents(session: Session, root: str) -> list[str]:
    """Return the names of enabled transport agents whose program is not Microsoft's, by its file name.

    [V, Microsoft's "Agents configuration file elements for Exchange 2013": files, attributes]
    """
    foreign = []
    for text in session.read_texts([rf"{root}\TransportRoles\Shared\{name}" for name in _AGENT_FILES]):
        try:
            agents = [*ET.fromstring(decode_file(session, text or "").strip()).iter("agent")]
        except ET.ParseError:
            continue
        for agent in agents:
            program = agent.get("assemblyPath", "").rpartition("\\")[2].lower()
            if agent.get("enabled", "").lower() == "true" and not program.startswith("microsoft."):
                foreign.append(printable.line(agent.get("name", "")))
    return sorted(set(foreign))


def _missing_folders(session: Session, exchange: Exchange, root: str) -> list[str]:
    """Return the missing folders. Only few products need any, so they are read by a call of their own."""
    wanted = load_data("setup_folders.yml").get(exchange["product"]) if exchange["role"] == MAILBOX else None
    if not wanted:
        return []
    folders = " ".join(quote(f"{root}\\{name}") for name in wanted)
    output = session.run(f'for %I in ({folders}) do @if not exist "%~I\\" echo %~I', changes=False)
    return [line.strip() for line in output.stdout.split("\n") if line.strip()]


def _denies_writing(rights: str) -> bool:
    """Return whether rights in SDDL keep administrators from writing. Without any, Windows' defaults let them."""
    return bool(rights) and not any(map(_allows_writing, _ADMINISTRATOR_RIGHTS.findall(rights)))


def _allows_writing(mask: str) -> bool:
    try:
        return bool(int(mask, 0) & _WRITE_BIT)
    except ValueError:
        return bool(_WRITE_WORDS & {mask[start : start + 2].upper() for start in range(0, len(mask), 2)})


def _missing_packages(titles: Mapping[str, str], packages: Mapping[str, str], installer_folder: Output) -> list[str]:
    """Return the missing packages. If the folder seems to be empty, it could not be read."""
    cached_files = {name.strip().lower() for name in installer_folder.stdout.split("\n") if name.strip()}
    return [
        f"{titles[key]} ({path})"
        for key, path in sorted(packages.items())
        if cached_files
        and _EXCHANGE_PRODUCT_NAME.search(titles.get(key, ""))
        and path.rpartition("\\")[2].lower() not in cached_files
    ]


def _values_by_code(host: str, output: Output, name: str) -> dict[str, str]:
    """Return one value of each installed product and patch that has it, by its code."""
    by_code = {}
    for key, values in registry_sections(output.stdout).items():
        code = _PRODUCT_OR_PATCH_CODE.search(key)
        text = Key(key, host, values).value(name) if code else None
        if text and code:
            by_code[(code[1] or code[2]).upper()] = text
    return by_code
