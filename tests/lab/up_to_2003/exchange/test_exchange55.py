# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Servers with Exchange 5.5: the state that a run reads, and their services around a service pack."""

from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest

from ansible_collections.mailops.exchange.lab.rehearsal.simulation import Lab
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.servers.exchange_info import read_exchange
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.state_files.json_files import write_json
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.errors import (
    CommandFailed,
    ReadOnlyViolation,
    Refused,
    Unreadable,
)
from ansible_collections.mailops.exchange.plugins.plugin_utils.up_to_2003.exchange.exchange55 import optimizer
from ansible_collections.mailops.exchange.plugins.plugin_utils.up_to_2003.exchange.exchange55 import (
    services as services55,
)
from ansible_collections.mailops.exchange.plugins.plugin_utils.up_to_2003.exchange.exchange55.server import (
    OPTIMIZER_FILE,
    SERVICES_FILE,
    in_start_order,
    is_due,
    newest_build,
    optimizer_due,
    read_exchange55,
    read_optimizer_state,
    read_saved_services,
)
from ansible_collections.mailops.exchange.tests.support.estates.exchange55 import (
    CORE,
    FULL,
    down,
    exchange55_lab,
    opened,
    update_of,
)
from ansible_collections.mailops.exchange.tests.support.sessions.rpc_lab import Breaks, Cut

pytestmark = pytest.mark.ci


@pytest.fixture
def lab(tmp_path: Path) -> Iterator[Lab]:
    with exchange55_lab(tmp_path, FULL) as running:
        yield running


def observed(lab: Lab, updates: list[dict[str, Any]] | None = None) -> dict[str, Any]:
    with opened(lab, read_only=True) as session:
        found = read_exchange55(session, read_exchange(session), [update_of()] if updates is None else updates)
    assert found is not None
    return found


# -- state


@pytest.mark.parametrize("language", ["en", "it", "de"])
def test_a_server_with_everything(tmp_path: Path, language: str) -> None:
    with exchange55_lab(tmp_path, FULL, language=language) as lab:
        found = observed(lab)
    assert list(found["running"]) == [*CORE, "MSExchangeIMC", "MSExchangeMCA", "MSExchangeKMS"]
    assert found["running"]["MSExchangeSA"] == {
        "display_name": "Microsoft Exchange System Attendant",
        "start_type": "auto",
    }
    assert found["note"] is None
    assert found["optimizer"] is None
    assert found["tuning_saved"] is False
    assert found["monitors"] == []
    assert set(found["addons"]) == {"mailbox_manager", "interorg_replication"}
    assert all(addon == {"version": "5.5.2650.24", "due": True} for addon in found["addons"].values())


def test_a_bare_server_with_the_service_pack_and_a_monitor(tmp_path: Path) -> None:
    more = "    processes: [perfmon.exe]\n  mbx2: {os: nt4, monitors: [mbx1]}\n"
    with exchange55_lab(tmp_path, more, service_pack=4) as lab:
        found = observed(lab, [])
        assert found["addons"] == {}
        assert found["monitors"] == ["perfmon.exe"]
        with opened(lab, "mbx2") as session:
            other = read_exchange55(session, read_exchange(session), [])
    assert other is not None
    assert other["monitors"] == ["admin.exe"]


def test_add_ons_of_the_installed_level_are_not_due(tmp_path: Path) -> None:
    with exchange55_lab(tmp_path, "    addons: [mailbox_manager]\n", service_pack=4) as lab:
        assert observed(lab)["addons"] == {"mailbox_manager": {"version": "5.5.2653.23", "due": False}}


def test_an_optimizer_is_due_once_the_service_pack_is_there(tmp_path: Path) -> None:
    with exchange55_lab(tmp_path, "    custom_tuning: true\n", service_pack=3) as lab:
        with opened(lab) as session:
            assert optimizer.mark_due(session, "exchange55-sp4") is True
            note = read_optimizer_state(session) or {}
            found = read_exchange(session)
        # The run was interrupted before its service pack, which the next run may not include.
        assert note["optimizer"] == "due"
        assert observed(lab)["optimizer"] is None
        assert optimizer_due(note, {**found, "service_pack": 4, "build": 2653}) == "due"
        assert optimizer_due({**note, "optimizer": "begun"}, found) == "begun"
        with opened(lab) as session:
            write_json(session, OPTIMIZER_FILE, {**note, "level": [2, 2448]})
        assert observed(lab)["optimizer"] == "due"


def test_another_product_has_none_of_it(lab: Lab) -> None:
    with opened(lab) as session:
        assert read_exchange55(session, {"product": "2003"}, []) is None


@pytest.mark.parametrize(
    ("path", "content"),
    [
        (SERVICES_FILE, {"MSExchangeSA": {"state": "asleep", "start_type": "auto"}}),
        (SERVICES_FILE, {"MSExchangeSA": "running"}),
        (OPTIMIZER_FILE, {"optimizer": "perhaps", "tuning_saved": False, "stopped": {}, "update": None}),
        (OPTIMIZER_FILE, {"optimizer": None, "tuning_saved": False, "stopped": {"X": {}}, "update": None}),
    ],
)
def test_an_invalid_state_file_is_refused(lab: Lab, path: str, content: dict[str, Any]) -> None:
    with opened(lab) as session:
        write_json(session, path, content)
    with pytest.raises(Unreadable, match=r"roll.*json o[fn] mbx1 does not") as caught:
        observed(lab)
    assert caught.value.remedy.endswith("then delete it")


def test_the_order_in_which_they_start() -> None:
    names = ["MSExchangeKMS", "msexchangemta", "Other", "MSExchangeIS", "MSExchangeSA", "MSExchangeDS", "MSExchangeIMC"]
    expected = ["MSExchangeSA", "MSExchangeDS", "MSExchangeIS", "msexchangemta", "MSExchangeIMC", "MSExchangeKMS"]
    assert in_start_order(names) == [*expected, "Other"]


@pytest.mark.parametrize(
    ("version", "build", "due"),
    [
        ("5.5.2650.24", 2653, True),
        ("5.5.2653.23", 2653, False),
        ("5.5.2655.1", 2653, False),
        (None, 2653, True),
        ("5.5", 2653, True),
        ("5.5.1960.6", 0, False),
    ],
)
def test_when_an_add_on_is_due(version: str | None, build: int, due: bool) -> None:
    assert is_due(version, build) is due


def test_the_newest_service_pack_is_that_of_the_host_or_of_the_run() -> None:
    fix = update_of("exchange55-kb894689")
    assert newest_build({"service_pack": 3, "build": 2650}, [update_of(), fix]) == 2653
    assert newest_build({"service_pack": 4, "build": 2653}, [update_of("exchange55-sp3")]) == 2653
    assert newest_build({"service_pack": 0, "build": 1960}, [fix]) == 0


# -- services


@pytest.mark.parametrize("language", ["en", "it", "de"])
def test_a_directory_that_takes_its_time(tmp_path: Path, language: str) -> None:
    said: list[str] = []
    with exchange55_lab(tmp_path, f"{FULL}    directory_stop_minutes: 12\n", language=language, speed=600) as lab:
        with opened(lab, progress=said.append) as session:
            result = services55.stop(session, 600)
            assert result["changed"]
            assert set(result["after"].values()) == {"stopped"}
            assert list(result["after"])[-4:] == CORE[::-1]
            assert set(CORE) < set(read_saved_services(session) or {})
            assert services55.stop(session, 600)["changed"] is False
        assert [line for line in said if "net stop" in line and "again" in line]
        assert [line for line in said if "waiting for the Exchange services" in line]
        assert set(CORE) < set(down(lab))
        with opened(lab) as session:
            result = services55.restore(session, 600)
            assert result["changed"] is True
            assert set(result["after"].values()) == {"running"}
            assert read_saved_services(session) is None
            assert services55.restore(session, 600)["changed"] is False
        assert down(lab) == []


def test_third_party_services_that_depend_on_exchange_are_restarted(tmp_path: Path) -> None:
    with exchange55_lab(tmp_path, "    services: {FaxGate: running}\n") as lab:
        with lab.world.clock.lock:
            lab.world.hosts["mbx1"].services["FaxGate"].after = ["MSExchangeIS"]
        with opened(lab) as session:
            stopped = services55.stop(session, 600)["after"]
            assert stopped["FaxGate"] == "stopped"
            assert list(stopped).index("FaxGate") < list(stopped).index("MSExchangeIS")
            services55.restore(session, 600)
        assert down(lab) == []


def test_check_mode_sends_nothing(lab: Lab) -> None:
    with opened(lab, read_only=True) as session, pytest.raises(ReadOnlyViolation):
        services55.stop(session, 600)
    assert down(lab) == []


def test_a_service_that_fails_to_start_does_not_block_the_others(lab: Lab) -> None:
    with opened(lab) as session:
        services55.stop(session, 600)
        session.set_start_type("MSExchangeIMC", "disabled")
        with pytest.raises(CommandFailed, match="MSExchangeIMC") as caught:
            services55.restore(session, 600)
        assert SERVICES_FILE in caught.value.remedy
        assert down(lab) == ["MSExchangeIMC"]
        session.set_start_type("MSExchangeIMC", "auto")
        assert services55.restore(session, 600)["changed"] is True
    assert down(lab) == []


def test_a_service_that_is_gone_is_left_out(lab: Lab) -> None:
    with opened(lab) as session:
        services55.save(session, {"MSExchangeOld": {"state": "running", "start_type": "auto"}})
        services55.save(session, {"MSExchangeOld": {"state": "stopped", "start_type": "auto"}})
        assert (read_saved_services(session) or {})["MSExchangeOld"]["state"] == "running"
        assert services55.restore(session, 600)["gone"] == ["MSExchangeOld"]


def test_services_are_restarted_if_one_cannot_be_stopped(lab: Lab, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(services55, "_NET_STOP_ATTEMPTS", 0)
    with opened(lab) as session:
        with pytest.raises(CommandFailed, match="did not stop; everything that was stopped is running again"):
            services55.stop(session, 600)
        assert read_saved_services(session) is None
    assert down(lab) == []


def test_a_node_of_a_cluster_is_left_to_its_cluster_service(tmp_path: Path) -> None:
    more = (
        "    cluster: mail\n  n2: {os: nt4, service_pack: 3, cluster: mail}\nclusters:\n  mail:\n"
        "    quorum: {owner: n2}\n    virtual_servers: {Exchange: {owner: mbx1}}\n"
    )
    with (
        exchange55_lab(tmp_path, more) as lab,
        opened(lab) as session,
        pytest.raises(Refused, match="is a cluster node"),
    ):
        services55.stop(session, 600)


def test_a_run_that_is_killed_at_any_moment_leaves_nothing_stopped(tmp_path: Path) -> None:
    with exchange55_lab(tmp_path, FULL) as lab:
        with pytest.MonkeyPatch.context() as patch:
            counter = Breaks()
            counter.install(patch)
            with opened(lab) as session:
                services55.stop(session, 600)
                services55.restore(session, 600)
        assert counter.count > 200
        for at in range(60, counter.count, counter.count // 3):
            with pytest.MonkeyPatch.context() as patch:
                Breaks(at, kill=True).install(patch)
                with pytest.raises(Cut), opened(lab) as session:
                    services55.stop(session, 600)
                    services55.restore(session, 600)
            with opened(lab) as session:
                services55.restore(session, 600)
                assert read_saved_services(session) is None, at
            assert down(lab) == [], at
