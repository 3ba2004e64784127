# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Action: store that somebody has confirmed a preflight check, such as that for the release notes."""

import re
from collections.abc import Mapping
from typing import Any

from ansible.utils.vars import load_extra_vars

from ..plugin_utils.actions.base.update_action import UpdateAction
from ..plugin_utils.actions.confirmation_file import store_confirmations
from ..plugin_utils.actions.questions import ask
from ..plugin_utils.ansible_internals import FREE_FORM
from ..plugin_utils.formats.update import Update
from ..plugin_utils.gates.run import RELEASE_NOTES
from ..plugin_utils.hosts.errors import Refused
from ..plugin_utils.readiness.stored_confirmations import confirm_now
from ..plugin_utils.settings.statement_text import EXPIRING_CHECKS, VOUCHES_FOR, is_placeholder
from ..plugin_utils.settings.update_keys import article_number, is_newest, split_names, update_keys

_USAGE = (
    """Write -e update=KB5999901 or -e backup=system_state, and -e "who='YOUR NAME'","""
    """ and optionally -e "what='YOUR TEXT'\"."""
)


class ActionModule(UpdateAction):
    """Adds to the file of the stored confirmations. It takes its texts from the command line, as they were typed."""

    def perform_here(self, options: dict[str, Any]) -> dict[str, Any]:
        """Store a confirmation for each update or backup that does not have the same one already."""
        # As options of the task, Ansible would evaluate braces in them.
        typed = load_extra_vars(self._loader)
        if typed.get(FREE_FORM):
            raise Refused(f"{typed[FREE_FORM]!r} after -e is part of no value: quotes are missing", remedy=_USAGE)
        catalogue = self.known_updates(options, [])
        updates = _named_updates(_typed_text(typed, "update"), catalogue)
        checks = _named_checks(_typed_text(typed, "check"))
        backups = _named_backups(_typed_text(typed, "backup"))
        if not updates and (checks or not backups):
            raise Refused("update is missing: the KB number of the update for which you confirm", remedy=_USAGE)
        who = _typed_text(typed, "who") or _ask_for_name()
        subjects = [(check, update) for check in checks or [RELEASE_NOTES] for update in updates]
        subjects += [(check, "") for check in backups]
        confirmations = confirm_now(subjects, who, _typed_text(typed, "what"))
        changed, lines = store_confirmations(confirmations, check_mode=self._task.check_mode)
        if backups:
            hours = self._setting(self._task_variables, "backup_age")
            lines.append(f"A backup's confirmation counts for {hours:g} hours, within which the update has to start.")
        if self._task_variables.get("ansible_limit"):
            lines.append("A confirmation counts for all servers, also for those that the limit excludes.")

        articles = {entry["kb"] for entry in catalogue.values()}
        lines += [
            f"Your package folder has no {update} yet. Download it, or check the number."
            for update in updates
            if article_number(update) and update not in articles
        ]
        lines.append("Next, see whether anything else is missing. Add your usual options, such as -k:")
        lines.append("  ansible-playbook mailops.exchange.ready")
        self._show_wrapped(*lines)
        return {"changed": changed, "msg": " ".join(line.strip() for line in lines)}


def _typed_text(typed: Mapping[str, Any], name: str) -> str:
    """Return a variable of the command line, or "" without it. Raises Refused for a list or a mapping."""
    value = typed.get(name)
    if isinstance(value, list | dict):
        raise Refused(f"{name} is no text", remedy=_USAGE)
    return "" if value is None else str(value).strip()


def _named_updates(text: str, catalogue: Mapping[str, Update]) -> list[str]:
    """Return the updates in a text with commas. Raises Refused. A KB number counts before its package is there."""
    updates = []
    for name in split_names(text):
        if is_newest(name):
            raise Refused(f"{name} would confirm the release notes of every future update", remedy=_USAGE)
        if not article_number(name):
            update_keys(name, catalogue)
        updates.append(article_number(name) or name)
    return list(dict.fromkeys(updates))


def _named_checks(text: str) -> list[str]:
    """Return the checks in a text with commas, which are confirmed for an update. Raises Refused."""
    known = [check for check in VOUCHES_FOR if check not in EXPIRING_CHECKS]
    checks = split_names(text)
    for check in checks:
        if check not in known:
            remedy = f"Write one or more of these, with commas: {', '.join(known)}. For a backup, write -e backup=..."
            raise Refused(f"check is {check!r}", remedy=remedy)
    return list(dict.fromkeys(checks))


def _named_backups(text: str) -> list[str]:
    """Return the checks for the backups in a text with commas, such as system_state. Raises Refused."""
    checks = []
    for name in filter(None, map(str.strip, text.split(","))):
        check = "backup_" + re.sub(r"[\s-]+", "_", name.lower()).removeprefix("backup_")
        if check not in EXPIRING_CHECKS:
            known = ", ".join(sorted(name_of_check.removeprefix("backup_") for name_of_check in EXPIRING_CHECKS))
            raise Refused(f"backup is {name!r}", remedy=f"Write one or more of these, with commas: {known}.")
        checks.append(check)
    return list(dict.fromkeys(checks))


def _ask_for_name() -> str:
    """Return the name that the operator types. Raises Refused without a terminal."""
    name = ask("Your name, for the change record", _read_name)
    if not name:
        raise Refused("who is missing: the name of the person who confirms it", remedy=_USAGE)
    return name


def _read_name(text: str) -> str:
    if is_placeholder(text):
        raise Refused("the change record needs your own name")
    return text
