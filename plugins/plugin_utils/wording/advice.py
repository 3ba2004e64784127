# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A command that a message advises, and its words for a terminal and for AWX, where only a survey can be answered."""

from collections.abc import Iterator, Mapping, Sequence
from contextlib import contextmanager
from contextvars import ContextVar
from dataclasses import dataclass, field

from .commands import extra_variable, quote_word

SAME = ""
"""In place of a playbook: the command that the operator has typed."""
APPLY = "apply"
CONFIRM = "confirm"
MAINTENANCE = "maintenance"
PLAN = "plan"
READY = "ready"
REINSTALL = "reinstall"
VERIFY = "verify"

PLACEHOLDER = "YOUR NAME"
"""Stands for the name in every text that is offered for copying."""
APPROVED_PLAN = "approved_plan"
DIGEST_VARIABLES = (APPROVED_PLAN, "mailops_exchange_approved_plan")
"""The first one that has a value counts."""
END_MAINTENANCE = {"maintenance": "left"}
NO_WINDOW = {"mailops_exchange_start_after": "", "mailops_exchange_stop_after": ""}
ENDED_WINDOW = {**NO_WINDOW, "mailops_exchange_stop_after": "2000-01-01 00:00"}
"""With these, a run finishes the interrupted updates, and begins no other."""

QUESTIONS = {
    APPROVED_PLAN: "Approved plan",
    "ignore_window": "Ignore the maintenance window",
    "mailops_exchange_start_after": "Maintenance window start",
    "mailops_exchange_stop_after": "Maintenance window end",
    "mailops_exchange_update": "Update",
    "maintenance": "Action",
    "stated": "Completed prerequisites",
}
"""Variable -> its question in the surveys of the role ``awx_setup``."""
SERVER_QUESTION = "Server"
_TEMPLATES_WITH_SERVERS = {MAINTENANCE: "server_maintenance", REINSTALL: REINSTALL}
_TEMPLATES_FOR_ALL_SERVERS = ("doctor", READY, "preflight", PLAN, "dress_rehearsal", APPLY, VERIFY)

RESTART_IF_ASKED = "Restart the server if the installer asks for that."
"""Follows the advice to run an installer by hand, because no run learns of that request."""

_in_awx = ContextVar("in_awx", default=False)


@dataclass(frozen=True)
class Command:
    """A playbook of this collection, with what the operator has to give it."""

    playbook: str = SAME
    servers: Sequence[str] | None = None
    """None keeps the operator's limit, and an empty list removes it."""
    variables: Mapping[str, str] = field(default_factory=dict)
    check_mode: bool = False

    @property
    def options(self) -> list[str]:
        """The words for ``ansible-playbook``, not yet quoted for the shell."""
        words = ["--limit", ",".join(self.servers)] if self.servers else []
        for name, value in self.variables.items():
            words += ["-e", extra_variable(name, value)]
        return [*words, "--check"] if self.check_mode else words


def command_to_return(servers: Sequence[str]) -> Command:
    """Return the command that returns servers with Exchange 2013 or later to service, and installs nothing."""
    return Command(MAINTENANCE, servers, END_MAINTENANCE)


def for_terminal(command: Command) -> str:
    """Return what to type, beginning with a verb. It lacks the operator's own options, which may be confidential."""
    words = [quote_word(word) for word in command.options]
    if command.servers is not None and not command.servers:
        words.insert(0, "no --limit" if command.playbook == SAME else "without --limit")
    if command.playbook != SAME:
        return " ".join([f"run mailops.exchange.{command.playbook}", *words])
    if not words:
        return "rerun the same command"
    # Of two limits, Ansible takes only the last.
    return " ".join(["add" if command.servers is None else "use", *words])


def for_awx(command: Command) -> str:
    """Return what to launch, beginning with a verb. It is empty if no template can do exactly that."""
    variables = dict(command.variables)
    if NO_WINDOW.items() <= variables.items() and command.playbook in _TEMPLATES_WITH_SERVERS:
        variables = {name: value for name, value in variables.items() if name not in NO_WINDOW}
        variables["ignore_window"] = "yes"
    # A blank answer leaves the inventory's value in force.
    if command.check_mode or not variables.keys() <= QUESTIONS.keys() or not all(variables.values()):
        return ""
    answers = {QUESTIONS[name]: value for name, value in variables.items()}
    if command.servers and command.playbook in _TEMPLATES_WITH_SERVERS:
        launch = f"launch the template {_TEMPLATES_WITH_SERVERS[command.playbook]}"
        answers = {SERVER_QUESTION: ",".join(command.servers), **answers}
    elif not command.servers and command.playbook in _TEMPLATES_FOR_ALL_SERVERS:
        launch = f"launch the template {command.playbook}"
    elif not command.servers and command.playbook == SAME:
        launch = "launch this template, or its workflow, again"
    else:
        return ""
    listed = ", ".join(f'"{question}" with "{answer}"' for question, answer in answers.items())
    return f"{launch}, and answer {listed}" if answers else launch


def is_in_awx() -> bool:
    """Return whether advice is for a job of AWX."""
    return _in_awx.get()


def advise(lead: str, command: Command, *, otherwise: str = "", end: str = ".") -> str:
    """Return a remedy's sentence for where the run has started. ``otherwise``: the sentence if AWX cannot do that."""
    words = for_awx(command) if _in_awx.get() else for_terminal(command)
    return f"{lead} {words}{end}" if words else otherwise


@contextmanager
def advising(*, in_awx: bool) -> Iterator[None]:
    """Choose the words of ``advise``. Each action does so around its work."""
    token = _in_awx.set(in_awx)
    try:
        yield
    finally:
        _in_awx.reset(token)


def read_the_log(path: str | None) -> str:
    """Return the beginning of a remedy that sends the operator to an installer's log. ``path``: if it is known."""
    return f"Read the installer log ({path})" if path else "Read the installer log"
