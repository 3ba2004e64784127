# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""How the situations are played. Those that do not disturb each other share a scene, and so its runs."""

import os
from collections.abc import Callable
from typing import Any
from unittest.mock import patch

from ansible_collections.mailops.exchange.lab.exchange.servers import fits
from ansible_collections.mailops.exchange.lab.windows import installer_service
from ansible_collections.mailops.exchange.lab.windows.environment import SYSTEM
from ansible_collections.mailops.exchange.lab.windows.host import Host
from ansible_collections.mailops.exchange.plugins.plugin_utils.timer import run_folder
from ansible_collections.mailops.exchange.tests.support.estates.for_guards import (
    ENTER,
    RESTART,
    WINDOW_ENDED,
    report,
    watch_restarts,
)
from ansible_collections.mailops.exchange.tests.support.faults.administrator import disable, wait
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import Ended
from ansible_collections.mailops.exchange.tests.support.playbooks.parity_stage import (
    HOSTS,
    STORE,
    UPDATES,
    WEB,
    Stage,
    has_changed,
    last_lines,
)
from ansible_collections.mailops.exchange.tests.support.playbooks.person import person_at_terminal, starts
from ansible_collections.mailops.exchange.tests.support.playbooks.truth import false_statements
from ansible_collections.mailops.exchange.tests.support.playbooks.user_tasks import task

Scene = Callable[[Stage], None]
SCENES: dict[Scene, tuple[int, ...]] = {}
"""Each scene, with the situations that it judges."""

_ASKS_FOR_RESTART = {"setup": {"exit_code": 3010}}
_SCANNER = "SMSMSE"
_SCANNER_RULE = 22
_MANUAL_SERVICES = {"se": "MSExchangePop3", "2003": "POP3Svc", "2000": "POP3Svc", "5.5": "MSExchangeES"}
_SPARE_SERVICES = {
    "se": "MSExchangeAntispamUpdate",
    "2003": "MSExchangeMGMT",
    "2000": "IMAP4Svc",
    "5.5": "MSExchangeKMS",
}
_HOTFIXES = {"2003": "exchange2003-kb912442", "2000": "exchange2000-kb870540"}


def scene(*situations: int) -> Callable[[Scene], Scene]:
    """Add a scene to the table."""

    def add(play: Scene) -> Scene:
        SCENES[play] = situations
        return play

    return add


def _failed_hosts(run: Ended, check: str) -> list[str]:
    return [row["host"] for row in run.record["gates"] if (row["id"], row["result"]) == (check, "failed")]


def _stop(stage: Stage, run: Ended) -> tuple[bool, int]:
    """Return whether a run has stopped or was refused, and how many servers have got the update so far."""
    return run.outcome in ("stopped", "refused"), len(set(stage.installations))


# -- updates that end well


@scene(1, 12, 14, 25, 29)
def untidy_site(stage: Stage) -> None:
    """Update servers with a scanner, a manual service, a service that never starts, and a dismounted database."""
    manual = _MANUAL_SERVICES[stage.topology.version]
    spare = _SPARE_SERVICES[stage.topology.version]
    services = {_SCANNER: "running", spare: {"state": "stopped", "start_type": "auto"}}
    if stage.applies(12):
        services[manual] = {"state": "running", "start_type": "manual"}

    archive = {"databases": {"Archive": {"host": "ex1", "mounted": False}}} if stage.topology.is_modern else {}
    stage.build({"services": services, **_ASKS_FOR_RESTART}, **archive)
    for host in stage.hosts.values():
        stage.fault(host, f"start {spare}")
        stage.fault(host, "mount Public Folder Store")

    for host, store in stage.world.stores.running():
        if store.kind == "public":
            stage.world.stores.mount(host, store)
    restarted = watch_restarts(stage.lab)
    run = stage.run()
    shown = f"{run.said} {run.record['gates']} {last_lines(run)}"
    stage.expect(
        1, (run.outcome, f"database {'Archive' if archive else 'First Storage Group'}" in shown), ("done", True)
    )
    stage.expect(12, stage.lacking(manual), [])
    reported = {name for name in HOSTS for due in run.record["due"] if name in due and "restart" in due.lower()}
    stage.expect(14, {*restarted, *reported}, set(HOSTS))
    warnings = [row["observed"] for row in run.record["gates"] if row["result"] == "warning"]
    stage.expect(25, (run.outcome, stage.unserved(), spare in str(warnings)), ("done", [], True))
    unscanned = [violation.what for violation in stage.world.referee.violations if violation.rule == _SCANNER_RULE]
    stage.expect(29, (unscanned, stage.lacking(_SCANNER), len(stage.installations)), ([], [], 2))


@scene(11, 13, 16, 22, 27)
def after_the_update(stage: Stage) -> None:
    """Update although somebody installs a hotfix, and a service misses a start. Reinstall, and verify without mail."""
    stage.build(_ASKS_FOR_RESTART)
    host = stage.hosts["ex1"]
    if stage.applies(27):
        # Exchange 5.5 is not restarted, so the start after its Setup is the last.
        moment = "installer_started" if stage.topology.version == "5.5" else "down"
        stage.on(moment, lambda host: stage.fault(host, f"start {stage.vital_service}", times=1))
    image = "wusa.exe" if stage.topology.is_modern else "update.exe"
    if stage.applies(16):
        stage.on("installer_ended", lambda host: host.spawn(image, SYSTEM, duration=300))
    cut_off: list[bool] = []
    stage.on("shutdown", lambda host: cut_off.append(any(process.image == image for process in host.processes)))
    run = stage.run()
    stage.expect(16, set(cut_off), {False})
    has_struck = any(fault.struck for fault in stage.world.faults.faults)
    stage.expect(27, (has_struck, run.outcome, stage.lacking(stage.vital_service)), (True, "done", []))

    # The imitation of Ansible lacks that variable.
    again = stage.run("reinstall", limit=["ex1"], extra={"ansible_limit": "ex1"})
    if stage.topology.is_modern:
        stage.expect(22, (again.outcome, stage.installations.count("ex1")), ("done", 2))
    else:
        _expect_refusal(stage, 22, again)

    stage.expect(13, stage.run("verify").outcome, "done")
    if stage.topology.is_cluster:
        with stage.world.clock.lock:
            stage.group.cluster.offline_group(stage.group.name)
        wait(stage.lab, 600)
    else:
        stage.break_service(host, WEB if stage.topology.has_front_ends else STORE)
    stage.expect(13, stage.run("verify").outcome == "done", False)
    if stage.applies(11):
        disable(stage.lab, host.name, STORE)
        stage.expect(11, stage.run("verify").outcome == "done", False)


# -- updates that do harm


@scene(3, 5, 8, 18, 19, 20)
def dead_service(stage: Stage) -> None:
    """Let the update kill a service that users need. Rerun without a repair, and after one."""
    stage.build()
    stage.on("installer_ended", lambda host: is_harmful and stage.break_service(host, stage.vital_service))
    is_harmful = True
    for situation in (3, 5):
        run = stage.run()
        stage.expect(situation, _stop(stage, run), (True, stage.first_wave))
        stage.expect(18, _false_last_lines(stage, run), [])
        stage.expect(18, "NO MEMBER IN SERVICE" in last_lines(run), "pool" in stage.unserved())
        if stage.applies(19):
            stage.expect(19, _wrongly_advised_nodes(stage, run), [])

    if str(stage.topology) == "2000-cluster":
        # The group has upgraded itself on EX2. The rescue keeps it there, so nobody has to move it.
        stage.expect(19, stage.group.owner, "EX2")
        stage.expect(19, "/moveto" in last_lines(run), False)

    stage.expect(8, set(stage.in_pool()) & set(stage.lacking(WEB)), set())
    is_harmful = False
    stage.repair()
    outcome = stage.run().outcome
    states = {stage.witness.state(name) for name in HOSTS}
    stage.expect(20, (outcome, sorted(stage.installations), states), ("done", list(HOSTS), {"in_service"}))


def _false_last_lines(stage: Stage, run: Ended) -> list[str]:
    """Return what the witness denies. A sound node with a failed group may be in service: NO MAIL names the group."""
    statements = false_statements(stage.lab, run.record)
    if not (stage.topology.is_cluster and stage.unserved()):
        return statements
    owner = stage.group.owner.lower()
    return [text for text in statements if not (owner in text and text.endswith("it lacks nothing"))]


def _wrongly_advised_nodes(stage: Stage, run: Ended) -> list[str]:
    """Return the nodes on which the virtual server is to be kept, although their version cannot run it."""
    advised = [node for usable in run.record.get("half_updated", {}).values() for node in usable["nodes"]]
    return [node for node in advised if not fits(stage.group.virtual_server, stage.hosts[node.lower()])]


@scene(2)
def dead_database(stage: Stage) -> None:
    """Let no mailbox database mount on an updated server. Rerun without a repair, and after one."""
    stage.build()
    names = ["Mailbox Store", "DB", *(f"DB-{name}" for name in HOSTS)]
    stage.on("installer_started", lambda host: is_harmful and [stage.fault(host, f"mount {name}") for name in names])
    is_harmful = True
    first = stage.run()
    stage.expect(2, _stop(stage, first), (True, 1))
    stage.expect(2, bool(first.record["standing"]["dismounted"]), bool(stage.unserved()))
    stage.expect(2, _stop(stage, stage.run()), (True, 1))
    is_harmful = False
    stage.repair()
    stage.expect(2, (stage.run().outcome, stage.unserved()), ("done", []))


@scene(4)
def late_death(stage: Stage) -> None:
    """Let a service die on the first server once that is back in service, and the other has its update."""
    stage.build()
    updated: list[Host] = []
    stage.on("installer_ended", updated.append)

    def strike(_kill: object) -> None:
        if len(updated) == 2 and not stage.world.faults.faults and stage.witness.state(updated[0].name) == "in_service":
            # A cluster would cure the fault of one node by a failover.
            for host in updated if stage.topology.is_cluster else updated[:1]:
                stage.break_service(host, WEB if stage.topology.has_front_ends else STORE)

    run = stage.run(between=strike)
    stage.expect(4, (bool(stage.world.faults.faults), run.outcome), (True, "stopped"))


@scene(6, 7)
def stuck_mail(stage: Stage) -> None:
    """Let every test message after an update stay in its queue, and rerun without a repair."""
    stage.build(mail_test="mailtest@contoso.example")
    for host in stage.hosts.values():
        stage.fault(host, "mail", "stay", after="install")
    if stage.topology.is_cluster:
        stage.world.faults.load([{"cluster": "mail", "on": "mail EVS1", "do": "stay", "times": 99, "after": "install"}])
    for situation in filter(stage.applies, (6, 7)):
        stage.expect(situation, _stop(stage, stage.run()), (True, stage.first_wave))


@scene(10)
def disabled_service(stage: Stage) -> None:
    """Let Setup end with success, but leave a service disabled that users need."""
    stage.build()
    stage.on("installer_ended", lambda host: disable(stage.lab, host.name, stage.vital_service))
    run = stage.run()
    expected = (True, stage.first_wave) if stage.lacking(stage.vital_service) else (False, 2)
    stage.expect(10, _stop(stage, run), expected)


@scene(15)
def failed_setup(stage: Stage) -> None:
    """Let the first Setup end with exit code 1603."""
    stage.build()
    stage.on(
        "installer_started",
        lambda host: len(stage.installations) == 1 and stage.fault(host, "install", "exit", code=1603),
    )
    run = stage.run()
    stage.expect(15, (_stop(stage, run), stage.unserved()), ((True, stage.first_wave), []))


@scene(26)
def failed_component(stage: Stage) -> None:
    """Let Setup fail when it has set the new version, and rerun without a repair."""
    fault: dict[str, Any] = {"do": "component_fails"}
    if stage.topology.is_modern:
        fault = {"do": "exit", "code": 1, "at": "mailbox"}
        update = "exchange2019-cu15"
        stage.build({"product": "2019", "build": "15.2.1544.25"}, update=update, directory={"prepared_for": update})
    else:
        stage.build()
    for host in stage.hosts.values():
        stage.fault(host, "install", **fault)
    for _run in ("first", "rerun"):
        stage.expect(26, _stop(stage, stage.run()), (True, stage.first_wave))
    stage.expect(26, stage.installations.count(stage.installations[0]) > 1, True)


# -- before an update


@scene(9)
def dead_partner(stage: Stage) -> None:
    """Update a pool in which IIS is dead on the second member."""
    stage.build()
    stage.break_service(stage.hosts["ex2"], WEB)
    stage.run()
    stage.expect(9, ("ex1" in stage.installations, stage.unserved()), (False, []))


@scene(28)
def backups(stage: Stage) -> None:
    """Check an estate that lacks one backup, and in which another was cut off."""
    if stage.topology.version in ("2000", "2003"):
        stage.build(hosts={"ex2": {"backups": {"system_state": None}}}, imitated=False)
        stage.world.backups.cut_off(stage.hosts["ex1"], hours=3)
        run = stage.run("preflight")
        failed = [_failed_hosts(run, f"backup_{kind}") for kind in ("system_state", "running", "databases")]
        stage.expect(28, failed, [["ex2"], [], []])
    else:
        # No event proves a system state here, so the operator confirms it.
        stage.build(backups={"databases": 30}, imitated=False)
        run = stage.run("preflight")
        stage.expect(
            28, [bool(_failed_hosts(run, f"backup_{kind}")) for kind in ("running", "databases")], [False, True]
        )


# -- other playbooks, and modules alone


def _expect_refusal(stage: Stage, situation: int, run: Ended) -> None:
    """Expect that a run has changed nothing, and names the version that it needs."""
    stage.expect(situation, (has_changed(run), "2013" in report(run)), (False, True))


@scene(21, 23, 24)
def other_commands(stage: Stage) -> None:
    """Type the commands that install nothing."""
    stage.build(imitated=False)
    restarted = watch_restarts(stage.lab)
    maintenance = stage.run("maintenance", limit=["ex2"])
    restart = stage.run("plan", extra={"mailops_exchange_update": "pending-restart"})
    if stage.topology.is_modern:
        stage.lab.may_break(8, because="the administrator asks for a restart without an update")
        stage.expect(21, (maintenance.status, restarted, stage.witness.lacks("ex2")), (0, ["ex2"], []))
        stage.expect(23, restart.status, 0)
    else:
        _expect_refusal(stage, 21, maintenance)
        _expect_refusal(stage, 21, stage.run("maintenance", limit=["ex2"], extra={"maintenance": "left"}))
        stage.expect(23, (restart.outcome, stage.topology.version in report(restart)), ("refused", True))
    stage.expect(23, stage.run("doctor", limit=["ex2"]).status, 0)
    too_late = stage.run(extra=WINDOW_ENDED)
    stage.expect(23, (stage.installations, "window" in report(too_late)), ([], True))
    with person_at_terminal() as person:
        stage.expect(24, (starts(stage.lab, mailops_exchange_ask=True), len(person.questions)), (False, 1))
        with patch.dict(os.environ, {run_folder.VARIABLE: str(stage.folder)}):
            stage.expect(24, (starts(stage.lab, mailops_exchange_ask=True), len(person.questions)), (True, 1))


@scene(17)
def other_installer(stage: Stage) -> None:
    """Restart a server during somebody's MSI installation. On NT 4.0, Windows Installer is an addition."""
    added = {"services": {"MSIServer": "stopped"}} if stage.topology.version == "5.5" else {}
    stage.build({"setup": {"mark": "key"}, **added}, imitated=False)
    stage.lab.may_break(8, because="the playbook restarts the server without an update")
    host = stage.hosts["ex2"]
    if stage.topology.is_modern:
        stage.site.run(host.name, [ENTER]).succeeded()
    cut_off: list[bool] = []
    stage.on("shutdown", lambda host: cut_off.append(host.registry.exists(installer_service.IN_PROGRESS)))
    with stage.world.clock.lock:
        installer_service.begin_installation(host)
        stage.world.clock.after(300, lambda: installer_service.end_installation(host))
    stage.expect(17, (stage.site.run(host.name, [RESTART]).status, cut_off), (0, [False]))


@scene(30)
def hotfix_before_restart(stage: Stage) -> None:
    """Install a service pack that asks for a restart, and a hotfix right after it."""
    updates = [UPDATES[stage.topology.version], _HOTFIXES[stage.topology.version]]
    stage.build(_ASKS_FOR_RESTART, imitated=False, update=updates)
    tasks = [task(module, update=update) for update in updates for module in ("update_package", "update_install")]
    leave = [task("cluster_service", state="stopped")] if stage.topology.is_cluster else []
    played = stage.site.run("ex2", [*leave, *tasks])
    stage.expect(30, (len(stage.installations), "restart" in str(played.last.get("warnings"))), (2, True))


@scene(31)
def forgotten_serial(stage: Stage) -> None:
    """Take two nodes out in one task. NT 4.0 has no cluster of three."""
    names = HOSTS if stage.topology.version == "5.5" else (*HOSTS, "ex3")
    stage.build(names=names, imitated=False)
    leave = ENTER if stage.topology.is_modern else task("cluster_service", state="stopped")
    played = stage.site.run(",".join(names[-2:]), [leave])
    out = [name for name in names if stage.witness.state(name) != "in_service"]
    stage.expect(31, (played.status, len(played.results), len(out) < 2, stage.unserved()), (2, 2, True, []))
