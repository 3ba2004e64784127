# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The last checks before services of Exchange 5.5 are stopped, or one of the further setups starts."""

from collections.abc import Iterator
from pathlib import Path

import pytest

from ansible_collections.mailops.exchange.lab.rehearsal.simulation import Lab
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.installer.install import install
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.errors import Refused
from ansible_collections.mailops.exchange.plugins.plugin_utils.up_to_2003.exchange.exchange55 import (
    addons,
    optimizer,
    services,
)
from ansible_collections.mailops.exchange.tests.support.estates.connector import by_command, make, session_to, setups
from ansible_collections.mailops.exchange.tests.support.estates.exchange55_cluster import cluster55
from ansible_collections.mailops.exchange.tests.support.estates.modern import unchanged

from ....support.estates.exchange55 import SP4, account, down, exchange55_lab, opened, staged, update_of

ADDONS = "    addons: [mailbox_manager, interorg_replication]\n"


@pytest.fixture
def updated(tmp_path: Path) -> Iterator[Lab]:
    """Yield a lab whose server is due for the Performance Optimizer."""
    with exchange55_lab(tmp_path, service_pack=4) as lab:
        with opened(lab) as session:
            optimizer.mark_due(session, SP4)
        yield lab


def optimizer_is_refused(lab: Lab, message: str) -> None:
    before = down(lab)
    with opened(lab) as session, pytest.raises(Refused, match=message):
        optimizer.run(session, settings={"answer_file": "[Perfwiz]"}, **account(lab), timeout=60)
    assert down(lab) == before
    assert not lab.world.hosts["mbx1"].files.exists(r"C:\WINNT\System32\perfopt.log")


def test_the_optimizer_is_not_started_twice(updated: Lab) -> None:
    with updated.world.clock.lock:
        updated.world.hosts["mbx1"].spawn("perfwiz.exe", "SYSTEM")
    optimizer_is_refused(updated, "it is already running on mbx1")


def test_the_optimizer_is_not_started_while_the_store_is_stopped(updated: Lab) -> None:
    with updated.world.clock.lock:
        updated.world.hosts["mbx1"].service_manager.set_at_once("MSExchangeIS", "stopped", "command")
    optimizer_is_refused(updated, "MSExchangeIS on mbx1 is not running")


def test_no_service_is_stopped_if_the_optimizer_is_missing(updated: Lab) -> None:
    host = updated.world.hosts["mbx1"]
    with updated.world.clock.lock:
        host.files.delete(rf"{host.exchange_root}\bin\perfwiz.exe")
    optimizer_is_refused(updated, r"there is no .*perfwiz\.exe")


@pytest.mark.parametrize("state", ["running", "start_pending", "stop_pending"])
def test_services_of_a_cluster_node_are_not_stopped_directly(tmp_path: Path, state: str) -> None:
    with cluster55(tmp_path, wire=False) as cluster, cluster.session("n1") as session:
        cluster.world.hosts["n1"].services["ClusSvc"].state = state
        with unchanged(cluster.world), pytest.raises(Refused, match="n1 is a cluster node"):
            services.stop(session, 60)


@pytest.mark.parametrize(
    ("state", "message"),
    [
        ("start_pending", "the Cluster service of N1 is start_pending"),
        ("stop_pending", "the Cluster service of N1 is stop_pending"),
        ("running", "it is unknown whether an installer is running on N2"),
    ],
)
def test_no_installer_starts_on_a_node_in_doubt(tmp_path: Path, state: str, message: str) -> None:
    with cluster55(tmp_path, wire=False) as cluster, cluster.session("n1") as session:
        cluster.world.hosts["n1"].services["ClusSvc"].state = state
        with pytest.raises(Refused, match=message):
            install(session, update_of(), method="command", package=r"C:\sp4.exe", **account(cluster.lab))
        assert cluster.group.state == "online"
        assert not session.mutated


def test_an_addon_is_not_installed_beside_a_running_setup(tmp_path: Path) -> None:
    with exchange55_lab(tmp_path, ADDONS) as lab, opened(lab) as session:
        package = staged(lab)
        with lab.world.clock.lock:
            lab.world.hosts["mbx1"].spawn("setup.exe", "SYSTEM")
        with pytest.raises(Refused, match=r"Mailbox Manager Setup was not started: setup\.exe is running"):
            options = {"method": "command", "line": r'"{folder}\setup.exe" /unattend', "package": package}
            addons.upgrade(session, "mailbox_manager", [update_of()], **options, **account(lab))
        assert not session.mutated


def test_an_addon_is_not_stopped_if_its_folder_is_unknown(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(addons, "addon_programs", lambda session, names: dict.fromkeys(names))
    with exchange55_lab(tmp_path, ADDONS) as lab, opened(lab) as session:
        package = staged(lab)
        with pytest.raises(Refused, match="cannot be read from the service EXSSRV"):
            addons.upgrade(session, "interorg_replication", [update_of()], package=package, **account(lab))
        assert down(lab) == []
        assert addons.read_addons(session, 2653)["interorg_replication"]["due"]


def test_the_connector_is_not_upgraded_beside_a_running_setup() -> None:
    world = make()
    with world.clock.lock:
        world.hosts["mbx1"].spawn("setup.exe", "SYSTEM")
    with unchanged(world), pytest.raises(Refused, match=r"Connector Setup was not started: setup\.exe is running"):
        by_command(session_to(world))
    assert setups(world) == 0
