# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The page that the playbook ``timer`` shows to its user."""

from collections.abc import Iterator, Sequence
from datetime import datetime
from pathlib import Path

from .answers import Answers
from .file_changes import WantedFile
from .schedule import Schedule, next_runs, zone_of
from .site_variables import DATABASES, SYSTEM_STATE, OwnVariable, is_overridden
from .units import InstalledUnits

_PURPOSES = {
    "ready": "checks, plan, and what to download",
    "apply": "the update",
    "verify": "is every server patched?",
}
_SYSTEMD = Path("/run/systemd/system")
"""Exists if systemd has booted the machine (sd_booted)."""
_SELINUX = Path("/sys/fs/selinux/enforce")


def date_lines(schedule: Schedule, now: datetime) -> list[str]:
    """Return the next dates as a table."""
    runs = next_runs(schedule, now)
    zone = zone_of(*(moment for moment, _playbook in runs))
    if runs[0][0].tzinfo is None:
        zone += ", this machine's time zone"
    rows = [f"  {moment:%a %Y-%m-%d %H:%M}  {playbook:6}  {_PURPOSES[playbook]}" for moment, playbook in runs]
    return [f"Next runs ({zone}):", *rows]


def window_line(start: str, end: str, schedule: Schedule, now: datetime, *, delay: bool) -> str:
    """Return the window with its time zone and its week."""
    moment = schedule["apply"][0].next_after(now)
    zone = "" if moment.tzinfo else f" ({zone_of(moment)}, this machine's time zone)"
    week = "delayed by one week" if delay else "not delayed"
    return f"Window: {start} to {end}{zone}, after each Patch Tuesday, {week}"


def backup_lines(answers: Answers, own_overrides: OwnVariable) -> Iterator[str]:
    """Yield what follows from the answers about backups, and from the overrides in the user's own files."""
    if is_overridden(SYSTEM_STATE, own_overrides):
        yield "Backup: the update starts without a confirmed backup of the system state, by your own override"
    elif reason := answers.override_reason:
        yield f"Backup: the update starts without a confirmed backup of the system state. Your reason: {reason}"
    else:
        yield "Backup: the update starts only if somebody has confirmed the backup of the system state"
    if is_overridden(DATABASES, own_overrides):
        yield "Databases: the update starts without a recorded backup, by your own override"
    elif answers.override_databases:
        yield "Databases: the update starts without a recorded backup, for the same reason"
    else:
        yield "Databases: the update needs a recent backup, recorded or confirmed (timer_override_databases=no)"


def change_lines(folder: Path, changes: Sequence[WantedFile], *, check_mode: bool) -> Iterator[str]:
    """Yield the lists of the files that are written and deleted."""
    written = [file.path for file in changes if file.content is not None]
    deleted = [file.path for file in changes if file.content is None]
    for verb, paths in (("written", written), ("deleted", deleted)):
        if paths:
            yield f"Would be {verb}:" if check_mode else f"{verb.capitalize()}:"
            yield from (f"  {short_path(path, folder)}" for path in paths)
    if not changes:
        yield f"No file in {folder} has to change."


def machine_notices(folder: Path, installed: InstalledUnits) -> Iterator[str]:
    """Yield what the user should know about systemd on this machine."""
    if replaced := [timer for timer in installed.hand_made if timer in installed.enabled]:
        yield f"The command for root disables these timers, and keeps their files: {', '.join(replaced)}."
    for timer in installed.elsewhere:
        yield (
            f"{timer} runs apply in another folder. If that is for the same servers, as root: "
            f"systemctl disable --now {timer}"
        )
    if not _SYSTEMD.is_dir():
        yield "systemd is not running on this machine, and the timer needs it."
    if _SELINUX.exists() and folder.parts[1:2] != ("opt",):
        yield f"SELinux may forbid systemd to start programs in {folder}. Install into /opt (docs/unattended.md)."


def short_path(path: Path, folder: Path) -> Path:
    """Return a path from the site's folder, if it is below it."""
    return path.relative_to(folder) if path.is_relative_to(folder) else path
