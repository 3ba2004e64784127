# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A server that restarts at a prompt is prepared again, and ordinary habits are left alone."""

from collections.abc import Callable
from typing import Any

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.catalogue.load import load
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.installer.operator_call import (
    ServerLost,
    has_call,
)
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.installer.preparations import MailStaysOffline
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.errors import (
    CommandFailed,
    Unreachable,
    WaitTimeout,
)
from ansible_collections.mailops.exchange.plugins.plugin_utils.up_to_2003.cluster.service import stop_cluster_service
from ansible_collections.mailops.exchange.plugins.plugin_utils.up_to_2003.exchange.installer.node_install import (
    install_on_node,
)
from ansible_collections.mailops.exchange.plugins.plugin_utils.up_to_2003.exchange.installer.virtual_server import (
    upgrade,
)
from ansible_collections.mailops.exchange.tests.support.estates.upgradable_cluster import WorldDirectory, ready
from ansible_collections.mailops.exchange.tests.support.sessions.lab_session import CLUSTER, LabSession, world_of
from ansible_collections.mailops.exchange.tests.unit.up_to_2003.exchange.attended_server import (
    FAILED_STEP,
    FOLDER,
    LOG,
    SP2,
    Server,
)

pytestmark = pytest.mark.ci

SCANNER = "SMSMSE"


def after(session: LabSession, seconds: float, act: Callable[[], object]) -> None:
    """Call ``act`` this long after the prompt has appeared."""
    show = session.progress

    def progress(line: str) -> None:
        show(line)
        if line.startswith("An operator is needed"):
            session.world.clock.after(seconds, act)

    session.progress = progress


def restart_after(session: LabSession, seconds: float) -> None:
    after(session, seconds, lambda: session.world.hosts[session.host].shutdown(cause="operator"))


def when_up(session: LabSession, act: Callable[[], object]) -> None:
    session.world.observers.append(lambda kind, _facts: act() if kind == "up" else None)


def drop_connection(session: LabSession, monkeypatch: pytest.MonkeyPatch) -> None:
    """Let the network fail for a minute."""
    send = session._send

    def no_answer(_call: object) -> None:
        raise Unreachable("no answer")

    after(session, 60, lambda: monkeypatch.setattr(session, "_send", no_answer))
    after(session, 120, lambda: monkeypatch.setattr(session, "_send", send))


def wait_in_vain(session: LabSession, seconds: float = 420) -> WaitTimeout:
    session.poll_interval = 15
    with pytest.raises(WaitTimeout) as caught:
        install_on_node(session, load()[SP2], method="operator", timeout=seconds + 120)
    return caught.value


def cluster_service(session: LabSession) -> Any:
    return session.world.hosts[session.host].services["ClusSvc"]


def group(session: LabSession) -> Any:
    return session.world.clusters["mail"].groups["EVS1"]


@pytest.fixture
def node() -> LabSession:
    """Return a passive node that is prepared for Setup. Nobody answers a prompt."""
    session = LabSession(world_of({**CLUSTER, "operator": None}), "n2")
    stop_cluster_service(session, 600)
    return session


# -- the Cluster service


def test_each_restart_gets_the_cluster_service_stopped_but_not_its_start_type_changed(node: LabSession) -> None:
    restart_after(node, 30)
    restart_after(node, 330)
    wait_in_vain(node, 700)
    assert sum("stop the Cluster service again" in line for line in node.said) == 2
    assert cluster_service(node).state == "stopped"
    assert cluster_service(node).start_type == "auto"
    assert node.caller.warnings == []


def test_a_cluster_service_that_starts_late_is_stopped(node: LabSession) -> None:
    node.world.hosts["n2"].services["Netlogon"].start_seconds = 120
    restart_after(node, 30)
    wait_in_vain(node, 500)
    assert cluster_service(node).state == "stopped"
    assert cluster_service(node).cause == "command"


def test_a_cluster_service_that_somebody_starts_afterwards_keeps_running(node: LabSession) -> None:
    restart_after(node, 30)
    after(node, 330, lambda: node.world.hosts["n2"].service_manager.start("ClusSvc", "operator"))
    wait_in_vain(node)
    assert cluster_service(node).state == "running"


def test_a_lost_connection_stops_no_service(node: LabSession, monkeypatch: pytest.MonkeyPatch) -> None:
    after(node, 30, lambda: node.world.hosts["n2"].service_manager.start("ClusSvc", "operator"))
    drop_connection(node, monkeypatch)
    wait_in_vain(node, 200)
    assert cluster_service(node).state == "running"


def test_a_node_whose_partner_has_died_keeps_the_mail(node: LabSession) -> None:
    restart_after(node, 30)
    after(node, 60, lambda: node.world.hosts["n1"].crash(comes_back=False))
    wait_in_vain(node, 600)
    assert group(node).owner == "N2"
    assert group(node).state == "online"
    (warning,) = node.caller.warnings
    assert "Do not begin" in warning
    assert f"n2: {warning}" in node.said


@pytest.mark.parametrize(
    ("program", "state", "warnings"), [("update.exe", "running", 1), ("E3SP2ENG.EXE", "stopped", 0)]
)
def test_a_running_setup_is_left_alone_but_unpacking_is_no_setup(
    node: LabSession, program: str, state: str, warnings: int
) -> None:
    restart_after(node, 30)
    when_up(node, lambda: node.world.hosts["n2"].spawn(program, node.user, "interactive"))
    wait_in_vain(node)
    assert cluster_service(node).state == state
    assert len(node.caller.warnings) == warnings


def test_yes_after_a_good_setup_leaves_the_node_in_its_cluster(node: LabSession) -> None:
    restart_after(node, 30)
    when_up(node, lambda: setattr(node.world.hosts["n2"], "service_pack", 2))
    install_on_node(node, load()[SP2], method="operator")
    node.clock.sleep(120)
    assert cluster_service(node).state == "running"


@pytest.mark.parametrize(("has_run", "state"), [(True, "running"), (False, "stopped")])
def test_a_repeated_setup_may_have_succeeded_once_it_has_run(node: LabSession, has_run: bool, state: str) -> None:
    host = node.world.hosts["n2"]
    host.service_pack = 2
    node.make_dir(FOLDER)
    host.files.write(rf"{FOLDER}\{SP2}-failed.txt", b"failed\r\n")
    host.files.write(LOG, FAILED_STEP)
    if has_run:
        after(node, 25, lambda: host.files.append(LOG, b"Copying files\r\n"))
    restart_after(node, 30)

    wait_in_vain(node)
    assert cluster_service(node).state == state
    assert node.caller.warnings == []


# -- the offline group


def upgrade_by_hand(session: LabSession, timeout: float = 3600) -> None:
    upgrade(session, "EVS1", load()[SP2], WorldDirectory(session), timeout=timeout)


def test_an_offline_group_is_moved_back_for_its_upgrade() -> None:
    session = ready({"reacts_after": 120})
    restart_after(session, 30)
    upgrade_by_hand(session, 900)
    assert group(session).owner == "N1"
    assert sum("/moveto" in line for line in session.changes) == 1


@pytest.mark.parametrize("drops", [False, True])
def test_without_a_restart_the_node_is_at_most_asked_once(drops: bool, monkeypatch: pytest.MonkeyPatch) -> None:
    session = ready({"reacts_after": 180})
    # The lab's clock would leap to his arrival, which looks like a late response.
    for seconds in range(30, 300, 30):
        after(session, seconds, session.world.changed)
    if drops:
        drop_connection(session, monkeypatch)
    upgrade_by_hand(session)
    assert sum(line.startswith("wmic os get LastBootUpTime") for line in session.lines) == int(drops)
    assert not any("restarted" in line for line in session.said)


def test_a_restart_is_found_behind_a_late_response(monkeypatch: pytest.MonkeyPatch) -> None:
    session = ready({"reacts_after": 120})
    host = session.world.hosts["n1"]
    send = session._send

    def answer_after_a_restart(call: Any) -> Any:
        monkeypatch.setattr(session, "_send", send)
        host.crash()
        session.clock.sleep(240)
        return send(call)

    after(session, 0, lambda: monkeypatch.setattr(session, "_send", answer_after_a_restart))
    upgrade_by_hand(session, 1200)
    assert sum("/moveto" in line for line in session.changes) == 1


def test_a_group_that_cannot_return_ends_the_wait() -> None:
    session = ready()
    restart_after(session, 30)
    when_up(session, lambda: setattr(cluster_service(session), "start_type", "manual"))
    with pytest.raises(MailStaysOffline, match="cannot return: the Cluster service") as caught:
        upgrade_by_hand(session, 420)
    assert "Reinstall" not in caught.value.remedy
    assert not has_call(session, rf"{FOLDER}\{SP2}")


def test_a_group_with_users_is_not_moved() -> None:
    session = ready()
    session.world.hosts["n2"].service_pack = 1
    partner = LabSession(session.world, "n2")
    restart_after(session, 30)
    when_up(session, lambda: session.world.clock.spawn(lambda: partner.run("cluster group EVS1 /on", changes=True)))
    with pytest.raises(WaitTimeout):
        upgrade_by_hand(session, 420)
    assert group(session).owner == "N2"
    assert "EVS1 has users on N2" in session.caller.warnings[0]


def test_a_node_that_stays_down_is_given_up() -> None:
    session = ready()
    after(session, 30, lambda: session.world.hosts["n1"].crash(comes_back=False))
    with pytest.raises(CommandFailed, match="has not responded for 5 min") as caught:
        upgrade_by_hand(session)
    assert caught.value.remedy.startswith("The upgrade may have begun.")


def test_a_node_that_is_silent_at_the_timeout_is_lost_and_no_operator_is_blamed() -> None:
    session = ready()
    after(session, 30, lambda: session.world.hosts["n1"].crash(comes_back=False))
    with pytest.raises(ServerLost) as caught:
        upgrade_by_hand(session, 120)
    assert caught.value.remedy.startswith("The upgrade may have begun.")
    assert "operator" not in caught.value.remedy


# -- a single server


def scanned_server(start_type: str = "auto") -> Server:
    server = Server(attended=False, services={SCANNER: "running"})
    server.host.services[SCANNER].start_type = start_type
    server.host.services["MSExchangeSA"].start_seconds = 60
    server.stop_services(SCANNER)
    return server


def test_a_store_that_awaits_its_turn_is_not_the_beginning_of_setup() -> None:
    server = scanned_server()
    services = server.host.services
    stores = []
    after(server.session, 30, server.host.crash)
    when_up(
        server.session, lambda: server.host.world.clock.after(40, lambda: stores.append(services["MSExchangeIS"].state))
    )
    wait_in_vain(server.session)
    assert stores == ["stopped"]
    assert services[SCANNER].state == "running"
    assert not any(SCANNER in line for line in server.session.changes if line.startswith("sc "))


@pytest.mark.parametrize("start_type", ["auto", "manual"])
def test_a_scanner_that_was_disabled_at_the_shutdown_runs_until_setup(start_type: str) -> None:
    server = scanned_server(start_type)
    scanner = server.host.services[SCANNER]
    seen = []

    def stop_store() -> None:
        server.host.stop_service("MSExchangeIS", dependents=True, cause="operator")

    def observe(kind: str, facts: dict[str, Any]) -> None:
        if kind == "service" and facts["service"] is scanner and "pending" not in scanner.state:
            seen.append((scanner.state, scanner.start_type))
            if scanner.state == "running":
                server.host.world.clock.after(60, stop_store)

    server.host.world.observers.append(observe)
    after(server.session, 30, stop_store)
    restart_after(server.session, 120)

    wait_in_vain(server.session, 700)
    assert seen == [("stopped", "disabled"), ("running", start_type), ("stopped", "disabled")]


def test_a_scanner_that_does_not_start_again_gets_a_warning() -> None:
    server = scanned_server()
    server.session.world.faults.load([{"host": "mbx1", "on": f"start {SCANNER}", "do": "fail", "times": 9}])
    restart_after(server.session, 30)
    wait_in_vain(server.session, 600)
    (warning,) = server.session.caller.warnings
    assert "You may begin all the same" in warning


def test_only_the_restart_is_an_outage() -> None:
    session = Server(attended=False).session
    restart_after(session, 60)
    details = wait_in_vain(session, 600).details
    (outage,) = details["restart_outages"]
    assert 100 < outage["to"] - outage["from"] < 330
    assert details["stopped_at"] is None
