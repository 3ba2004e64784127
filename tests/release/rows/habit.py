# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Ordinary habits of a site, which a new refusal or alarm must not punish."""

from typing import Any

from ansible_collections.mailops.exchange.lab.exchange.security_updates import SecurityUpdate
from ansible_collections.mailops.exchange.lab.windows import installer_service
from ansible_collections.mailops.exchange.lab.windows.environment import SYSTEM
from ansible_collections.mailops.exchange.tests.release.comparison import APPLY, USUAL, Command, Row
from ansible_collections.mailops.exchange.tests.support.estates.for_guards import (
    PACKAGE,
    PAIR,
    SERVER,
    SINGLE,
    SU,
    interrupt,
)
from ansible_collections.mailops.exchange.tests.support.estates.topologies import ESTATES, extra
from ansible_collections.mailops.exchange.tests.support.faults.administrator import after, put_back, server, wait
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import Bench

PATCHED = {**SERVER, "build": "15.2.2562.56"}
WEEK = 7 * 86400.0
EARLY_APPLY = {"early apply": USUAL["early apply"]}
AFTER_THE_UPDATE = {"verify": USUAL["verify"], **EARLY_APPLY}
AGENT = r'msiexec.exe /i "C:\Temp\Agent.msi"'


def pair(host: dict[str, Any], **ex2: Any) -> dict[str, Any]:
    """Return a DAG of two such hosts, with what is different on ex2."""
    return {**PAIR, "hosts": {"ex1": host, "ex2": {**host, **ex2}}}


def single(**ex2: Any) -> dict[str, Any]:
    return {**SINGLE, "hosts": {"ex2": {**SERVER, **ex2}}}


def hold(lab: Bench) -> None:
    assert lab.run("maintenance", limit=["ex2"], extra={"maintenance": "entered"}).status == 0


def hold_and_restart_the_control_node(lab: Bench) -> None:
    hold(lab)
    lab.processes.another_system()
    (lab.processes.folder / "uptime").write_text("60.00 50.00")
    wait(lab, 5 * 3600)


def pause_a_node_a_week_after_a_manual_return(lab: Bench) -> None:
    interrupt(lab)
    put_back(lab, "ex2")
    wait(lab, WEEK)
    with lab.world.clock.lock:
        lab.world.failover["DAG1"].pause(lab.world.hosts["ex2"])


def update(lab: Bench) -> None:
    assert lab.run().status == 0


def kill_during_the_switchovers_and_unblock(lab: Bench) -> None:
    """Leave the failback paused, and the layout saved."""
    assert lab.run(between=lambda kill: kill() if server(lab, "ex2").activation_policy == "Blocked" else None).killed
    put_back(lab, "ex2")


def switch_off_ex1(lab: Bench) -> None:
    with lab.world.clock.lock:
        lab.world.hosts["ex1"].crash(comes_back=False)


def restart_just_now(lab: Bench) -> None:
    host = lab.world.hosts["ex2"]
    with lab.world.clock.lock:
        host.crash()
    while not host.up:
        wait(lab, 5)


def open_a_setup(lab: Bench) -> int:
    return lab.world.hosts["ex2"].spawn("msiexec.exe", SYSTEM, command=AGENT).pid


def let_an_agent_update_itself(lab: Bench) -> None:
    host = lab.world.hosts["ex2"]
    client = host.spawn("msiexec.exe", SYSTEM, duration=480, command=AGENT).pid

    def install() -> None:
        with installer_service.transaction(host, "Agent.msi", client):
            lab.world.clock.sleep(480)

    lab.world.clock.spawn(install)
    wait(lab, 1)


def let_configuration_manager_begin_on_a_held_server(lab: Bench) -> None:
    hold(lab)
    world = lab.world
    context = world.hosts["ex2"].context(SYSTEM, "interactive")
    world.clock.spawn(SecurityUpdate(context, "su.msp", world.packages.package(PACKAGE), ["/V"], ["/quiet"]).run)
    wait(lab, 5)


def kill_and_let_the_installer_end(lab: Bench) -> None:
    after(lab, "installer_started", 30)
    assert lab.run().killed
    lab.settle()


def start_exchange_after_a_kill(lab: Bench) -> None:
    """Restart the server, without collecting the result of its installer."""
    kill_and_let_the_installer_end(lab)
    with lab.world.clock.lock:
        lab.world.hosts["s1"].shutdown(cause="boot")
    lab.settle()
    wait(lab, 1800)


def older(topology: str, **more: Any) -> Row:
    return Row(ESTATES[topology], settings=extra(topology), **more)


IMAP = {"start_types": {"MSExchangeImap4": "automatic", "MSExchangeIMAP4BE": "automatic"}}
NO_IMAP = {"components": {"ImapProxy": {"HealthAPI": "Inactive"}}}
IN_POOL = {**SERVER, "load_balanced": "web", "balancer": "nlb"}
TOOLS = {"product": "se", "role": "tools"}
STOPPED_AGENT = {"services": {"SNMP": {"state": "stopped", "start_type": "auto"}}}

ROWS = {
    "nothing_special": Row(pair(PATCHED)),
    "a_hold_and_a_restart_of_the_control_node": Row(
        SINGLE, hold_and_restart_the_control_node, {"verify": USUAL["verify"], **APPLY}
    ),
    "a_colleague_holds_a_server": Row(SINGLE, hold, EARLY_APPLY),
    "a_node_is_paused_for_other_work": Row(PAIR, pause_a_node_a_week_after_a_manual_return, AFTER_THE_UPDATE),
    "an_interrupted_2003_cluster_on_monday": older(
        "2003 cluster",
        arrange=kill_and_let_the_installer_end,
        commands=EARLY_APPLY,
    ),
    "a_backup_is_due": older("2003 server", arrange=update, commands=AFTER_THE_UPDATE),
    "an_agent_is_stopped": Row(single(**PATCHED, **STOPPED_AGENT)),
    "the_failback_is_paused": Row(PAIR, kill_during_the_switchovers_and_unblock, AFTER_THE_UPDATE),
    "tools_and_edge": Row(
        {"update": SU, "hosts": {"ex2": PATCHED, "admin": TOOLS, "edge": {**PATCHED, "role": "edge"}}}
    ),
    "client_access_of_2013": older("2013 client access"),
    "a_passive_5_5_node": older("5.5 cluster"),
    "an_excluded_server_is_down": Row(
        {"update": SU, "hosts": {"ex1": SERVER, "ex2": PATCHED}},
        switch_off_ex1,
        {
            name: Command(command.playbook, ["ex2"], before_window=command.before_window)
            for name, command in USUAL.items()
        },
    ),
    "a_database_stays_dismounted": Row(
        {**single(**PATCHED), "databases": {"A": {"host": "ex2"}, "OLD": {"host": "ex2", "mounted": False}}}
    ),
    "imap_on_one_member": Row({**PAIR, "hosts": {"ex1": {**SERVER, **IMAP}, "ex2": {**SERVER, **NO_IMAP}}}),
    "a_component_is_inactive_on_the_first_member": Row(
        pair(SERVER, components={"OwaProxy": {"HealthAPI": "Inactive"}}), commands={"ready": USUAL["ready"]}
    ),
    "a_pilot": Row(
        PAIR,
        commands={"ready": Command("ready", ["ex1"]), "early apply": Command("apply", ["ex1"], before_window=True)},
    ),
    "a_page_may_fail": Row(
        {"update": SU, "hosts": {"ex1": {**IN_POOL, **PATCHED}, "ex2": {**IN_POOL, "protocols": {"owa": 503}}}},
        commands=APPLY,
        settings={"mailops_exchange_web_failure": "continue"},
    ),
    "pages_are_not_checked": Row(
        {"update": SU, "hosts": {"ex1": {**IN_POOL, **PATCHED}, "ex2": IN_POOL}},
        commands=APPLY,
        settings={"mailops_exchange_web_port": 0},
    ),
    "an_agent_updates_itself": Row(SINGLE, let_an_agent_update_itself, APPLY),
    "a_setup_stands_at_its_last_page": Row(
        SINGLE,
        open_a_setup,
        APPLY,
    ),
    "configuration_manager_has_begun": Row(
        SINGLE,
        let_configuration_manager_begin_on_a_held_server,
        {"left": Command("maintenance", ["ex2"], {"maintenance": "left"})},
    ),
    "an_antivirus_does_not_start_again": Row(
        single(services={"SNMP": "running"}),
        commands={**APPLY, **AFTER_THE_UPDATE},
        faults=[{"host": "ex2", "on": "start SNMP", "do": "fail", "times": 99}],
    ),
    "a_server_has_just_booted": Row(single(**PATCHED), restart_just_now, EARLY_APPLY),
    "an_uncollected_installer_on_2003": older(
        "2003 server", arrange=start_exchange_after_a_kill, commands=AFTER_THE_UPDATE
    ),
    "an_interrupted_computer_with_the_tools": Row(
        {"update": SU, "hosts": {"ex2": PATCHED, "admin": TOOLS}}, kill_and_let_the_installer_end, AFTER_THE_UPDATE
    ),
}
