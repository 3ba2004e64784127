# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The one command that needs root, and its script.

The account of the runs can write to its folder, and must not become root by that. So root links to nothing there, and
executes nothing there. It makes copies, and uses them only if they have the checksums that the playbook has calculated.
"""

import shlex
from collections.abc import Mapping, Sequence
from hashlib import sha256
from pathlib import Path

from .generated_files import with_header
from .units import SYSTEM_UNITS, UNITS_FOLDER, InstalledUnits, folder_mark, possible_files, timer_names

ROOT_SCRIPT = "timer/as-root.sh"


def root_command(folder: Path, name: str, script: str) -> str:
    """Return the command that runs the script if it is still the one that was written."""
    copy = f"/run/{name}.sh"
    check = f'echo "{_checksum(script)}  {copy}" | sha256sum -c'
    steps = f'install -m 600 "$0" {copy} && {check} && sh {copy}'
    return shlex.join(["sudo", "sh", "-c", steps, str(folder / ROOT_SCRIPT)])


def install_script(folder: Path, installed: InstalledUnits, units: Mapping[str, str]) -> str:
    """Return the script that installs the units and starts their timers, in place of hand-made ones."""
    name = installed.name
    timers = shlex.join(timer_names(name))
    lines = [
        *_guards(folder, name, [*installed.hand_made_services]),
        "# Check copies of the units that only root can change.",
        "copies=$(mktemp -d)",
        """trap 'rm -rf "$copies"' EXIT""",
        'cd "$copies"',
        *(f"install -D -m 600 {shlex.quote(str(folder / UNITS_FOLDER / file))} {file}" for file in units),
        "sha256sum --quiet -c <<END",
        *(f"{_checksum(text)}  {file}" for file, text in units.items()),
        "END",
        "# Stop the timers first: a running one would catch up on a new date that has passed.",
        *_disable([*installed.hand_made, *timer_names(name)]),
        *(f"install -D -m 644 {file} {SYSTEM_UNITS / file}" for file in units),
        *(f"rm -f {SYSTEM_UNITS / file}" for file in possible_files(name) if file not in units),
        "systemctl daemon-reload",
        f"systemctl enable --quiet --now {timers}",
        f"systemctl list-timers --no-pager {timers}",
    ]
    if not installed.files:
        lines += [
            f"systemctl start --no-block {name}@ready.service",
            "echo 'The first run has begun. It changes no server, and mails its result in a few minutes.'",
        ]
    return with_header("\n".join(lines) + "\n")


def removal_script(folder: Path, name: str, account: str, own_files: Sequence[Path]) -> str:
    """Return the script that removes the units, and then the files without which they must not run."""
    services = [f"{name}@{playbook}.service" for playbook in ("catalogue", "ready", "apply", "verify")]
    as_account = ["runuser", "-u", account, "--"]
    folders = sorted({str(file.parent) for file in own_files}, reverse=True)
    lines = [
        *_guards(folder, name, services),
        *_disable(timer_names(name)),
        *(f"rm -f {SYSTEM_UNITS / file}" for file in possible_files(name)),
        "systemctl daemon-reload",
        "# As the account, because it could have replaced a folder with a link.",
        shlex.join([*as_account, "rm", "-f", "--", *map(str, own_files)]),
        "# A folder that has other files stays.",
        f"{shlex.join([*as_account, 'rmdir', '--', *folders])} 2>/dev/null || true",
        "echo 'The timer is removed.'",
    ]
    return with_header("\n".join(lines) + "\n")


def _guards(folder: Path, name: str, idle_services: Sequence[str]) -> list[str]:
    """Return the first lines of a script, which end it while a service runs, or if a file is not this folder's."""
    return [
        "set -eu",
        "PATH=/usr/sbin:/usr/bin:/sbin:/bin",
        'refuse() { echo "$1 Nothing was changed." >&2; exit 1; }',
        f"for service in {shlex.join(idle_services)}; do",
        '  case $(systemctl show --value -p ActiveState -- "$service") in',
        "    inactive | failed) ;;",
        '    *) refuse "$service is running. Repeat this command when it has ended." ;;',
        "  esac",
        "done",
        f"for file in {' '.join(str(SYSTEM_UNITS / file) for file in possible_files(name))}; do",
        f'  [ ! -e "$file" ] || grep -qxF {shlex.quote(folder_mark(folder))} "$file" ||',
        '    refuse "$file does not belong to this folder. Run the playbook again."',
        "done",
    ]


def _disable(timers: Sequence[str]) -> list[str]:
    """Return the lines that stop and disable those of the timers that exist."""
    return [
        f"for timer in {shlex.join(timers)}; do",
        '  [ "$(systemctl show --value -p LoadState -- "$timer")" != loaded ] ||',
        '    systemctl disable --quiet --now -- "$timer"',
        "done",
    ]


def _checksum(text: str) -> str:
    return sha256(text.encode(errors="replace")).hexdigest()
