# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Whether an update can be installed without an operator, and what has to be tried for that. Pure."""

from collections.abc import Iterable

from ..formats.checks import CheckResult
from ..formats.update import Update
from .kinds import kind_of

_UNPACKING_BEFORE_55 = r'cd /d "{folder}\files" && "{package}" -d'
"""The end of the built-in ``extract`` of Exchange 5.5. It is documented for 4.0 and 5.0 [V, Q170398], but the service
packs of 5.5 show a dialog [V, Q191013, Q198347, Q241757]."""


def uses_answer_file(update: Update, *, clustered: bool) -> bool:
    """Return whether update.exe runs with the site's answer file. No source shows that this works on a cluster node."""
    return bool(update.get("answer_file")) and not update["command"] and not clustered


def has_command(update: Update, *, clustered: bool) -> bool:
    """Return whether there is a command line that installs the update on such a server."""
    return bool(update["command"]) or uses_answer_file(update, clustered=clustered)


def needs_preparation(update: Update, *, clustered: bool) -> bool:
    """Return whether an unattended Setup needs an answer file, or an unpacking that may not work."""
    if uses_answer_file(update, clustered=clustered):
        return True
    may_show_dialog = kind_of(update).is_service_pack and (update["extract"] or "").endswith(_UNPACKING_BEFORE_55)
    return may_show_dialog and bool(update["command"])


def falls_back_to_operator(update: Update) -> bool:
    """Return whether an operator installs an update if the job with its default command cannot run."""
    return update.get("operator_fallback", False)


def is_left_to_operator(update: Update, checks: Iterable[CheckResult]) -> bool:
    """Return whether a preflight check has found that the default command of an update could not run."""
    return any(update["id"] in check.get("by_operator", ()) for check in checks)


def command_problem(update: Update) -> tuple[str, str] | None:
    """Return why a command line cannot run, and the remedy. The line is not quoted, because it may have a password."""
    for name, line in (("command", update["command"]), ("extract", update["extract"])):
        if line and line.lstrip().startswith(("/", "-")):
            return (
                f"{update['id']}.{name} begins with a switch, but a whole command line is expected",
                f"""Write the program before the switches: {name}: '"{{package}}" SWITCHES'.""",
            )
    return None
