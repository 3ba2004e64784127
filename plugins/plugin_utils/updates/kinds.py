# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The kinds of updates, with all their differences.

Other code uses the properties of an update's kind (``kind_of``) and never its name. Their effect on installers is
implemented in ``exchange/installer``. Differences between products are in ``procedures.py``.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from typing import Any, Literal

from ..formats.update import Update
from .security import MODERN, parts

_ADMINISTRATOR = "a local administrator"
_RESTORE = "To roll back, restore the server and its databases from backup."


@dataclass(frozen=True)
class Kind:
    """One kind of update. The defaults are those of a hotfix of Exchange 2003 and earlier."""

    name: str
    """The name of the kind in catalogues and plans."""
    told_by: Literal["service_pack", "version", "build", "hotfix", "tasks", "restart"] = "hotfix"
    """The property of a server that shows the update; the entry's ``result`` contains its value.

    ``service_pack``: its number. ``version``: the first three parts of the build, which identify a cumulative update.
    ``build``: all four parts. ``hotfix``: the number of the hotfix, as Windows lists it. Without a ``result``:
    ``tasks``: the update's own task files and its state file. ``restart``: whether Windows waits for one.
    """
    of_exchange: bool = True
    """False for updates of Windows."""
    new_level: bool = False
    """True if it contains its predecessors, and brings a new level, for which hotfixes are made and reinstalled."""
    for_level: bool = False
    """True if it is made for one level of Exchange and keeps that level. The directory does not show it."""
    whole: bool = False
    """True for a complete version on a medium, whose Setup.exe replaces the installed version.

    It may lead to another product, and may need another update of its kind first.
    """
    one_of_many: bool = False
    """True if there is a separate package for each cumulative update, of which a server gets its own."""

    # Setup
    rights: str = f"{_ADMINISTRATOR} and Exchange Full Administrator"
    """The rights that the setup account needs."""
    by_system: bool = True
    """True if Windows' own account can install it where no domain account can log on.

    These are Edge Transport servers and computers with only the management tools. The setup of a cumulative update is
    meant for an administrator [V, Microsoft's document on unattended setup]; no source says whether the system account
    can run it.
    """
    elevated: bool = False
    """True if an operator has to start it from an elevated command prompt."""
    as_product: bool = False
    """True if its setup is like that of the product itself.

    Such a setup always writes a log. It may need an operator, or a restart after a session of Terminal Services: see
    ``attended`` and ``session_restart`` of a procedure.
    """
    needs_stopped: bool = False
    """True if the services of Exchange 5.5 have to be stopped first. A hotfix stops them itself."""
    restarts_around: bool = False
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
    judged_by: Literal["installer", "setup"] = "installer"
    """The source of its result: the ``installer``, by exit code, log and version, or the log of Exchange's ``setup``.

    The exit code of Exchange's setup does not show the result.
    """
    resumes: bool = False
    """True if an interrupted setup continues when it is started again."""
    repeats: bool = False
    """True if an interrupted setup is started again as long as the server shows the previous version.

    Windows Installer rolls back or resumes what was started [V, the blog of its makers on suspended installations].
    """
    own_log: bool = True
    """True if its installer also writes a log that is named after its number [V, the bulletins]."""
    backup_due: bool = False
    """True if older backups are useless afterwards, so that new ones are due."""
    brings_parts: bool = False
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

    # Rollback, see ``rollback.py``
    removal: str = "There is no uninstall: {each}."
    """A sentence on its removal. ``{each}`` stands for the text below of each update."""
    each: str = "{them} cannot be removed{there}"
    """``{them}``: titles. ``{there}``: servers (" from mbx1"). ``{how}``: ``removal`` of the product's procedure."""
    restoring: str = ""
    """The rollback if it cannot be removed, as a sentence."""
    lost: str = ""
    """The consequences of such a rollback, as a sentence."""

    @property
    def by_build(self) -> bool:
        """True if a build of four parts shows the update, as since Exchange 2013."""
        return self.told_by in ("version", "build")

    @property
    def by_tasks(self) -> bool:
        """True if task files install the update."""
        return self.told_by == "tasks"

    @property
    def only_restarts(self) -> bool:
        """True if nothing is installed, so that there is nothing to roll back."""
        return self.told_by == "restart"

    @property
    def has_package(self) -> bool:
        """True if the update has a package, an installer and release notes."""
        return not (self.by_tasks or self.only_restarts)


_SERVICE_PACK = Kind(
    name="service_pack",
    told_by="service_pack",
    new_level=True,
    as_product=True,
    needs_stopped=True,
    own_log=False,
    backup_due=True,
    brings_parts=True,
    cluster55="in_place",
    # V, KB 328839
    restoring="To roll back, on each server: remove Exchange, reinstall it at its previous level (with its previous"
    " hotfixes), and restore every database from the last full backup before the service pack.",
    lost="Mail received after that backup is lost.",
)
_CUMULATIVE_UPDATE = Kind(
    name="cumulative_update",
    told_by="version",
    whole=True,
    # V, Microsoft's document on installing cumulative updates, also of what cannot be removed.
    rights=f"{_ADMINISTRATOR} and a member of Organization Management",
    by_system=False,
    restarts_around=True,
    stops_services=True,
    replaces_configuration=True,
    prepares_directory=True,
    replaced_packages="all",
    judged_by="setup",
    resumes=True,
    own_log=False,
    removal=(
        "There is no uninstall: {each}. The uninstall that Windows offers removes Exchange itself, with everything "
        "on the server."
    ),
    restoring=_RESTORE,
    lost="The Active Directory changes of its Setup remain, and servers with the previous version work with them.",
)
_HOTFIX = Kind(
    name="hotfix",
    for_level=True,
    cluster55="offline",
    # V, the bulletins, which name the uninstaller of each (MS06-029 and others)
    removal="{each}; this collection does not do it.",
    each="{them} can be removed {how}",
)
_SECURITY_UPDATE = Kind(
    # Catalogues call it a hotfix, too: its build tells the two apart.
    name="hotfix",
    told_by="build",
    for_level=True,
    one_of_many=True,
    rights=_ADMINISTRATOR,
    elevated=True,
    stops_services=True,
    repeats=True,
    replaced_packages="exchange",
    changes_directory=False,
    # V, rafaelpfister.ch on the security update of November 2026: Microsoft's questions and answers to it say so.
    removal="{each}: Microsoft advises against it.",
    each="{them} should not be uninstalled{there}",
    restoring=_RESTORE,
)
_WINDOWS_HOTFIX = Kind(
    name="windows_hotfix",
    of_exchange=False,
    rights=_ADMINISTRATOR,
    changes_directory=False,
    # V, Microsoft's articles on cumulative updates of Windows, such as KB5065425
    removal="{each}; this collection does not do it.",
    each=(
        "{them} can be removed if the update's KB article says so: in Control Panel, or with DISM (/Online "
        "/Remove-Package) for a Windows cumulative update"
    ),
)
_TASKS = Kind(
    name="tasks",
    told_by="tasks",
    of_exchange=False,
    changes_directory=False,
    removal="{each}; this collection does not do it.",
    each="{them}: what is installed can be removed if its KB article or the tool's manual says so",
)
_RESTART = Kind(name="restart", told_by="restart", of_exchange=False, changes_directory=False)
KINDS = (_SERVICE_PACK, _CUMULATIVE_UPDATE, _SECURITY_UPDATE, _HOTFIX, _WINDOWS_HOTFIX, _TASKS, _RESTART)
"""All kinds, the heaviest first."""
_BY_NAME = {kind.name: kind for kind in KINDS if kind is not _SECURITY_UPDATE}
_UNKNOWN = Kind(name="")

NAMES = tuple(dict.fromkeys(kind.name for kind in KINDS))
"""The values of ``kind`` in a catalogue, in the same order."""


def kind_of(update: Mapping[str, Any]) -> Kind:
    """Return the kind of an update. It may be an entry of the catalogue, also an incomplete one, or of a plan."""
    name = update.get("kind")
    if name in (None, _SECURITY_UPDATE.name) and _is_modern(update):
        return _SECURITY_UPDATE
    return _BY_NAME.get(str(name), _UNKNOWN)


def heaviest(updates: Iterable[Update]) -> str:
    """Return the name of the heaviest kind among some updates, which is also that of their run."""
    return min((kind_of(update).name for update in updates), key=NAMES.index)


def tells_build(update: Mapping[str, Any]) -> bool:
    """Return whether an entry of the catalogue brings a build of four parts, as since Exchange 2013."""
    result = update.get("result")
    return isinstance(result, Mapping) and bool(parts(result.get("build")))


def _is_modern(update: Mapping[str, Any]) -> bool:
    """Return whether a hotfix is for Exchange 2013 or later. In a plan, only its product shows that."""
    return tells_build(update) or ("result" not in update and "kind" in update and update.get("product") in MODERN)
