# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The kinds of updates, with all their differences.

Other code uses the properties of an update's kind (``kind_of``) and never its name. Their effect on installers is
implemented in ``exchange/installer``. Differences between products are in ``procedures.py``.
"""

from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from typing import Any, Literal

from ..formats.update import Update
from .security import MODERN_PRODUCTS
from .versions import build_numbers

_ADMINISTRATOR = "a local administrator"
_NO_UNINSTALL = "There is no uninstall"


@dataclass(frozen=True)
class Kind:
    """One kind of update. The defaults are those of a hotfix of Exchange 2003 and earlier."""

    name: str
    """The name of the kind in catalogues and plans."""
    shown_by: Literal["service_pack", "version", "build", "hotfix", "tasks", "restart"] = "hotfix"
    """The property of a server that shows the update; the entry's ``result`` contains its value.

    ``service_pack``: its number. ``version``: the first three parts of the build, which identify a cumulative update.
    ``build``: all four parts. ``hotfix``: the number of the hotfix, as Windows lists it. Without a ``result``:
    ``tasks``: the update's own task files and its state file. ``restart``: whether Windows waits for one.
    """
    is_for_exchange: bool = True
    """False for updates of Windows."""
    is_service_pack: bool = False
    """True if it contains its predecessors, and brings a new level, for which hotfixes are made and reinstalled."""
    is_exchange_patch: bool = False
    """True if it is made for one level of Exchange and keeps that level. The directory does not show it."""
    is_cumulative_update: bool = False
    """True for a complete version on installation media, whose Setup.exe replaces the installed version.

    It may lead to another product, and may need another update of its kind first.
    """
    is_security_update: bool = False
    """True if there is a separate package for each cumulative update, of which a server gets its own."""

    # Setup
    rights: str = f"{_ADMINISTRATOR} and Exchange Full Administrator"
    """The rights that the setup account needs."""
    installs_as_system: bool = True
    """True if Windows' own account can install it where no domain account can log on.

    These are Edge Transport servers and computers with only the management tools. The setup of a cumulative update is
    meant for an administrator [V, Microsoft's document on unattended setup]; no source says whether the system account
    can run it.
    """
    needs_elevated_prompt: bool = False
    """True if an operator has to start it from an elevated command prompt."""
    has_product_setup: bool = False
    """True if its setup is like that of the product itself.

    Such a setup always writes a log. It may need an operator, or a restart after a session of Terminal Services: see
    ``has_attended_setup`` and ``restarts_after_session`` of a procedure.
    """
    needs_services_stopped: bool = False
    """True if the services of Exchange 5.5 have to be stopped first. A hotfix stops them itself."""
    restarts_before_and_after: bool = False
    """True if it refuses to start while a restart is pending, and is followed by a restart [V]."""
    stops_services: bool = False
    """True if it disables Exchange's services, and leaves them disabled if it fails [V]. They are saved before."""
    replaces_configuration: bool = False
    """True if it replaces configuration files that may be customised. They are backed up before."""
    prepares_directory: bool = False
    """True if Active Directory has to be prepared for it."""
    replaced_packages: Literal["all", "exchange", ""] = ""
    """The installed products whose packages Windows must still have.

    ``all``: all that came with Exchange, such as UCMA, because it replaces them. ``exchange``: only Exchange, which it
    patches.
    """

    # Result
    result_source: Literal["installer", "setup"] = "installer"
    """The source of its result: the ``installer``, by exit code, log and version, or the log of Exchange's ``setup``.

    The exit code of Exchange's setup does not show the result.
    """
    resumes_if_interrupted: bool = False
    """True if an interrupted setup continues when it is started again."""
    repeats_if_interrupted: bool = False
    """True if an interrupted setup is started again as long as the server shows the previous version.

    Windows Installer rolls back or resumes what was started [V, the blog of its makers on suspended installations].
    """
    writes_own_log: bool = True
    """True if its installer also writes a log that is named after its number [V, the bulletins]."""
    needs_new_backup: bool = False
    """True if older backups are useless afterwards, so that new ones are due."""
    brings_components: bool = False
    """True if it contains newer versions of components with a setup of their own.

    These are Active Directory Connector, and the add-ons of Exchange 5.5.
    """
    changes_directory: bool = True
    """True if it may change Active Directory, so that backups of the domain controllers matter."""
    cluster55: Literal["in_place", "offline", ""] = ""
    """The way in which it is installed on a cluster of Exchange 5.5 [V, KB 328839 and Q271634].

    ``in_place``: on the active node first, while the group stays there. ``offline``: on the node that has the group,
    which moves from node to node offline. Empty if no order is known.
    """

    # The sentences on a rollback
    removal: str = _NO_UNINSTALL + ": {clauses}."
    """A sentence on its removal. ``{clauses}`` stands for the next field, filled in for each update."""
    removal_clause: str = "{titles} cannot be removed{from_servers}"
    """The part of that sentence for some updates.

    ``{titles}``: their titles. ``{from_servers}``: such as " from mbx1". ``{method}``: how the product's hotfixes are
    removed.
    """
    restoring: str = ""
    """The rollback if it cannot be removed, as a sentence."""
    rollback_losses: str = ""
    """The consequences of such a rollback, as a sentence."""

    @property
    def is_shown_by_build(self) -> bool:
        """True if a build of four parts shows the update, as since Exchange 2013."""
        return self.shown_by in ("version", "build")

    @property
    def installs_by_tasks(self) -> bool:
        """True if task files install the update."""
        return self.shown_by == "tasks"

    def is_started_again(self, *, shows_update: bool) -> bool:
        """Return whether an interrupted installer is started again. Otherwise an operator checks its result first."""
        return self.resumes_if_interrupted or (self.repeats_if_interrupted and not shows_update)

    @property
    def only_restarts(self) -> bool:
        """True if nothing is installed, so that there is nothing to roll back."""
        return self.shown_by == "restart"

    @property
    def has_package(self) -> bool:
        """True if the update has a package, an installer and release notes."""
        return not (self.installs_by_tasks or self.only_restarts)


_SERVICE_PACK = Kind(
    name="service_pack",
    shown_by="service_pack",
    is_service_pack=True,
    has_product_setup=True,
    needs_services_stopped=True,
    writes_own_log=False,
    needs_new_backup=True,
    brings_components=True,
    cluster55="in_place",
    # V, KB 328839
    restoring="To roll back, on each server: remove Exchange, reinstall it at its previous level (with its previous"
    " hotfixes), and restore every database from the last full backup before the service pack.",
    rollback_losses="Mail received after that backup is lost.",
)
_CUMULATIVE_UPDATE = Kind(
    name="cumulative_update",
    shown_by="version",
    is_cumulative_update=True,
    # V, Microsoft's document on installing cumulative updates, also of what cannot be removed.
    rights=f"{_ADMINISTRATOR} and a member of Organization Management",
    installs_as_system=False,
    restarts_before_and_after=True,
    stops_services=True,
    replaces_configuration=True,
    prepares_directory=True,
    replaced_packages="all",
    result_source="setup",
    resumes_if_interrupted=True,
    writes_own_log=False,
    removal=(
        _NO_UNINSTALL
        + ": {clauses}. The uninstall that Windows offers removes Exchange itself, with everything on the "
        "server."
    ),
    restoring="To roll back, restore the server and its databases from backup. Keep their log files, or the mail since"
    " that backup is lost.",
    rollback_losses=(
        "The Active Directory changes of its Setup remain, and servers with the previous version work with them."
    ),
)
_HOTFIX = Kind(
    name="hotfix",
    is_exchange_patch=True,
    cluster55="offline",
    # V, the bulletins, which name the uninstaller of each (MS06-029 and others)
    removal="{clauses}; this collection does not do it.",
    removal_clause="{titles} can be removed {method}",
)
_SECURITY_UPDATE = Kind(
    # Catalogues call it a hotfix, too: its build tells the two apart.
    name="hotfix",
    shown_by="build",
    is_exchange_patch=True,
    is_security_update=True,
    rights=_ADMINISTRATOR,
    needs_elevated_prompt=True,
    stops_services=True,
    repeats_if_interrupted=True,
    replaced_packages="exchange",
    changes_directory=False,
    # V, rafaelpfister.ch on the security update of November 2026: Microsoft's questions and answers to it say so.
    removal=(
        "{clauses}: Microsoft advises against it. If Outlook on the web or the admin center fails afterwards, install"
        " the update again with the playbook reinstall. As a last resort, remove it in maintenance mode"
        " (docs/remove-an-update.md). Neither needs a restore of the databases."
    ),
    removal_clause="{titles} should not be uninstalled{from_servers}",
)
_WINDOWS_HOTFIX = Kind(
    name="windows_hotfix",
    is_for_exchange=False,
    rights=_ADMINISTRATOR,
    changes_directory=False,
    # V, Microsoft's articles on cumulative updates of Windows, such as KB5065425
    removal="{clauses}; this collection does not do it.",
    removal_clause=(
        "{titles} can be removed if the update's KB article says so: in Control Panel, or with DISM (/Online "
        "/Remove-Package) for a Windows cumulative update"
    ),
)
_TASKS = Kind(
    name="tasks",
    shown_by="tasks",
    is_for_exchange=False,
    changes_directory=False,
    removal="{clauses}; this collection does not do it.",
    removal_clause="{titles}: what is installed can be removed if its KB article or the tool's manual says so",
)
_RESTART = Kind(name="restart", shown_by="restart", is_for_exchange=False, changes_directory=False)
KINDS = (_SERVICE_PACK, _CUMULATIVE_UPDATE, _SECURITY_UPDATE, _HOTFIX, _WINDOWS_HOTFIX, _TASKS, _RESTART)
"""All kinds. The one that changes most on a server comes first, and is called the heaviest."""
_BY_NAME = {kind.name: kind for kind in KINDS if kind is not _SECURITY_UPDATE}
_UNKNOWN = Kind(name="")

KIND_NAMES = tuple(dict.fromkeys(kind.name for kind in KINDS))
"""The values of ``kind`` in a catalogue, in the same order."""


def kind_of(update: Mapping[str, Any]) -> Kind:
    """Return the kind of an update. It may be an entry of the catalogue, also an incomplete one, or of a plan."""
    name = update.get("kind")
    if name in (None, _SECURITY_UPDATE.name) and _is_for_modern_exchange(update):
        return _SECURITY_UPDATE
    return _BY_NAME.get(str(name), _UNKNOWN)


def heaviest_kind(updates: Iterable[Update]) -> str:
    """Return the name of the heaviest kind among some updates, which is also that of their run."""
    return min((kind_of(update).name for update in updates), key=KIND_NAMES.index)


def has_four_part_build(update: Mapping[str, Any]) -> bool:
    """Return whether an entry of the catalogue brings a build of four parts, as since Exchange 2013."""
    result = update.get("result")
    return isinstance(result, Mapping) and bool(build_numbers(result.get("build")))


def _is_for_modern_exchange(update: Mapping[str, Any]) -> bool:
    """Return whether a hotfix is for Exchange 2013 or later. In a plan, only its product shows that."""
    is_from_plan = "result" not in update and "kind" in update
    return has_four_part_build(update) or (is_from_plan and update.get("product") in MODERN_PRODUCTS)
