# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Base class of the actions that take a server down: it gives ``guards.outage`` what only Ansible knows."""

from collections.abc import Callable
from contextlib import AbstractContextManager
from functools import partial
from typing import Any

from ansible.errors import AnsibleError
from ansible.playbook.handler import Handler

from ...ansible_internals import parents_of, task_id
from ...cmdlets.shell import ExchangeShell
from ...exchange.guards.outage import OutageGuard
from ...exchange.servers.exchange_info import read_exchange
from ...hosts.errors import Refused
from ...legacy_loader import legacy_for_host
from ...settings import server_names
from ..cmdlets import shell_for
from ..folders import with_ca_file
from ..logon import account_options
from ..settings.setting_defaults import apply_setting_defaults, read_setting
from ..shell_defaults import shell_defaults
from .action import Session
from .arguments import drop_empty_strings, validate_arguments
from .results import plain
from .server_name_action import ServerNameAction
from .specification import specification

_MODEL_MODULE = "server_maintenance"
"""The module whose way to Exchange's cmdlets is used."""
_SPEC = specification("database_info")
"""The options for the cmdlets, and no others."""


class OutageAction(ServerNameAction):
    """An action after which its server is unavailable for a while."""

    def outage_guard(self, session: Session, need: str, cluster_node: str | None = None) -> OutageGuard:
        """Return the guard for the task's host. ``need``: what takes it down, such as "a restart"."""
        return OutageGuard(session, partial(self._open_shell, session), need, cluster_node)

    def check_dag(self, guard: OutageGuard) -> bool:
        """Raise Refused if the DAG cannot do without the server. Return whether that needed a wait.

        The collection's own tasks have drained it, and a plan has chosen the members that go down together.
        """
        waited = guard.check_quorum()
        if guard.is_active_member and not self._caller.is_ours:
            guard.check_unplanned(
                self._join_batch(guard),
                is_conditional=bool(self._task.when),
                accepts_single_copies=read_setting("copies_left", *self._setting_source)[0] == 0,
            )
        return waited

    def check_legacy_cluster(self, guard: OutageGuard, *, is_conditional: bool) -> None:
        """Raise Refused if a user's task restarts all nodes of a cluster with Exchange 2003 or earlier together.

        ``is_conditional``: its options may spare another node. Such a task is refused only for the last node.
        """
        legacy = legacy_for_host(guard.session)
        variables = self._task_variables
        # A node that was refused has left the batch already.
        has_others = len(variables.get("ansible_play_hosts_all") or ()) > 1 and variables.get("ansible_forks") != 1
        if legacy and has_others and not self._caller.is_ours:
            restarts_too = self._join_batch(guard, only_arrived=is_conditional or _may_be_skipped(self._task))
            legacy.check_a_node_stays(guard.session, guard.name, restarts_too)

    def _join_batch(self, guard: OutageGuard, *, only_arrived: bool = False) -> Callable[[str], bool]:
        """Tell the other hosts of the batch of this member. Return a function that finds the members among them.

        The inventory may know a member only by an alias, and Ansible drops a host from the batch once it is refused.
        ``only_arrived``: a member counts only when its own task has come as far.
        """
        task = self._task
        run_facts = guard.session.run_facts
        batch = list(self._task_variables.get("ansible_play_batch") or ())
        if not batch or task.run_once or task.throttle == 1:
            return lambda member: False
        own_host = self._task_variables["inventory_hostname"]
        others = [host for host in batch if host != own_host]
        for host in others:
            run_facts.remember(f"task {task_id(task)} has {guard.name} in the batch of {host}")
        addresses = [self._variable_reader(host)("ansible_host") for host in others]
        batch_computers = (
            set()
            if task.delegate_to or only_arrived
            else {server_names.computer_of(name) for name in (*others, *addresses)}
        )
        return lambda member: (
            member in batch_computers
            or run_facts.knows(f"task {task_id(task)} has {member} in the batch of {own_host}")
        )

    def _open_shell(self, session: Session) -> AbstractContextManager[ExchangeShell]:
        """Return the cmdlets as the play has set them up, or else those of the server itself. Raises HostError."""
        try:
            written = self._read_shell_options()
        except AnsibleError:
            raise Refused("a variable in the options for Exchange's cmdlets has no value") from None
        given = {key: value for key, value in written.items() if key in _SPEC and value is not None}
        if not given.get("servers"):
            exchange = self.confirm_names(read_exchange(session))
            given["servers"] = [server_names.shell_address(exchange, given.get("transport"), {})]
        given |= apply_setting_defaults({"cmdlets": "cmdlets"}, given, *self._setting_source)[0]
        validated, errors = validate_arguments(_SPEC, drop_empty_strings(_SPEC, given), {})
        if errors:
            raise Refused("the options for Exchange's cmdlets are not valid")
        options = with_ca_file(plain({name: validated.get(name) for name in _SPEC}))
        account_options.complete_account_options(options, account_options.SHELL, self.own_account())
        if options["password"]:
            self._keep_secret([options["password"]])
        return shell_for(session, options, session.host, self._address)

    def _read_shell_options(self) -> dict[str, Any]:
        """Return the options from the play's ``module_defaults``, from the collection's role, or from the setting."""
        for defaults in reversed(self._task.module_defaults or []):
            for name in (f"mailops.exchange.{_MODEL_MODULE}", "group/mailops.exchange.shell"):
                if name in defaults and (options := self._templar.template(defaults[name])).get("servers"):
                    return dict(options)
        role_options = shell_defaults(_MODEL_MODULE, {}, self._task_variables, self._templar)
        return role_options or dict(read_setting("shell", *self._setting_source)[0] or {})


def _may_be_skipped(task: Any) -> bool:
    """Return whether another host of the batch may skip a task, or never get to it."""
    if isinstance(task, Handler) or task.when or task.loop is not None:
        return True
    for parent in parents_of(task):
        if getattr(parent, "rescue", None) or not getattr(parent, "statically_loaded", True):
            return True
    return False
