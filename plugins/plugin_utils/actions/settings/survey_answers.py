# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read the answers to AWX's surveys that take the place of options of a command line. They count only in a job."""

from collections.abc import Mapping, Sequence
from typing import Any

from ...files import printable
from ...settings.spec import PREFIX
from ...settings.values import is_blank
from ...wording.lists import summarise_names
from ..awx import awx_variable

SERVERS = "reinstall_server"
IGNORE_WINDOW = "ignore_window"
# Ansible may have made a boolean of the answer.
_YES = ("yes", "true")
_NO = ("no", "false", "")


def limit_of_survey(extra: Mapping[str, Any]) -> list[str]:
    """Return the names to which a job is limited, as they were typed.

    They are never given to Ansible as a limit, which may be a pattern, or a file that Ansible prints.
    """
    return _answer(extra, SERVERS).replace(",", " ").split()


def select_servers(extra: Mapping[str, Any], servers: Sequence[str]) -> list[str]:
    """Return those of the servers that the survey names, in any case."""
    names = {name.casefold() for name in limit_of_survey(extra)}
    return [server for server in servers if server.casefold() in names]


def unknown_server_problem(extra: Mapping[str, Any], servers: Sequence[str]) -> str:
    """Return which names in the survey are none of these servers, or an empty text."""
    known = {server.casefold() for server in servers}
    unknown = [printable.line(name) for name in limit_of_survey(extra) if name.casefold() not in known]
    if not unknown:
        return ""
    return f"{SERVERS} has {', '.join(unknown)}; expected one of {summarise_names(servers)}. Nothing was changed."


def window_answer_problem(extra: Mapping[str, Any]) -> str:
    """Return what is wrong with the answer about the maintenance window, or an empty text."""
    answer = _answer(extra, IGNORE_WINDOW)
    if answer.lower() in (*_YES, *_NO):
        return ""
    return f"{IGNORE_WINDOW} is {answer!r}; expected yes or no. Nothing was changed."


def window_of_survey(extra: Mapping[str, Any]) -> dict[str, str]:
    """Return the settings that remove the maintenance window, if the survey asks for that."""
    if _answer(extra, IGNORE_WINDOW).lower() not in _YES:
        return {}
    return {f"{PREFIX}start_after": "", f"{PREFIX}stop_after": ""}


def _answer(extra: Mapping[str, Any], variable: str) -> str:
    if not awx_variable(extra, "job_id") or is_blank(extra.get(variable)):
        return ""
    return str(extra[variable]).strip()
