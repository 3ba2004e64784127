# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Imitate Ansible for the sweeps: run the real playbooks and roles in this process, with the real actions.

A sweep plays thousands of faults, estates or plans, and this is faster than Ansible (``in_process.py``), which all
other tests use. The conductor supports the features of Ansible that the roles use, in Ansible's own order: variables
and their precedence, inherited conditions and keywords, loops, ``rescue`` and ``always``, includes, ``run_once``,
delegation, ``serial`` with its batches, and hosts that drop out. Any other keyword, module or option raises
``Unknown``, so that it is never ignored. tests/unit/project/test_imitation.py compares the conductor with Ansible.

With strategy linear, all hosts complete a task, one after the other, before the next task starts. With strategy free,
one host completes all of its tasks before the next one starts, in an order drawn from ``random``. With ``side_by_side``
they alternate after each task (``relay.py``).
"""

import random
import threading
import uuid
from collections import Counter
from collections.abc import Callable, Mapping, Sequence
from functools import partial
from pathlib import Path
from typing import Any, Protocol

from jinja2.exceptions import TemplateError

from ansible.errors import AnsibleConnectionFailure, AnsibleError
from ansible_collections.mailops.exchange.tests.support.playbooks.control_clock import CLOCK
from ansible_collections.mailops.exchange.tests.support.playbooks.roles import (
    ROOT,
    Node,
    Place,
    Role,
    Unknown,
    action_of,
    conditions,
    imported_roles,
    plays,
    read,
)
from ansible_collections.mailops.exchange.tests.support.playbooks.scopes import HostVars, Scope, Seen
from ansible_collections.mailops.exchange.tests.support.playbooks.templates import OMIT, evaluate, holds
from ansible_collections.mailops.exchange.tests.support.sessions.relay import Relay

Result = dict[str, Any]
#: Errors that a template may raise, and that fail the task in Ansible.
BAD_TEMPLATE = (TemplateError, AnsibleError, TypeError, ValueError, KeyError, AttributeError, IndexError)


class Teller(Protocol):
    """Receives the results of tasks, as the change record does."""

    def task(self, host: str, node: Node, action: str, result: Result, status: str, item: bool) -> None:
        """Receive the result of a task, or of one item of its loop."""


class Doer(Protocol):
    """Runs the collection's actions."""

    def do(
        self, action: str, seen: Mapping[str, Any], delegated: str | None, arguments: dict[str, Any], check: bool
    ) -> Result:
        """Run an action and return its result. Raises AnsibleConnectionFailure and AnsibleError as actions do.

        ``seen``: the variables of the task, including those of its host.
        """


class _Guarded(threading.local):
    blocks = 0


class EndPlay(Exception):
    """The play ends for all hosts, including batches that have not started."""


def variables_of(inventory: Mapping[str, Any]) -> dict[str, dict[str, Any]]:
    """Return the variables of each host of an inventory in the lab's format."""
    found: dict[str, dict[str, Any]] = {"localhost": {}}
    for group in inventory["all"]["children"].values():
        found |= {host: {**group.get("vars", {}), **(own or {})} for host, own in group["hosts"].items()}
    return found


class Conductor:
    """One run of a playbook.

    ``inventory`` is in the lab's format, ``extra`` has extra variables, and ``limit`` the hosts that --limit leaves in
    every play. ``between`` is called before each task.
    """

    def __init__(
        self,
        inventory: Mapping[str, Any],
        doer: Doer,
        teller: Teller,
        *,
        check: bool = False,
        extra: dict[str, Any] | None = None,
        seed: int = 0,
        limit: Sequence[str] | None = None,
        side_by_side: bool = False,
        between: Callable[[], None] | None = None,
    ) -> None:
        self._between = between
        self.check = check
        self._limit = None if limit is None else {*limit, "localhost"}
        self.extra = extra or {}
        self.groups = {name: list(group["hosts"]) for name, group in inventory["all"]["children"].items()}
        self.inventory = variables_of(inventory)
        if limit is not None:
            self.inventory = {host: {**own, "ansible_limit": ",".join(limit)} for host, own in self.inventory.items()}
        self.facts: dict[str, dict[str, Any]] = {name: {} for name in self.inventory}
        self.hostvars = HostVars(self)
        self.failed: set[str] = set()
        self._dropped: set[str] = set()
        self._ended: set[str] = set()
        self.unreachable: set[str] = set()
        self.said: list[str] = []
        self._doer, self._teller = doer, teller
        self._random = random.Random(seed)
        self._failing: dict[str, Result] = {}
        self._play: Node = {}
        self._last_arguments: dict[str, dict[str, Any]] = {}

        #: Roles that the play imports. Their variables are visible in the whole play.
        self.play_roles: tuple[Role, ...] = ()
        self.play_hosts_all: list[str] = []
        self.batch: list[str] = []

        #: ``blocks``: number of blocks with a rescue or always around the current task. Hosts in parallel have separate
        #: counts.
        self._guarded = _Guarded()
        self._relay = Relay(self._random) if side_by_side else None
        self.play_check = check

    @property
    def play_hosts(self) -> list[str]:
        """Hosts of the play that have not dropped out."""
        return [host for host in self.play_hosts_all if host not in self.failed | self.unreachable | self._ended]

    @property
    def _top(self) -> Place:
        """The place of the play's own tasks. No role has a variable with the name of one of a play."""
        return Place(layers=(self._play.get("vars", {}),))

    def run(self, playbook: str) -> None:
        """Run a playbook of the collection to its end."""
        with CLOCK.for_run():
            for play in plays(playbook):
                if not self._run_play(play):
                    return

    def _run_play(self, play: Node) -> bool:
        """Run a play. Return False if all hosts of a batch have failed, which ends Ansible's run."""
        self._play, self.play_roles = play, imported_roles(play["tasks"], ROOT / "playbooks")
        self._ended.clear()
        names = Scope(self, "localhost", self._top)
        hosts = evaluate(play["hosts"], names)
        every = [hosts] if isinstance(hosts, str) else list(hosts)
        self.play_hosts_all = [
            host
            for name in every
            for host in self.groups.get(name, [name])
            if self._limit is None or host in self._limit
        ]
        self.play_check = bool(evaluate(play.get("check_mode", self.check), names))
        strategy = play.get("strategy", "linear").removeprefix("ansible.builtin.")
        if strategy not in ("linear", "free"):
            raise Unknown(f"the strategy {strategy}")

        free = strategy == "free"
        for batch in _batches(self.play_hosts_all, evaluate(play.get("serial", []), names)):
            self.batch, before = batch, self.failed | self.unreachable
            live = [host for host in batch if host not in before]
            if free:
                self._random.shuffle(live)

            try:
                if free and self._relay and len(live) > 1:
                    self._relay.run({host: partial(self._all_tasks, [host]) for host in live})
                else:
                    for together in [[host] for host in live] if free else [live]:
                        self._all_tasks(together)
            except EndPlay:
                self._guarded.blocks = 0
                return True

            if len(batch) == len((self.failed | self.unreachable) - before):
                return False

        return True

    def _all_tasks(self, hosts: list[str]) -> None:
        """Run the tasks of the play for these hosts, and drop those that fail."""
        self._tasks(hosts, self._play["tasks"], self._top)
        self.failed |= set(self._failing)
        self._failing.clear()

    def _alive(self, hosts: Sequence[str]) -> list[str]:
        gone = {*self._failing, *self._dropped, *self._ended, *self.unreachable}
        return [host for host in hosts if host not in gone]

    def _tasks(self, hosts: Sequence[str], nodes: Sequence[Node], place: Place) -> list[str]:
        """Run a list of tasks and return the hosts that have completed it. Those that failed are in ``_failing``."""
        live = list(hosts)
        ended: list[str] = []
        for node in nodes:
            live = self._alive(live)
            if not live:
                break
            if "block" in node:
                live = self._block(live, node, place)
            elif node.get("ansible.builtin.meta") == "end_role":
                # The roles have it only at the top level of their main file.
                every = (*place.conditions, *conditions(node))
                staying = [host for host in live if self._skipped(Scope(self, host, place), every)]
                ended += [host for host in live if host not in staying]
                live = staying
            else:
                self._task(live, node, place)

            if not self._guarded.blocks:
                # Outside of blocks with a rescue or always, a host that fails drops out at once.
                self.failed |= set(self._failing)

        return self._alive([host for host in hosts if host in live or host in ended])

    def _block(self, hosts: list[str], node: Node, place: Place) -> list[str]:
        inner = place.within(node)
        rescuing, always = node.get("rescue"), node.get("always")
        self._guarded.blocks += bool(rescuing or always)
        live = self._tasks(hosts, node["block"], inner)
        self._guarded.blocks -= bool(rescuing or always)
        if rescuing:
            lost = [host for host in hosts if host in self._failing]
            for host in lost:
                self.facts[host]["ansible_failed_result"] = self._failing.pop(host)
            if lost:
                saved = self._tasks(lost, rescuing, inner)
                live = [host for host in hosts if host in live or host in saved]

        if always:
            pending = {host: self._failing.pop(host) for host in hosts if host in self._failing}
            done = self._tasks([host for host in hosts if host in live or host in pending], always, inner)
            for host, result in pending.items():
                if host in done:
                    self._failing[host] = result
            live = [host for host in done if host not in pending]
        return self._alive(live)

    # -- one task

    def _task(self, hosts: list[str], node: Node, place: Place) -> None:
        if self._between:
            self._between()
        if self._relay:
            self._relay.pass_on()

        action = action_of(node)
        word = action.rpartition(".")[2] if action.startswith("ansible.builtin.") else action
        if word == "meta":
            self._meta(hosts, node, node[action], place)
            return
        if word in ("import_tasks", "import_role"):
            # Ansible reads imports before the run, so their keywords apply to each task in them.
            inner = place.within({key: value for key, value in node.items() if key != action})
            self._include(hosts, {"name": node.get("name")}, word, node[action], inner)
            return

        node = place.keywords | node
        once = bool(evaluate(node.get("run_once"), Scope(self, hosts[0], place, node.get("vars"))))
        if word in ("include_tasks", "include_role"):
            self._include(hosts[:1] if once else hosts, node, word, node[action], place)
            return

        uid = {**node, "uuid": str(uuid.uuid4()), "action": action}
        for host in hosts[:1] if once else hosts:
            others = self._alive(hosts) if once else [host]
            result = self._perform(host, uid, word, node[action], place, others)
            for other in others:
                if "register" in node:
                    self.facts[other][node["register"]] = result
                if once and other != host and host in self._failing:
                    # Ansible drops the other hosts at once: they run neither rescue nor always.
                    self.failed.add(other)
                    self._dropped.add(other)

    def _meta(self, hosts: list[str], node: Node, what: str, place: Place) -> None:
        """End the play for all hosts, by the condition of the first one; or for each host by its own."""
        if what in ("flush_handlers", "clear_host_errors"):
            # The conductor has no handlers, and a missing include raises an error.
            return
        if what not in ("end_play", "end_host"):
            raise Unknown(f"meta: {what}")
        for host in hosts[:1] if what == "end_play" else hosts:
            if self._skipped(Scope(self, host, place, node.get("vars")), (*place.conditions, *conditions(node))):
                continue
            if what == "end_play":
                raise EndPlay
            self._ended.add(host)

    def _perform(
        self, host: str, node: Node, word: str, arguments: Any, place: Place, receivers: Sequence[str]
    ) -> Result:
        """Run a task for a host, with all items of its loop, and return the result to register."""
        scope = Scope(self, host, place, node.get("vars"))
        every = (*place.conditions, *conditions(node))
        switches = {"ignore_errors", "ignore_unreachable", "no_log"} & node.keys()
        node = node | {name: evaluate(node[name], scope) for name in switches}

        # The result of set_fact reaches no record, so there is nothing to hide.
        if node.get("no_log") and word != "set_fact":
            raise Unknown(f"no_log in the task {node.get('name')}")
        if "loop" not in node:
            result = self._once(scope, node, word, arguments, every, receivers)
            self._end(host, node, result)
            return result

        try:
            items = evaluate(node["loop"], scope)
            if not isinstance(items, list):
                raise TypeError(f"the loop of {node.get('name')} is {items!r}")
        except BAD_TEMPLATE as error:
            skipped = self._skipped(scope, every)
            result = skipped or {"failed": True, "changed": False, "msg": f"{node.get('name')}: {error}"}
            self._end(host, node, result)
            return result

        name = (node.get("loop_control") or {}).get("loop_var", "item")
        results = []
        for item in items:
            each = self._once(scope.with_item(name, item), node, word, arguments, every, receivers)
            results.append({**each, name: item})
            if not each.get("skipped"):
                status = "failed" if each.get("failed") or each.get("unreachable") else "ok"
                self._teller.task(host, node, node["action"], each, status, True)
            if "register" in node:
                self.facts[host][node["register"]] = each
            if holds((node.get("loop_control") or {}).get("break_when", False), scope.with_item(name, item)):
                break

        result = {"changed": any(each.get("changed") for each in results), "results": results}
        if not results or all(each.get("skipped") for each in results):
            result["skipped"] = True
        if any(each.get("unreachable") for each in results):
            result |= {"unreachable": True, "msg": next(e["msg"] for e in results if e.get("unreachable"))}

        if any(each.get("failed") for each in results):
            result |= {"failed": True, "msg": "One or more items failed"}
        self._end(host, node, result)
        return result

    def _skipped(self, scope: Scope, every: tuple[Any, ...]) -> Result | None:
        if all(holds(condition, scope) for condition in every):
            return None
        return {"changed": False, "skipped": True, "skip_reason": "Conditional result was False"}

    def _once(
        self, scope: Scope, node: Node, word: str, arguments: Any, every: tuple[Any, ...], receivers: Sequence[str]
    ) -> Result:
        """Run a task for one host, or for one item."""
        try:
            skipped = self._skipped(scope, every)
            if skipped:
                return skipped
            delegated = evaluate(node["delegate_to"], scope) if "delegate_to" in node else None
            delegated = None if delegated is OMIT else delegated
            if word == "assert":
                return _assert(arguments, scope)

            known = (node.get("module_defaults", {}), *scope.place.usual)
            arguments = {"line": arguments} if word == "raw" else arguments
            usual = [evaluate(each[word], scope) for each in known if word in each]
            given = {
                **{name: each[name] for each in reversed(usual) for name in each},
                **evaluate(arguments or {}, scope),
            }
        except BAD_TEMPLATE as error:
            return {"failed": True, "changed": False, "msg": f"{node.get('name')}: {type(error).__name__}: {error}"}

        if word == "set_fact":
            given = {evaluate(name, scope): value for name, value in given.items()}
            keepers = [delegated] if node.get("delegate_facts") and delegated else receivers
            for keeper in keepers:
                self.facts[keeper].update(given)
            return {"changed": False, "ansible_facts": given}
        if word == "fail":
            return {"failed": True, "changed": False, "msg": given["msg"]}
        if word == "debug":
            self.said.append(f"{scope.host}: {given['msg']}")
            return {"changed": False, "msg": given["msg"]}

        if word == "wait_for":
            CLOCK.wait(given["timeout"])
        if word in ("wait_for", "set_stats"):
            return {"changed": False}
        check = bool(evaluate(node.get("check_mode", self.play_check), scope))
        self._last_arguments[scope.host] = given
        try:
            result = self._doer.do(word, Seen(scope), delegated, given, check)
        except AnsibleConnectionFailure as error:
            result = {"unreachable": True, "changed": False, "msg": str(error)}
        except AnsibleError as error:
            result = {"failed": True, "changed": False, "msg": str(error), **getattr(error, "_result", {})}

        for key in ("changed", "failed"):
            if f"{key}_when" in node:
                own = {node["register"]: result} if "register" in node else {}
                after = Scope(self, scope.host, scope.place, scope.own, scope.item | own)
                result[key] = holds(node[f"{key}_when"], after)

        if delegated:
            result["_ansible_delegated_vars"] = {"ansible_delegated_host": delegated}
        return result

    def _end(self, host: str, node: Node, result: Result) -> None:
        """Report the result of a task, and record a host that has failed or is unreachable."""
        node = {**node, "args": self._last_arguments.pop(host, {})}
        ignored = bool(node.get("ignore_errors"))
        if result.get("unreachable"):
            let_be = bool(node.get("ignore_unreachable", self._play.get("ignore_unreachable", False)))
            self._teller.task(
                host, {**node, "ignore_unreachable": let_be}, node["action"], result, "unreachable", False
            )
            if not let_be:
                self.unreachable.add(host)
        elif result.get("failed"):
            self._teller.task(host, node, node["action"], result, "ignored" if ignored else "failed", False)
            if not ignored:
                self._failing[host] = result
        elif not result.get("skipped"):
            self._teller.task(host, node, node["action"], result, "ok", False)

    # -- includes

    def _include(self, hosts: list[str], node: Node, word: str, arguments: Any, place: Place) -> None:
        """Include tasks or a role. As in strategy linear, hosts with the same file and item run it together.

        A host that includes it several times runs it as often.
        """
        every = (*place.conditions, *conditions(node)) if word.startswith("include") else ()
        together: dict[tuple[str, str, int], tuple[Any, dict[str, Any], list[str]]] = {}
        for host in hosts:
            scope, times = Scope(self, host, place.included(node, {}, place.folder)), Counter[tuple[str, str]]()
            try:
                for what, more in self._what(scope, node, word, arguments, every):
                    same = repr(what), repr(more)
                    times[same] += 1
                    together.setdefault((*same, times[same]), (what, more, []))[2].append(host)
            except BAD_TEMPLATE as error:
                msg = f"{node.get('name')}: {type(error).__name__}: {error}"
                self._end(host, {**node, "action": word, "uuid": ""}, {"failed": True, "changed": False, "msg": msg})

        for what, more, members in together.values():
            live = self._alive(members)
            if not live:
                continue
            if word.endswith("_role"):
                inner = place.in_role(node, more, what[0])
                path = inner.folder / f"{what[1]}.yml"
            else:
                path = what if what.is_absolute() else place.folder / what
                if not path.exists() and place.roles:
                    path = place.roles[0].folder / "tasks" / what
                inner = place.included(node, more, path.parent)
                if isinstance(arguments, dict) and "apply" in arguments:
                    inner = inner.within(arguments["apply"])
            self._tasks(live, read(path) or [], inner)

    def _what(
        self, scope: Scope, node: Node, word: str, arguments: Any, every: tuple[Any, ...]
    ) -> list[tuple[Any, dict[str, Any]]]:
        """Return what a host includes: the file or role for each item, with that item."""
        name = (node.get("loop_control") or {}).get("loop_var", "item")
        scopes: list[tuple[Scope, dict[str, Any]]] = [(scope, {})]
        if "loop" in node:
            try:
                items = evaluate(node["loop"], scope)
            except BAD_TEMPLATE:
                if self._skipped(scope, every):
                    return []
                raise
            scopes = [(scope.with_item(name, item), {name: item}) for item in items]

        found: list[tuple[Any, dict[str, Any]]] = []
        for each, more in scopes:
            if self._skipped(each, every):
                continue
            if word.endswith("_tasks"):
                file = arguments["file"] if isinstance(arguments, dict) else arguments
                found.append((Path(evaluate(file, each)), more))
            else:
                given = evaluate(arguments, each)
                found.append(((given["name"], given.get("tasks_from", "main").removesuffix(".yml")), more))

        return found


def _assert(arguments: dict[str, Any], scope: Scope) -> Result:
    that = arguments["that"]
    for condition in that if isinstance(that, list) else [that]:
        if not holds(condition, scope):
            msg = evaluate(arguments.get("fail_msg", "Assertion failed"), scope)
            return {"failed": True, "changed": False, "msg": msg, "assertion": condition}
    return {"changed": False, "msg": evaluate(arguments.get("success_msg", "All assertions passed"), scope)}


def _batches(hosts: list[str], serial: Any) -> list[list[str]]:
    """Return the hosts in batches of the sizes in ``serial``, the last of which is repeated."""
    sizes = [int(size) for size in (serial if isinstance(serial, list) else [serial])]
    found, rest, at = [], list(hosts), 0
    while rest:
        size = sizes[min(at, len(sizes) - 1)] if sizes else 0
        if size <= 0:
            return [*found, rest]
        found.append(rest[:size])
        rest, at = rest[size:], at + 1
    return found


__all__ = ["OMIT", "Conductor", "Doer", "Result", "Teller"]
