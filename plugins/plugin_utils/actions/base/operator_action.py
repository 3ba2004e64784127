# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Base class of actions that may need an operator at the server."""

import contextlib
import errno
import os
import re
import shlex
import sys
import textwrap
from collections.abc import Callable, Sequence
from functools import partial
from pathlib import Path
from typing import Any, NoReturn

from ansible import constants
from ansible.utils.display import Display

from ...exchange.installer import prompt_memory
from ...exchange.installer.operator_call import CallData, NoOperatorNeeded, OperatorCalled, OperatorOptions
from ...files import atomic_files, limits
from ...files.text import decode
from ...hosts.errors import Refused
from ...hosts.session import Session
from ...reports.plan.manual_tasks import describe_later_step_in_outage
from ...rolling.data_format import read_plan
from ..awx import awx_variable
from ..folders import record_folder
from ..operator_output import show
from .action import HostAction
from .results import hide, plain

WIDTH = 100
UNDER_AWX = bool(os.environ.get("AWX_ISOLATED_DATA_DIR"))
"""True under ansible-runner, which AWX uses, too. Then nobody reads the terminal or can write into the container."""
TERMINAL = sys.stdout.isatty() and not UNDER_AWX
"""Found out while the action is loaded, in the process that has the terminal. The workers have none."""

_COLOUR = constants.config.get_config_value("COLOR_WARN")

display = Display()


class Terminal:
    """Terminal from which the playbook was started, and the folder of its change record."""

    def __init__(self, host: str, hide: Callable[[str], str]) -> None:
        """``host``: its name in the inventory. ``hide`` removes secrets from the output."""
        self._host = host
        self._hide = hide
        self._file = _answer_file(f"failed-{host}")
        self.failure_file = shlex.quote(str(self._file)) if self._file else ""

    def show(self, lines: Sequence[str], *, again: bool) -> None:
        """Show the lines in a frame, and ring the bell the first time."""
        frame = "*" * WIDTH
        text = "\n".join(folded for line in lines for folded in _wrap_line(line))
        show(display, f"{frame}\n{self._hide(text)}\n{frame}", color=_COLOUR)
        if TERMINAL and not again:
            show(display, "\a", screen_only=True, newline=False)

    def read_failure_report(self) -> str | None:
        """Return what somebody has written into the failure file, or None if there is no such file.

        A link does not count. Its creator may have no right to read the target, which the record would show.
        """
        if self._file is None:
            return None
        try:
            return decode(atomic_files.read(self._file, limits.TEXT)[0])
        except OSError as error:
            # The file reports a failure, even if its text cannot be read.
            return "" if isinstance(error, PermissionError) or error.errno == errno.EFBIG else None

    def clear(self) -> None:
        """Remove the failure file."""
        _remove(self._file)

    def success_file(self, key: str) -> str:
        """Return the file that confirms the Setup of an update, quoted for a shell. Empty if there can be none."""
        file = self._success_path(key)
        return shlex.quote(str(file)) if file else ""

    def has_success_report(self, key: str) -> bool:
        """Return whether that file exists. Others may be able to write into the folder, so theirs does not count."""
        file = self._success_path(key)
        try:
            is_trusted = file is not None and atomic_files.read(file, limits.TEXT)[1]
        except FileNotFoundError:
            return False
        except OSError:
            is_trusted = False
        if file and not is_trusted:
            # Ansible shows a warning only once.
            display.warning(
                f"{file} confirms nothing, because another account owns it or can change it. Create it as the user who"
                f" runs the playbook, or confirm Setup on {self._host}."
            )
        return is_trusted

    def clear_success_report(self, key: str) -> None:
        """Remove that file."""
        _remove(self._success_path(key))

    def _success_path(self, key: str) -> Path | None:
        return _answer_file(f"succeeded-{self._host}-{key}")


class OperatorAction(HostAction):
    """An action that may have to call an operator.

    With ``call: only``, the task ends with the call, so that a hook can page somebody. With ``call: made``, the next
    task waits for that operator.
    """

    def choose_method(self, options: dict[str, Any], command: Any) -> str:
        """Return operator or command. If the task does not choose, return command if there is a command line.

        Raises NoOperatorNeeded for a command, if the task is only to call an operator.
        """
        chosen = str(options["method"])
        if chosen == "auto":
            chosen = "command" if command else "operator"
        if chosen == "command" and options["call"] == "only":
            raise NoOperatorNeeded
        return chosen

    def operator_options(self, options: dict[str, Any]) -> OperatorOptions:
        """Return how this task can reach an operator."""
        terminal = Terminal(self._host_name, lambda text: str(hide(text, self._secrets)))
        return OperatorOptions(
            terminal,
            call=options["call"] != "made",
            wait=options["call"] != "only",
            in_awx=bool(awx_variable(self._task_variables, "job_id")),
            find_later_step=partial(self._describe_later_step, options) if self._caller.is_ours else None,
        )

    def _describe_later_step(self, options: dict[str, Any]) -> str:
        """Return the later step for which the operator has to stay. A task that only calls has no option ``step``."""
        step = options["step"] or self._templar.template(self._task_variables.get("exchange_roll_step"))
        plan = self._templar.template(self._task_variables.get("exchange_roll_current"))
        if not (step and plan and "index" in step):
            return ""
        return describe_later_step_in_outage(read_plan(plain(plan), "plan"), step["index"])

    def call_operator(self, problem: str) -> NoReturn:
        """End the task, so that the next one can page somebody. ``problem``: why the server does not respond."""
        impact = "An installer was running there. Until the server is back, its users may have no mail."
        steps = [
            f"{self._host_name}: {problem}",
            "Bring it up, or correct the password. The run resumes automatically.",
        ]
        call: CallData = {
            "computer": self._host_name,
            "task": "find out why the server does not respond",
            "away": impact,
            "steps": steps,
            "trouble": [],
            "given": {},
            "until": "",
            "text": [impact, *steps],
        }
        raise OperatorCalled(call)

    def _attempt(self, options: dict[str, Any]) -> dict[str, Any]:
        if options["call"] == "only":
            # The change record lists the step under the task that waits for its end.
            options["step"] = None
        return super()._attempt(options)

    def _perform_or_preview(self, session: Session, options: dict[str, Any]) -> dict[str, Any]:
        try:
            result = super()._perform_or_preview(session, options)
        except NoOperatorNeeded:
            return {"call": None, "msg": "No operator is needed."}
        except OperatorCalled as called:
            call = called.call
            return {"call": call, "msg": f"An operator is asked to {call['task']} at {call['computer']}."}
        except Exception:
            prompt_memory.mark_as_closed(session.run_facts, session.host)
            raise
        # The operator may have finished before this task had to wait.
        prompt_memory.mark_as_closed(session.run_facts, session.host)
        return result


def _answer_file(name: str) -> Path | None:
    """Return a file next to the change record for an operator's answer, or None if nobody can write there."""
    try:
        folder = record_folder()
    except Refused:
        return None
    if not folder.is_dir() or UNDER_AWX:
        return None
    safe_name = re.sub(r"[^A-Za-z0-9._-]", "_", name)
    return folder / f"{safe_name}.txt"


def _remove(file: Path | None) -> None:
    if file is not None:
        with contextlib.suppress(OSError):
            file.unlink(missing_ok=True)


def _wrap_line(line: str) -> list[str]:
    """Return a line in the width of the frame. One that begins with blanks is a command, and stays in one piece."""
    if line.startswith(" ") or not line:
        return [line]
    number = re.match(r"\d+\. ", line)
    indent = " " * len(number[0]) if number else ""
    # A path has to stay in one piece, so that it can be copied.
    return textwrap.wrap(line, WIDTH, subsequent_indent=indent, break_long_words=False, break_on_hyphens=False)
