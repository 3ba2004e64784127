# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Complete the options of the playbook ``timer``: from its last run, from the inventory, or by asking the user."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace
from typing import Any

from ansible.errors import AnsiblePromptInterrupt, AnsiblePromptNoninteractive
from ansible.utils.display import Display

from ..hosts.errors import Refused
from ..timer import site_variables as variables
from ..timer.answers import Answers
from ..timer.mail_settings import SENDMAIL, MailSettings, parse_mail_settings
from ..timer.schedule import EXAMPLE

_USUAL_END = "+6h"
_SETTINGS = {"start": variables.START, "end": variables.END, "updates": variables.UPDATE}
_START = f"When does the maintenance window begin? For example: {EXAMPLE}"
_END = "When does it end? For example: +6h, or Sunday 04:00"
_UPDATES = "Which updates does each month get? For Exchange and Windows: exchange-newest-su, windows-updates"
_RECIPIENT = "Who gets the mails? Choose addresses that work while Exchange is down"
_RELAY = f"Which mail relay sends them? HOST, HOST:PORT, or {SENDMAIL} for this machine's own mail system"
_CATALOGUE = "Read Microsoft's list of builds each month, to learn of new updates? It needs internet access (yes, no)"
_REASON = (
    "No server can prove that its system state is backed up, and nobody is there to confirm it in the window.\n"
    "Why may the update start anyway? Each change record shows your reason. Without one, the check stays in force"
)


def complete_answers(
    options: Mapping[str, Any], saved: Answers | None, own: Mapping[str, variables.OwnVariable]
) -> Answers:
    """Return the answers. Only the first run asks questions. Raises Refused."""
    answers = saved or Answers()

    def answer(option: str, question: str, default: str) -> str:
        if options[option] is not None:
            return str(options[option]).strip()
        if not saved:
            return ask(question, default)
        return "" if _was_changed_by_user(_SETTINGS.get(option, ""), saved, own) else str(getattr(saved, option))

    start = answer("start", _START, own[variables.START].text)
    if not start and not own[variables.START].text:
        raise Refused("the maintenance window is missing", remedy=f"""Add -e "timer_start='{EXAMPLE}'".""")
    end = answer("end", _END, own[variables.END].text or _USUAL_END)
    if not end and not own[variables.END].text:
        end = _USUAL_END
    updates = ", ".join(variables.split_updates(answer("updates", _UPDATES, own[variables.UPDATE].text)))
    if not updates and not own[variables.UPDATE].text:
        raise Refused("no update is specified", remedy="Add -e timer_updates=exchange-newest-su,windows-updates.")
    has_override = variables.overrides_system_state(own[variables.OVERRIDES])
    if has_override and options["override_reason"]:
        place = own[variables.OVERRIDES].definitions[0].place
        raise Refused(f"{place} already overrides {variables.SYSTEM_STATE}", remedy="Change the reason there.")
    reason = "" if has_override else answer("override_reason", _REASON, "")
    catalogue = options["catalogue"]
    if catalogue is None:
        catalogue = saved.catalogue if saved else _ask_yes_or_no(_CATALOGUE)
    return replace(
        answers,
        start=_unless_own(start, own[variables.START]),
        end=_unless_own(end, own[variables.END]),
        updates=_unless_own(updates, own[variables.UPDATE]),
        override_reason=reason,
        catalogue=catalogue,
    )


def complete_mail(options: Mapping[str, Any], saved: MailSettings | None) -> MailSettings:
    """Return the mail settings. Raises Refused."""
    recipients = options["recipient"]
    if recipients is None:
        recipients = saved.recipients if saved else ask(_RECIPIENT)
    if not recipients:
        raise Refused("the mails have no recipient", remedy="Add -e timer_recipient=oncall@contoso.example.")
    relay = options["relay"]
    if relay is None:
        relay = saved.relay if saved else ask(_RELAY, SENDMAIL)
    sender = options["sender"]
    if sender is None:
        sender = saved.sender if saved else ""
    require_tls = options["require_tls"]
    if require_tls is None:
        require_tls = saved is not None and saved.require_tls
    return parse_mail_settings(recipients, relay, sender, require_tls)


def ask(question: str, default: str = "") -> str:
    """Return the user's answer, or the default if it is empty or there is no terminal. Raises Refused."""
    offer = f" [{default}]" if default else ""
    return _read_line(f"\n{question}{offer}:", private=False).strip() or default


def ask_password() -> str:
    """Return the password that the user types, or an empty text without a terminal. Raises Refused."""
    return _read_line("\nPassword of the account that updates the servers (it is not shown):", private=True)


def _read_line(prompt: str, *, private: bool) -> str:
    try:
        return Display().prompt_until(prompt, private=private).decode()
    except AnsiblePromptNoninteractive:
        return ""
    except AnsiblePromptInterrupt:
        raise Refused("the questions were cancelled, and nothing was changed") from None
    except UnicodeDecodeError:
        raise Refused("the answer is not in UTF-8", remedy="Set your terminal to UTF-8.") from None


def _ask_yes_or_no(question: str) -> bool:
    answer = ask(question, "no").lower()
    if answer not in ("yes", "y", "no", "n"):
        raise Refused(f'"{answer}" is neither yes nor no')
    return answer.startswith("y")


def _was_changed_by_user(setting: str, saved: Answers, own: Mapping[str, variables.OwnVariable]) -> bool:
    """Return whether the user's own files have got a new value since the last run, which is then the newer wish."""
    return setting in saved.hidden and own[setting].items not in ([], saved.hidden[setting])


def _unless_own(answer: str, own: variables.OwnVariable) -> str:
    """Return an answer, or an empty text if the user's own files say the same, and can stay in charge."""
    return "" if answer == own.text else answer
