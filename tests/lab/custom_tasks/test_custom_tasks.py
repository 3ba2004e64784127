# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Ordinary Ansible in each place for custom tasks: the run is refused, or ends in service with a true exit code."""

import json
import socket
from collections.abc import Iterator
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

import pytest

from ansible.errors import AnsibleError
from ansible_collections.mailops.exchange.tests.support.estates import topologies
from ansible_collections.mailops.exchange.tests.support.estates.for_recovery import (
    ALONE,
    FAILED,
    bench_with_short_setups,
    installations,
    interrupt,
)
from ansible_collections.mailops.exchange.tests.support.estates.for_reruns import in_three_hours
from ansible_collections.mailops.exchange.tests.support.faults.administrator import server, unavailable, wait
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import Bench, Ended
from ansible_collections.mailops.exchange.tests.support.playbooks.rehearsal import write

Tasks = list[dict[str, Any]]
HOOKS = (
    *("before_run", "before_wave", "before_turn", "before_installation", "attention"),
    *("after_installation", "after_turn", "after_wave", "after_run", "always"),
)
STEP = "restart_host"
BALANCER = ("state", "leave", "join")
UPDATE = ("check", "prepare", "tasks")
PLACES = (*HOOKS, STEP, *BALANCER, *UPDATE)
LAST = ("after_wave", "after_run", "always")
LINEAR = ("before_run", "check", "prepare", *LAST)
"""Places that run in a play with strategy linear, if the plan has one wave."""
IN_MAINTENANCE = ("before_installation", "attention", "tasks", STEP, "after_installation")
BEFORE_THE_UPDATE = (*HOOKS[:4], "state", "leave", "check", "prepare")
PAUSE = {"ansible.builtin.pause": {"seconds": 1}}
ENDS = [{"ansible.builtin.meta": word} for word in ("end_host", "end_play")]
each_place = pytest.mark.parametrize("place", PLACES)
each_end = pytest.mark.parametrize("end", ENDS, ids=["end_host", "end_play"])


def say(word: str) -> dict[str, Any]:
    return {"ansible.builtin.debug": {"msg": f"<{word}>"}}


def fact(**values: Any) -> dict[str, Any]:
    return {"ansible.builtin.set_fact": values}


def settings(folder: Path, place: str, tasks: Tasks) -> dict[str, Any]:
    """Return the settings with these tasks in one place. The update is a task file, unless an operator installs it."""
    original = {"name": "mailops.exchange.exchange_roll", "tasks_from": f"steps/{STEP}"}
    usual: dict[str, Tasks] = {
        "check": [fact(update_tasks_needed=True)],
        "tasks": [say("patched")],
        STEP: [{"ansible.builtin.include_role": original}],
        "state": [fact(mailops_exchange_rotation_state="{{ switched | default('in') }}")],
        "leave": [fact(switched="out")],
        "join": [fact(switched="in")],
    }

    def file(name: str) -> str:
        own = [say("reached"), *tasks] if name == place else []
        return str(write(folder / "site", f"{name}.yml", [*own, *usual.get(name, [])]))

    entry = {"title": "Tool", **{name: file(name) for name in UPDATE if name in (place, "tasks")}}
    found: dict[str, Any] = {"update": "tool", "catalogue": [str(write(folder, "tool.yml", {"tool": entry}))]}
    found = {"setup_method": "operator"} if place == "attention" else found
    found |= {"hooks": {place: file(place)}} if place in HOOKS else {}
    found |= {"step_tasks": {STEP: file(STEP)}} if place == STEP else {}
    if place in BALANCER:
        found |= {"load_balanced": "owa", "rotation": "hook"}
        found |= {f"rotation_{name}_tasks": file(name) for name in BALANCER}
    return {f"mailops_exchange_{name}": value for name, value in found.items()}


def hidden(folder: Path, task: dict[str, Any]) -> Tasks:
    """Return tasks that include this one by a variable, so that it cannot be seen in advance."""
    file = str(write(folder, "hidden.yml", [task]))
    return [{"ansible.builtin.include_tasks": "{{ site_file }}", "vars": {"site_file": file}}]


@dataclass
class Night:
    """A single server. ``reboots``: for each one, whether it was in maintenance mode."""

    lab: Bench
    folder: Path
    reboots: list[bool] = field(default_factory=list)

    def run(self, place: str, tasks: Tasks) -> Ended:
        if place != "attention":
            self.lab.may_break(8, because="the update is a task file, so its restart follows no installer")
        return self.lab.run(extra=settings(self.folder, place, tasks))

    def ends(self, place: str, tasks: Tasks, status: int | None) -> Ended:
        """Run the tasks, and check that the server is in service and the status is true. None: any status."""
        run = self.run(place, tasks)
        self.lab.settle()
        assert "reached" in words(run), run.record["problems"]
        status = run.status if status is None else status
        found = (unavailable(self.lab), run.status, run.outcome == "done")
        assert found == ([], status, status == 0), run.record["problems"]
        if status == 0:
            assert "patched" in words(run) or installations(self.lab)
        return run

    def is_refused(self, place: str, task: dict[str, Any], alternative: str) -> None:
        run = self.run(place, [task])
        problems = str(run.record["problems"])
        assert run.status == FAILED, problems
        assert f"site/{place}.yml, line 3" in problems, problems
        assert alternative in problems, problems
        assert run.steps == []
        assert self.reboots == []
        assert unavailable(self.lab) == []


def words(run: Ended) -> list[str]:
    return [line.partition(": <")[2].removesuffix(">") for line in run.said if ": <" in line]


@pytest.fixture
def night(tmp_path: Path) -> Iterator[Night]:
    with bench_with_short_setups(tmp_path, ALONE) as lab:
        found = Night(lab, tmp_path)

        def observe(event: str, unused: Any) -> None:
            found.reboots += [server(lab, "post").offline] if event == "shutdown" else []

        lab.world.observers.append(observe)
        yield found


@pytest.mark.explore(release=["before_run", "before_installation", "after_turn", "always", "leave", "check"])
@each_place
def test_a_failure(night: Night, place: str) -> None:
    night.ends(place, [{"ansible.builtin.fail": {"msg": "Not now."}}], 0 if place == "attention" else FAILED)


@pytest.mark.explore(release=["state", "after_installation"])
@each_place
def test_an_unreachable_host(night: Night, place: str) -> None:
    with socket.socket() as closed:
        closed.bind(("127.0.0.1", 0))
        other = {"ansible_connection": "psrp", "ansible_host": "127.0.0.1", "ansible_port": closed.getsockname()[1]}
        other |= {"ansible_psrp_protocol": "http", "ansible_psrp_auth": "ntlm", "ansible_psrp_ignore_proxy": True}
        other |= {"ansible_user": "nobody", "ansible_password": "unused"}
        night.lab._inventory["all"]["children"]["others"] = {"hosts": {"monitoring": other}}
        tasks = [{"ansible.builtin.raw": "echo", "delegate_to": "monitoring"}, say("went on")]
        run = night.ends(place, tasks, 0 if place == "attention" else FAILED)
    assert "went on" not in words(run)


@pytest.mark.explore(release=["before_wave", "after_installation", "after_run", "tasks"])
@each_place
def test_a_handler_that_reboots(night: Night, place: str) -> None:
    night.lab.may_break(8, because="the site's handler restarts the server")
    if place not in IN_MAINTENANCE:
        night.lab.may_break(18, because="that handler runs outside maintenance mode")

    role = night.folder / "patching"
    write(role / "tasks", "main.yml", [{**say("notified"), "changed_when": True, "notify": "Reboot"}])
    reboot = {"mailops.exchange.host_restart": {"reason": "the site's handler", "required": True}}
    handlers = [{"name": "Reboot", **reboot}, {"name": "Tell", "listen": "Reboot", **say("rebooted")}]
    write(role / "handlers", "main.yml", handlers)
    # A reboot while the operator runs Setup may fail the update.
    status = None if place == "attention" else 0
    run = night.ends(place, [{"ansible.builtin.include_role": {"name": str(role)}}], status)
    said = words(run)
    assert said.count("rebooted") == said.count("notified") > 0
    assert len(night.reboots) >= said.count("rebooted")
    if place in IN_MAINTENANCE:
        assert all(night.reboots)
    if place in BEFORE_THE_UPDATE:
        assert said.index("rebooted") < said.index("patched")


@pytest.mark.explore(release=["before_turn", "after_run"])
@each_place
def test_pause(night: Night, place: str) -> None:
    if place in LINEAR:
        night.ends(place, [PAUSE], 0)
    else:
        night.is_refused(place, PAUSE, "ansible.builtin.wait_for")


@pytest.mark.explore(release=["end_host-after_wave", "end_play-prepare"])
@each_place
@each_end
def test_an_end(night: Night, place: str, end: dict[str, Any]) -> None:
    if place in LAST:
        night.ends(place, [end], 0)
    else:
        night.is_refused(place, end, "ansible.builtin.fail")


@pytest.mark.explore(release=["end_host-before_turn", "end_play-restart_host"])
@pytest.mark.parametrize("place", [place for place in PLACES if place not in LAST])
@each_end
def test_a_hidden_end(night: Night, place: str, end: dict[str, Any]) -> None:
    if place == "attention":
        # The operator has been called and runs Setup, so only a rerun can finish the server.
        assert night.run(place, hidden(night.folder, end)).status == FAILED
        assert server(night.lab, "post").offline
        wait(night.lab, 7200)
        again = night.run(place, [])
        night.lab.settle()
        assert again.status == 0, again.record["problems"]
        assert unavailable(night.lab) == [], again.record["problems"]
    else:
        night.ends(place, hidden(night.folder, end), FAILED)


@pytest.mark.explore(release=["attention"])
@pytest.mark.parametrize("place", [place for place in PLACES if place not in LINEAR])
def test_a_hidden_pause_ends_ansible_itself(night: Night, place: str) -> None:
    """So it is rightly refused in each of these places. The command line tool makes exit code 1 of the error."""
    with pytest.raises(AnsibleError, match="bypasses the host loop"):
        night.run(place, hidden(night.folder, PAUSE))
    if place == "tasks":
        assert unavailable(night.lab)
        night.ends(place, [], 0)


def test_pause_works_for_front_ends_of_exchange_2003(tmp_path: Path) -> None:
    hook = str(write(tmp_path, "pause.yml", [PAUSE]))
    with bench_with_short_setups(tmp_path, topologies.ESTATES["2003 front ends"]) as lab:
        run = lab.run(extra={"mailops_exchange_hooks": dict.fromkeys(("before_wave", "before_turn"), hook)})
        assert run.status == 0, run.record["problems"]
        assert installations(lab) == {"fe1": 1, "fe2": 1}, run.record["problems"]


def test_a_run_does_not_wait_for_a_window_in_which_it_will_be_refused(night: Night) -> None:
    run = night.lab.run(extra=settings(night.folder, "after_turn", [PAUSE]) | in_three_hours())
    assert run.status == FAILED
    assert "ansible.builtin.wait_for" in str(run.record["problems"])
    assert not any("waits until then" in line for line in run.said)


SITES = {name: {"product": "se", "site": name, "load_balanced": name, "balancer": "nlb"} for name in ("s1", "s2")}
OLD = {**topologies.ESTATES["2003 server"], "hosts": {"s1": {"services": {"SNMP": "running"}}}}
NEW_HOOK = (say("new"), "was not approved")


@pytest.mark.explore(release=["not approved", "only out of its pool", "2003 cluster"])
@pytest.mark.parametrize(
    ("estate", "moment", "hook"),
    [
        ({**ALONE, "hosts": SITES}, "installer_started", NEW_HOOK),
        ({**ALONE, "hosts": SITES}, "installer_started", (PAUSE, "ansible.builtin.wait_for")),
        ({**ALONE, "hosts": SITES}, "out of its pool", NEW_HOOK),
        (OLD, "installer_started", (PAUSE, "ansible.builtin.wait_for")),
        (topologies.ESTATES["2003 cluster"], "installer_started", NEW_HOOK),
    ],
    ids=["not approved", "harmful", "only out of its pool", "2003", "2003 cluster"],
)
def test_a_refusal_keeps_no_interrupted_server_out_of_service(
    tmp_path: Path, estate: dict[str, Any], moment: str, hook: tuple[dict[str, Any], str]
) -> None:
    with bench_with_short_setups(tmp_path, estate) as lab:
        installs = moment == "installer_started"
        killed = interrupt(lab, moment) if installs else lab.run(between=lambda kill: unavailable(lab) and kill())
        assert killed.killed
        assert unavailable(lab)
        (tmp_path / "plan.json").write_text(json.dumps(killed.plan))
        approval = {"approved_plan": killed.plan["digest"]}
        hooks = dict.fromkeys(("before_run", "after_turn", "always"), str(write(tmp_path, "hook.yml", [hook[0]])))
        run = lab.run(extra=approval | {"mailops_exchange_hooks": hooks})
        lab.settle()
        assert run.status == FAILED, run.record["problems"]
        assert unavailable(lab) == [], run.record["problems"]
        assert hook[1] in str(run.record["problems"])
        assert words(run) == []
        assert len(installations(lab)) == int(installs)
        again = lab.run(extra=approval)
        assert again.status == 0, again.record["problems"]
        assert lab.world.referee.report()["violations"] == [], again.record["problems"]
