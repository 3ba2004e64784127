# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Processes of an installer, and packages that return before these have ended.

A hotfix of the SMS-Installer kind returns to the prompt long before it has finished. Therefore wait until its program
has ended, and check the result then [V, KB 257946]. Its exit code proves nothing.
"""

from ...formats.host import Exchange
from ...formats.update import Update
from ...hosts.lost_contact import CONNECTION_ERRORS
from ...hosts.process_names import running_on
from ...hosts.session import Session
from ...wording.advice import read_the_log
from ..catalogue.builds import store_version_mismatch
from .installer import Installer

_CHECKS_WITHOUT_PROGRAM = 3
"""Checks in a row without its program after which a package that returns early counts as ended, because the program may
start a moment after the return [U]."""


def running_programs(session: Session, installer: Installer) -> list[str]:
    """Return the programs of the installer that are running, each once."""
    return running_on(session, installer.programs)


def is_still_running(session: Session, installer: Installer) -> bool:
    """Return whether the package has returned early, and programs that it has started are still running."""
    return installer.returns_early and bool(running_programs(session, installer))


def wait_for_processes(
    session: Session, installer: Installer, timeout: float, tolerate: tuple[type[Exception], ...] = ()
) -> None:
    """Wait until none of the installer's programs runs. Raises WaitTimeout, but ends no program.

    ``tolerate``: errors that count as "not yet", beside a lost connection.
    """
    checks_needed = _CHECKS_WITHOUT_PROGRAM if installer.returns_early else 1
    checks_without_program = 0

    def have_ended() -> bool | None:
        nonlocal checks_without_program
        if running_programs(session, installer):
            checks_without_program = 0
        else:
            checks_without_program += 1
        return True if checks_without_program >= checks_needed else None

    session.wait(
        have_ended,
        what=f"{', '.join(installer.update['processes'])} of {installer.key} to end",
        timeout=max(timeout, 60.0),
        tolerate=(*CONNECTION_ERRORS, *tolerate),
    )


def store_problems(update: Update, after: Exchange, log_path: str | None = None) -> list[dict[str, str]]:
    """Return why ``store.exe`` contradicts a package that returns early, because its registry key may appear too soon.

    ``after``: as ``read_exchange``. An unknown version contradicts nothing.
    """
    hotfix = update["result"].get("hotfix")
    version = after["store_version"]
    if not update["returns_early"] or not version or hotfix not in after["hotfixes"]:
        return []
    difference = store_version_mismatch(str(after["product"]), after["service_pack"] or 0, [hotfix], version)
    if difference is None:
        return []
    remedy = f"{read_the_log(log_path)}, and fix the cause. Then install the hotfix again."
    return [{"what": f"the registry shows {hotfix}, but {difference}", "remedy": remedy}]
