# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Everything that the tests create on a machine, which machines they refuse, and the removal.

This has to work where the tests find differences, so it uses no WMI, and little but exit codes.
"""

import re
from collections.abc import Iterator

from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.catalogue import modern_exchange
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.maintenance.start_types import SERVICES_KEY
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts import legacy_folder, run_folder
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.errors import HostError, Refused
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.session import Session

NAME = "mailops-conformance"
DEPENDENT = f"{NAME}-dependent"
KEY = rf"HKLM\SOFTWARE\{NAME}"
PRODUCT = "{7D2B9A41-6C3E-4F85-B1A7-0E9C54D3F826}"
PRODUCT_KEY = rf"HKLM\SOFTWARE\Microsoft\Windows\CurrentVersion\Uninstall\{PRODUCT}"
ANNOUNCEMENT = rf"""The tests will create, and remove again:
  the folders %SystemRoot%\{NAME} and %SystemRoot%\{run_folder.NAME}
  the registry key {KEY}
  the scheduled tasks {NAME} and mailops-cmdlets-*, which store the account's password while they exist
  the services {NAME} and {DEPENDENT}, which do nothing
  the product {NAME} of Windows Installer, which is one value in {KEY}-package
They try a wrong password twice, and search for Windows updates without installing any.
Windows keeps its own traces: event logs, caches, and the account's profile."""

_TASKS = re.compile(rf'"\\?({NAME}|mailops-cmdlets-[0-9a-f]{{8}})"')
_WINDOWS = r"HKLM\SOFTWARE\Microsoft\Windows NT\CurrentVersion"
_OPTIONS = r"HKLM\SYSTEM\CurrentControlSet\Control\ProductOptions"
_SERVER_2016 = 14393
_ATTEMPTS = 12
_PAUSE = 5.0

Things = dict[str, list[str]]
"""Each thing -> the command lines that remove it."""


def refuse_unfit(session: Session) -> str:
    """Return the version of Windows. Raises Refused unless it is a Windows Server that may be tested."""
    found = session.registry_read(
        [_WINDOWS, _OPTIONS, modern_exchange.SETUP_KEY, r"HKU\S-1-5-19"], subkeys=[SERVICES_KEY]
    )
    # ServerNT is a server that is no domain controller, LanmanNT is one [V, MS-SAMR and RtlGetNtProductType].
    kind = (found.values[_OPTIONS] or {}).get("ProductType", ("", "unknown"))[1]
    services, windows = found.subkeys[SERVICES_KEY], found.key(_WINDOWS)
    remedy = "use a Windows Server 2016 or later that has no Exchange and is no domain controller"
    if kind == "LanmanNT":
        raise Refused(f"{session.host} is a domain controller", remedy=remedy)
    if found.key(modern_exchange.SETUP_KEY).exists or any(
        each.lower().startswith("msexchange") for each in services or ()
    ):
        raise Refused(f"{session.host} has Exchange", remedy=remedy)

    if kind != "ServerNT" or not services or windows["CurrentBuildNumber"] < _SERVER_2016:
        raise Refused(
            f"{session.host} has the product type {kind} and build {windows['CurrentBuildNumber']}", remedy=remedy
        )
    if not found.key(r"HKU\S-1-5-19").exists:
        raise Refused(f"the account is no administrator of {session.host}")
    return f"{windows.value('ProductName', 'Windows')}, build {windows['CurrentBuildNumber']}.{windows.value('UBR', 0)}"


class Footprint:
    """The tests' things on one machine.

    Their folder is created first and removed last. So it proves that the others are theirs, also after a run that was
    killed. The collection's state folder is only theirs while a file in their folder says so.
    """

    def __init__(self, session: Session) -> None:
        self._session = session
        self.folder = rf"{session.system_root}\{NAME}"
        self._place = rf"{session.system_root}\{run_folder.NAME}"
        self._mark = rf"{self.folder}\state-folder.txt"

    def begin(self) -> bool:
        """Create the folder, and return whether a killed run had left it. Raises Refused if a name is taken."""
        earlier = self._exists(self.folder)
        taken = [] if earlier else [*self._things()]
        taken += [path for path in (legacy_folder.ROOT, self._place) if self._is_foreign(path)]
        if taken:
            raise Refused(
                f"{self._session.host} already has {', '.join(taken)}, which the tests have not created",
                remedy="use another machine, or remove that yourself",
            )
        if earlier and (left := self.remove()):
            raise Refused(f"what an earlier run has left cannot be removed: {', '.join(left)}")
        self._session.change(f'md "{self.folder}"', f"creating {self.folder}")
        return earlier

    def claim_state_folder(self) -> None:
        """Note that the state folder is about to be created. Raises Refused if somebody else has been quicker."""
        if self._is_foreign(self._place):
            raise Refused(f"{self._place} exists, and the tests have not created it")
        self._session.change(f'echo ours>"{self._mark}"', f"writing {self._mark}")

    def remove(self, *kinds: str) -> Things:
        """Remove the things of these kinds, or all and then the folder. Return what is left."""
        left = self._remove(kinds)
        if not kinds and not left:
            left = self._remove(("folder",))
        elif not kinds:
            left[f"the folder {self.folder}"] = [f'rd /s /q "{self.folder}"']
        return left

    def _remove(self, kinds: tuple[str, ...]) -> Things:
        """Remove again and again: a service stops, and a program lets go of its files, only after some time."""
        session, left = self._session, {"everything, because the machine does not answer": []}
        for attempt in range(_ATTEMPTS):
            try:
                if not (left := self._things(kinds)):
                    break
                session.clock.sleep(_PAUSE if attempt else 0)
                for line in (line for lines in left.values() for line in lines):
                    session.run(line, changes=True)
            except HostError:
                session.reconnect()
                session.clock.sleep(_PAUSE)
        return left

    def _things(self, kinds: tuple[str, ...] = ()) -> Things:
        kinds = kinds or ("tasks", "services", "product", "key", "state_folder")
        return {thing: lines for kind in kinds for thing, lines in getattr(self, f"_{kind}")()}

    def _tasks(self) -> Iterator[tuple[str, list[str]]]:
        for name in _TASKS.findall(self._session.run("schtasks /query /fo csv /nh", changes=False).stdout):
            yield f"the task {name}", [f"schtasks /end /tn {name}", f"schtasks /delete /tn {name} /f"]

    def _services(self) -> Iterator[tuple[str, list[str]]]:
        for name in (DEPENDENT, NAME):
            if self._has(rf"{SERVICES_KEY}\{name}"):
                yield f"the service {name}", [f"sc stop {name}", f"sc delete {name}"]

    def _product(self) -> Iterator[tuple[str, list[str]]]:
        if self._has(PRODUCT_KEY):
            yield f"the product {NAME}", [f"msiexec /x {PRODUCT} /qn /norestart"]

    def _key(self) -> Iterator[tuple[str, list[str]]]:
        for key in filter(self._has, (KEY, f"{KEY}-package")):
            yield f"the key {key}", [f"reg delete {key} /f"]

    def _state_folder(self) -> Iterator[tuple[str, list[str]]]:
        if self._exists(self._mark):
            # rd removes a link, and not its target [V, Microsoft's page on junctions].
            lines = [f'rd /s /q "{self._place}"', f'if not exist "{self._place}" del "{self._mark}"']
            yield f"the folder {self._place}", lines

    def _folder(self) -> Iterator[tuple[str, list[str]]]:
        if self._exists(self.folder):
            yield f"the folder {self.folder}", [f'rd /s /q "{self.folder}"']

    def _is_foreign(self, path: str) -> bool:
        return self._exists(path) and not (path == self._place and self._exists(self._mark))

    def _has(self, key: str) -> bool:
        return self._session.run(f'reg query "{key}"', changes=False).exit_code == 0

    def _exists(self, path: str) -> bool:
        return self._session.run(f'if exist "{path}" (exit 0) else (exit 1)', changes=False).exit_code == 0
