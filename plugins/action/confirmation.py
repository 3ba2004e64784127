# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Action: store that somebody has read the release notes of an update, on the control node."""

from __future__ import annotations

import re
from collections.abc import Mapping
from datetime import UTC, datetime
from typing import Any

from ansible.errors import AnsiblePromptInterrupt, AnsiblePromptNoninteractive
from ansible.utils.display import Display
from ansible.utils.vars import load_extra_vars
from ansible_collections.mailops.exchange.plugins.plugin_utils.actions.confirmation_file import (
    find_file,
    read_confirmations,
    write_confirmations,
)
from ansible_collections.mailops.exchange.plugins.plugin_utils.actions.update_action import UpdateAction
from ansible_collections.mailops.exchange.plugins.plugin_utils.formats.update import Update
from ansible_collections.mailops.exchange.plugins.plugin_utils.gates.signed_statements import Statement
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.errors import Refused
from ansible_collections.mailops.exchange.plugins.plugin_utils.readiness.stored_confirmations import (
    is_among,
    make_confirmation,
)
from ansible_collections.mailops.exchange.plugins.plugin_utils.record.folder import lock_folder
from ansible_collections.mailops.exchange.plugins.plugin_utils.record.runbook import WIDTH
from ansible_collections.mailops.exchange.plugins.plugin_utils.record.wrapping import wrap_text
from ansible_collections.mailops.exchange.plugins.plugin_utils.settings.update_keys import (
    article_number,
    is_newest,
    update_keys,
)

_USUAL_TEXT = "Read the release notes."
_FORM = """Write -e update=KB5999901 -e "who='YOUR NAME'", and optionally -e "what='YOUR TEXT'\"."""
_SECONDS_TO_ANSWER = 600


class ActionModule(UpdateAction):
    """Adds to the file of the stored confirmations. It takes its texts from the command line, as they were typed."""

    def perform_here(self, options: dict[str, Any]) -> dict[str, Any]:
        """Store a confirmation for each update that does not have the same one already."""
        # As options of the task, Ansible would evaluate braces in them.
        typed = load_extra_vars(self._loader)
        if typed.get("_raw_params"):
            raise Refused(f"{typed['_raw_params']!r} after -e is part of no value: quotes are missing", remedy=_FORM)
        catalogue = self.known_updates(options, [])
        updates = _named_updates(_text(typed, "update"), catalogue)
        who = _text(typed, "who") or _ask_for_name()
        what = _text(typed, "what") or _USUAL_TEXT
        now = datetime.now(UTC).astimezone().isoformat(" ", "minutes")
        changed, lines = self._store([make_confirmation(update, who, what, now) for update in updates])

        articles = {entry["kb"] for entry in catalogue.values()}
        lines += [
            f"Your package folder has no {update} yet. Download it, or check the number."
            for update in updates
            if article_number(update) and update not in articles
        ]
        lines.append("mailops.exchange.ready shows whether anything else is missing.")
        self._show(wrap_text("\n".join(lines), self._page_width(WIDTH)))
        return {"changed": changed, "msg": " ".join(lines)}

    def _store(self, confirmations: list[Statement]) -> tuple[bool, list[str]]:
        """Return whether any of them is new, and a sentence for each. Raises Refused."""
        path = find_file()
        try:
            with lock_folder(path.parent):
                stored = read_confirmations(path)
                new = [each for each in confirmations if not is_among(each, stored)]
                if new and not self._task.check_mode:
                    write_confirmations(path, [*stored, *new])
        except OSError as error:
            raise Refused(
                f"{path} cannot be written: {error.strerror or error}", remedy="Use the account that runs the updates."
            ) from None
        outcome_if_new = "would be stored" if self._task.check_mode else "is now stored"
        lines = []
        for each in confirmations:
            outcome = outcome_if_new if each in new else "was already stored"
            lines.append(f"The confirmation of {each.updates[0]} by {each.who} {outcome} in {path}.")
        return bool(new), lines


def _text(typed: Mapping[str, Any], name: str) -> str:
    """Return a variable of the command line, or "" without it. Raises Refused for a list or a mapping."""
    value = typed.get(name)
    if isinstance(value, list | dict):
        raise Refused(f"{name} is no text", remedy=_FORM)
    return "" if value is None else str(value).strip()


def _named_updates(text: str, catalogue: Mapping[str, Update]) -> list[str]:
    """Return the updates in a text with commas. Raises Refused. A KB number counts before its package is there."""
    updates = []
    for name in re.findall(r"[^\s,]+", text):
        if is_newest(name):
            raise Refused(f"{name} would confirm the release notes of every future update", remedy=_FORM)
        if not article_number(name):
            update_keys(name, catalogue)
        updates.append(article_number(name) or name)
    if not updates:
        raise Refused("update is missing: the KB number of the release notes that you have read", remedy=_FORM)
    return list(dict.fromkeys(updates))


def _ask_for_name() -> str:
    """Return the name that the operator types. Raises Refused without a terminal."""
    try:
        answer = Display().prompt_until("Your name, for the change record:", seconds=_SECONDS_TO_ANSWER)
    except (AnsiblePromptInterrupt, AnsiblePromptNoninteractive):
        answer = b""
    name = (answer or b"").decode("utf-8", "replace").strip()
    if not name:
        raise Refused("who is missing: the name of the person who has read the release notes", remedy=_FORM)
    return name
