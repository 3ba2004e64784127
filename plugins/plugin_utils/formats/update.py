# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""An update of the catalogue. ``exchange/catalogue`` completes and checks each one when it is loaded."""

from typing import NotRequired, TypedDict

from .incoming import read_as


class UpdateResult(TypedDict, total=False):
    """The level of a server after an update."""

    service_pack: int
    build: int | str
    """Since Exchange 2013 a text with four numbers."""
    hotfix: str
    windows_service_pack: int
    suite_service_pack: int
    """With ``windows_service_pack``: other service packs that the service pack of a suite contains."""


class StartLevel(TypedDict, total=False):
    """A level on which an update can be installed."""

    service_pack: int
    build: int
    hotfix: str


class LevelState(TypedDict, total=False):
    """The level of a server, in the keys of a step's state."""

    service_pack: int
    build: int | str | None
    hotfixes: list[str]
    windows_service_pack: int
    suite_service_pack: int
    """With ``windows_service_pack``: only if an update is for a suite."""


class FinalLevel(LevelState, total=False):
    """A server after a plan. A cumulative update can turn it into a newer product."""

    product: str


class Unproved(TypedDict):
    """A file in a package folder of which only the name says that it is an update."""

    path: str
    what: str
    remedy: str


class Package(TypedDict):
    """The file that installs an update."""

    file: str | None
    path: str | None
    sha256: str | None
    size: int | None
    languages: list[str]
    verify: str
    """sha256 or size."""
    copy: NotRequired[bool]
    """True if a run copies installation media from their share to the host."""
    unproved: NotRequired[Unproved]
    planned: NotRequired[dict[str, str]]
    """Path on the control node -> the SHA-256 that the plan of the run has for that file, or for all of these media."""


class InstallerLog(TypedDict):
    """The log of an installer, and the phrases that show its outcome."""

    path: str | None
    folder: str | None
    """Where an installer writes a log whose name it chooses itself. Messages name it instead of ``path``."""
    success: list[str]
    failure: list[str]
    final: list[str]
    in_use: str | None
    ignore: str | None


class ExitCode(TypedDict):
    """The meaning of an installer's exit code."""

    meaning: str
    success: bool
    restart: bool
    again: NotRequired[bool]
    remedy: NotRequired[str]


class Requirement(TypedDict):
    """An update that has to be installed first, ``on`` cluster nodes or on any host."""

    update: str
    on: str


class WindowsVersions(TypedDict):
    """The versions of Windows that an update is for."""

    os: list[str]
    os_service_pack: list[int]


class ValueSource(TypedDict):
    """The source of a value, and how sure it is: V, I, R or U."""

    about: str
    sureness: str
    source: str


class OwnHotfix(TypedDict):
    """How a site has described a hotfix that is not built in."""

    is_short: bool
    """True if its entry has got all defaults of its version."""
    own_keys: list[str]


_From = TypedDict("_From", {"from": list[StartLevel]})


class Update(_From):  # pylint: disable=inherit-non-class
    """An update of the catalogue."""

    id: str
    title: str
    kind: str
    """A name in ``updates/kinds.py``."""
    product: str
    kb: str | None
    release: str | None
    """Name of the month's release that it belongs to, such as exchange-2026-10-su."""
    applies: WindowsVersions | None
    edition: str | None
    """small_business if it is only for Small Business Server."""
    requires: list[Requirement]
    result: UpdateResult
    package: Package
    log: InstallerLog
    exit_codes: dict[int, ExitCode]
    extract: str | None
    command: str | None
    """None if an operator has to run the installer, unless there is an ``answer_file``."""
    answer_file: NotRequired[str | None]
    """Path on the control node of the answers with which a service pack's update.exe runs unattended."""
    restart: str
    """asked (only if the installer asks for it), always or never."""
    minutes: int
    databases: bool
    """Whether the store upgrades its databases when it starts on the new version."""
    database_minutes: int
    returns_early: bool
    """Whether the package ends before the programs that it has started."""
    processes: list[str]
    upgrades_virtual_server: bool
    afterwards: str | None
    """A follow-up task for the operator."""
    notes: list[ValueSource]

    # These have a value only for a cumulative update.
    upgrades: dict[str, str]
    """Product -> the lowest build that it upgrades."""
    choices: dict[str, bool | str | None]
    """The operator's answers to Setup. None if one is still open."""
    directory: dict[str, int] | None
    """The version numbers that it needs in Active Directory."""
    licence: str | None
    """The switch that accepts the licence."""
    tenant_configuration: str | None
    fixes_until: NotRequired[str]
    """The month of the last security update that it contains (2026-10), if later ones were out at its release."""

    # Only a security update of Exchange 2013 and later has these.
    cumulative_update: NotRequired[str]
    instead: NotRequired[str]
    """The release that replaces a withdrawn one, for the reason in ``why``."""
    why: NotRequired[str]

    # Only an update with a site's ``log`` has this.
    log_path_source: NotRequired[str]
    """File and line of a ``log.path`` that has a problem, which only a run with this update reports."""

    # Only a hotfix for Exchange 2003 and earlier has these.
    own_hotfix: NotRequired[OwnHotfix]
    operator_fallback: NotRequired[bool]
    """True if ``command`` only follows from the name of the file, so an operator installs it if its job cannot run."""
    ignores_log_path: NotRequired[bool]
    """True if the built-in ``command`` writes the log of update.exe, also if a site has set ``log.path``."""

    # Only an update without a package has these task files.
    check: NotRequired[str | None]
    prepare: NotRequired[str | None]
    tasks: NotRequired[str | None]
    client: NotRequired[str | None]

    # A run adds these.
    prerequisite: NotRequired[bool]
    """True if it is installed only because another update requires it."""
    exchange: NotRequired[str | None]
    """The folder of Exchange 5.5 on the host."""
    repaired_by: NotRequired[str]
    looked_at: NotRequired[bool]
    """True if the run only checks whether servers have it."""
    or_newer: NotRequired[bool]
    """True if it was chosen as the newest known one. A server may have a newer one."""
    out_of_reach: NotRequired[bool]
    """True if it needs a contract with Microsoft, and has no package."""
    served: NotRequired[dict[str, str]]
    """The last security update in the catalogue for each cumulative update: 15.2.1258 -> its key."""


class PlannedUpdate(TypedDict):
    """An update of a plan in short."""

    id: str
    kind: str
    product: str
    title: str
    kb: NotRequired[str]
    """Plans of version 1.0.0 lack it."""
    release: NotRequired[str]
    """The month of a security update. Plans before 2.0.0 lack it."""
    prerequisite: bool


def unknown_update(key: str) -> Update:
    """Return an update of which only the key is known, such as that of a job that an earlier run has left."""
    texts = {"id": key, "title": key, "kind": "", "product": "", "restart": "asked", "package": {"verify": "sha256"}}
    numbers = {"minutes": 0, "database_minutes": 0}
    flags = dict.fromkeys(("databases", "returns_early", "upgrades_virtual_server"), False)
    return read_as(Update, {**texts, **numbers, **flags}, key)
