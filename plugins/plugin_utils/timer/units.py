# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The units of systemd for one folder, and those that the control node already has."""

import json
import re
from dataclasses import dataclass
from itertools import chain, count
from pathlib import Path

from ..files import limits
from ..files.text import decode
from ..hosts.errors import Refused
from .generated_files import is_generated, with_header
from .schedule import MonthlyTime, Schedule

SYSTEM_UNITS = Path("/etc/systemd/system")
UNITS_FOLDER = "timer/units"
"""Where the units are written, below the site's folder. Root installs copies of them."""
PLAYBOOKS = ("ready", "apply", "verify")
"""The playbooks that have a timer."""

_MARK = "# Folder: "
_REPLACED = re.compile(r"mailops\.exchange\.(?:preflight|plan|ready|apply|verify)\b")
"""The playbooks of hand-made timers that the generated ones replace."""


@dataclass(frozen=True)
class InstalledUnits:
    """The content of systemd's folder. Files are given by their names below that folder."""

    name: str
    """The name before the @ that the units of this folder have, or are to get."""
    files: dict[str, str]
    """The generated files of this folder, with their content."""
    enabled: frozenset[str]
    """All enabled timers."""
    hand_made: tuple[str, ...]
    """Timers from an earlier manual, which run the playbooks in this folder."""
    hand_made_services: tuple[str, ...]
    elsewhere: tuple[str, ...]
    """Enabled timers that run ``apply`` in another folder."""

    def are_current(self, wanted: dict[str, str]) -> bool:
        """Return whether root has nothing to do."""
        own_enabled = self.enabled.issuperset(timer_names(self.name))
        return self.files == wanted and own_enabled and self.enabled.isdisjoint(self.hand_made)


@dataclass(frozen=True)
class UpdateTimer:
    """The timer of ``apply``. ``is_installed``: False until root has run its command for the first time."""

    monthly: MonthlyTime
    is_installed: bool


def unit_files(name: str, folder: Path, service: str, schedule: Schedule, *, catalogue: bool) -> dict[str, str]:
    """Return all units by their names below systemd's folder.

    ``service``: the text of the templated service. ``catalogue``: whether Microsoft's list of builds is read.
    """
    files = {f"{name}@.service": service}
    for playbook, times in schedule.items():
        lines = [
            "[Unit]",
            f"Description=Exchange updates: {playbook}, after each Patch Tuesday",
            "[Timer]",
            *(f"OnCalendar={calendar}" for monthly in times for calendar in monthly.calendars()),
            "[Install]",
            "WantedBy=timers.target",
        ]
        files[f"{name}@{playbook}.timer"] = "\n".join(lines) + "\n"
    if catalogue:
        files[_catalogue_drop_in(name)] = (
            "[Unit]\n"
            "# Reads Microsoft's list of builds first. If that fails, it sends its own mail, and this run goes on.\n"
            f"Wants={name}@catalogue.service\n"
            f"After={name}@catalogue.service\n"
        )
    return {file: with_header(f"{folder_mark(folder)}\n{text}") for file, text in files.items()}


def folder_mark(folder: Path) -> str:
    """Return the line that says which folder a generated unit is for."""
    return f"{_MARK}{json.dumps(str(folder))}"


def timer_names(name: str) -> list[str]:
    """Return the generated timers."""
    return [f"{name}@{playbook}.timer" for playbook in PLAYBOOKS]


def possible_files(name: str) -> list[str]:
    """Return the names of all files that ``unit_files`` may return."""
    return [f"{name}@.service", *timer_names(name), _catalogue_drop_in(name)]


def read_installed(folder: Path, system: Path = SYSTEM_UNITS) -> InstalledUnits:
    """Return the units that concern a folder. Raises Refused if one that was generated has been edited."""
    name = _choose_name(folder, system)
    files = {file: _read(system / file) for file in possible_files(name) if (system / file).exists()}
    for file, text in files.items():
        if not is_generated(text):
            raise Refused(
                f"{system / file} was edited by hand, and would be lost",
                remedy=f"As root, move your own lines into a drop-in file (systemctl edit), and delete {file}.",
            )

    enabled = frozenset(link.name for link in system.glob("*.wants/*.timer"))
    timers = enabled | {file.name for file in system.glob("*.timer") if not file.name.endswith("@.timer")}
    hand_made: dict[str, str] = {}
    elsewhere = []
    for timer in sorted(timers - set(timer_names(name))):
        service, text = _started_service(system, timer)
        if _REPLACED.search(text) and _runs_in(text, folder):
            hand_made[timer] = service
        elif "mailops.exchange.apply" in text and timer in enabled:
            elsewhere.append(timer)

    return InstalledUnits(
        name=name,
        files=files,
        enabled=enabled,
        hand_made=tuple(hand_made),
        hand_made_services=tuple(hand_made.values()),
        elsewhere=tuple(elsewhere),
    )


def read_update_timer(folder: Path, system: Path = SYSTEM_UNITS) -> UpdateTimer | None:
    """Return when the timer of a folder starts ``apply``. The installed units count, because systemd follows them.

    Returns None if there is no such timer, if it is disabled, or if a drop-in file has dates of another form.
    """
    written = next((folder / UNITS_FOLDER).glob("*@apply.timer"), None)
    if written is None:
        return None
    try:
        timer = f"{_choose_name(folder, system)}@apply.timer"
        is_installed = (system / timer).exists()
        settings = _settings_of(system, timer) if is_installed else _read(written)
    except Refused:
        return None
    if is_installed and not any(link.name == timer for link in system.glob("*.wants/*.timer")):
        return None
    calendars: list[str] = []
    for value in re.findall(r"^[ \t]*OnCalendar[ \t]*=(.*)", settings, re.MULTILINE):
        # An empty value removes the earlier ones (systemd.timer).
        calendars = [*calendars, value.strip()] if value.strip() else []
    monthly = MonthlyTime.from_calendars(calendars)
    return UpdateTimer(monthly, is_installed) if monthly else None


def _catalogue_drop_in(name: str) -> str:
    return f"{name}@ready.service.d/catalogue.conf"


def _choose_name(folder: Path, system: Path) -> str:
    """Return the name of the folder's units, or else a free one: each Exchange organization has its own folder."""
    for file in sorted(system.glob("mailops-*@*")):
        if folder_mark(folder) in _read(file).splitlines():
            return file.name.partition("@")[0]
    default_name = "-".join(["mailops", *re.findall(r"[a-z0-9]+", folder.name.lower()[:40])])
    names = chain(
        [default_name] if default_name != "mailops" else [], (f"{default_name}-{number}" for number in count(2))
    )
    return next(name for name in names if not any((system / file).exists() for file in possible_files(name)))


def _started_service(system: Path, timer: str) -> tuple[str, str]:
    """Return the name of the service that a timer starts, and its settings with the instance in place of %i."""
    unit_settings = re.findall(r"^\s*Unit\s*=\s*(\S+)", _settings_of(system, timer), re.MULTILINE)
    service = unit_settings[-1] if unit_settings else f"{timer.removesuffix('.timer')}.service"
    return service, _settings_of(system, service)


def _settings_of(system: Path, unit: str) -> str:
    """Return the lines of a unit, of its template and of their drop-in files, without comments."""
    stem, _dot, kind = unit.rpartition(".")
    prefix, _at, instance = stem.partition("@")
    names = [f"{prefix}@.{kind}", unit] if instance else [unit]
    files = [file for name in names for file in (system / name, *sorted((system / f"{name}.d").glob("*.conf")))]
    lines = [line for file in files for line in _read(file).splitlines() if not line.lstrip().startswith(("#", ";"))]
    return re.sub("%[iI]", lambda _match: instance, "\n".join(lines))


def _runs_in(settings: str, folder: Path) -> bool:
    """Return whether the settings of a service have this working folder, under any of its names."""
    working_folders = re.findall(r"^\s*WorkingDirectory\s*=\s*-?(/.*?)\s*$", settings, re.MULTILINE)
    if working_folders:
        return Path(working_folders[-1]).resolve() == folder.resolve()
    return re.search(rf"(?<![\w./-]){re.escape(str(folder))}(?:/|[\s\"';]|$)", settings) is not None


def _read(path: Path) -> str:
    """Return the text of a unit. Raises Refused if it may be a timer for Exchange, and is closed to this account."""
    try:
        return decode(limits.read(path))
    except OSError as error:
        if isinstance(error, PermissionError) and "exchange" in path.name:
            raise Refused(
                f"{path} cannot be read, so it is unknown whether another timer updates these servers",
                remedy="As root, make it readable: chmod a+r",
            ) from None
        return ""
