# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The special cases of Exchange 2000: databases that the store upgrades, the suite, Conferencing, load balancing."""

import hashlib
from typing import Any

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.catalogue.load import load
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.installer import early_proof, package
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.installer.install import install
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.installer.outcome import (
    evaluate_installation,
    shows_update_or_pending_msu,
    shows_whole_update,
)
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.maintenance import nlb
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.servers.exchange_info import read_exchange
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.servers.service_startup import (
    read_after_startup,
    starting_services,
)
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.errors import CommandFailed, Refused, WaitTimeout
from ansible_collections.mailops.exchange.tests.support.estates.exchange2000 import SP3, Setup, exchange2000_lab, opened

pytestmark = pytest.mark.ci

SUITE = "sbs2000-sp1"


def suite_host(service_pack: int, windows: int, suite: int | None) -> dict[str, Any]:
    return {
        "product": "2000",
        "edition": "small_business",
        "service_pack": service_pack,
        "build": {1: 4712, 3: 6249}[service_pack],
        "hotfixes": [],
        "os": {"name": "2000", "service_pack": windows},
        "suite_service_pack": suite,
        "pending_restart": False,
    }


@pytest.mark.parametrize(
    ("host", "before_restart", "all_of_it"),
    [
        (suite_host(1, 2, 0), False, False),
        (suite_host(3, 2, 0), True, False),
        (suite_host(3, 3, 0), True, False),
        (suite_host(3, 2, 1), True, False),
        (suite_host(3, 3, None), True, False),
        (suite_host(3, 3, 1), True, True),
        (suite_host(3, 4, 1), True, True),
        (suite_host(1, 4, 1), False, False),
    ],
)
def test_all_three_parts_of_the_suite_count(host: dict[str, Any], before_restart: bool, all_of_it: bool) -> None:
    update = load()[SUITE]
    assert (shows_update_or_pending_msu(update, host), shows_whole_update(update, host)) == (before_restart, all_of_it)


def test_the_suites_pack_is_judged_by_exchange_and_asks_for_its_restart() -> None:
    before, after = suite_host(1, 2, 0), suite_host(3, 2, 0)
    outcome = evaluate_installation(load()[SUITE], 3010, [], before, after)
    assert outcome.success is True
    assert outcome.restart_required is True
    assert evaluate_installation(load()[SUITE], 0, [], before, after).restart_required
    assert not evaluate_installation(load()[SUITE], 3010, [], before, before).success
    refused = evaluate_installation(load()[SUITE], 0, [], before, before, r"C:\setup.log")
    assert r"Read the installer log (C:\setup.log)" in refused.problems[0]["remedy"]


def test_the_suite_before_and_after_its_pack() -> None:
    hosts = {"sbs1": {"os_service_pack": 2, "service_pack": 1, "edition": "small_business"}}
    with exchange2000_lab(hosts, update=SUITE, controllers={"sbs1": {}}) as lab, opened(lab, "sbs1") as session:
        found = read_exchange(session)
        assert found["edition"] == "small_business"
        assert found["suite_service_pack"] == 0
        assert found["os"]["service_pack"] == 2
        hand = Setup(lab)
        assert hand.install("sbs1", SUITE) == 3010
        waiting = read_exchange(session)
        assert waiting["service_pack"] == 3
        assert waiting["suite_service_pack"] == 0
        assert waiting["os"]["service_pack"] == 2
        hand.restart("sbs1")
        session.reconnect()
        assert shows_whole_update(load()[SUITE], read_exchange(session))


@pytest.mark.parametrize("terminal_services", [True, False])
def test_a_service_pack_by_hand_on_windows_2000(terminal_services: bool) -> None:
    """B1: no remote check shows whether the setup ran by Remote Desktop. That is possible if its service is running."""
    said: list[str] = []
    with exchange2000_lab({"mbx1": {"setup": {"minutes": 5}}}) as lab, opened(lab, "mbx1", said) as session:
        if not terminal_services:
            session.set_start_type("TermService", "disabled")
            session.stop_service("TermService", timeout=600)
        result = install(session, load()[SP3], method="operator")
        assert result["success"] is True
        assert result["restart_required"] == terminal_services
        violations = [each["rule"] for each in lab.world.referee.report()["violations"]]
        assert (8 in violations) is terminal_services
    text = " ".join(said)
    assert ("the server needs a restart after Setup" in text) is terminal_services
    assert ("it is unknown whether Setup ran at the console" in text) is terminal_services


def test_a_package_that_was_proved_is_read_again_only_where_it_was_written_since(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    """A verified package is not read again, because that would take minutes while mail is offline."""
    path, folder = "C:\\mailops\\fix\\fix.exe", "C:\\mailops\\fix"
    read: list[str] = []
    with exchange2000_lab({"mbx1": {}}) as lab, opened(lab, "mbx1") as session:
        known = session.file_hash
        monkeypatch.setattr(session, "file_hash", lambda *given: read.append(given[0]) or known(*given))
        session.make_dir(folder)
        session.write_text(path, ["right"])
        update = load()["exchange2000-kb870540"]
        update["package"] |= {"sha256": hashlib.sha256(b"right\r\n").hexdigest(), "size": None}
        found, proof = early_proof.prove(session, update, path)
        assert found["staged"] is True
        assert read == [path]

        package.prove_again(session, update, folder, proof, path)
        assert read == [path]
        # The new file has the same size, but was written later.
        lab.world.clock.sleep(60)
        session.write_text(path, ["wrong"])
        with pytest.raises(CommandFailed, match="the catalogue says"):
            package.prove_again(session, update, folder, proof, path)
        assert read == [path, path]


def test_a_conferencing_server_by_its_services() -> None:
    with exchange2000_lab({"conf1": {"edition": "conferencing"}, "mbx1": {}}) as lab:
        with opened(lab, "conf1") as session:
            found = read_exchange(session)
        assert found["edition"] == "conferencing"
        assert found["suite_service_pack"] is None
        assert found["services"]["MSExchangeCONF"] == {"state": "running", "start_type": "auto"}
        with opened(lab, "mbx1") as session:
            assert read_exchange(session)["edition"] is None


def test_a_store_that_upgrades_its_databases_is_waited_for() -> None:
    said: list[str] = []
    with exchange2000_lab({"mbx1": {"database_minutes": 150}}) as lab, opened(lab, "mbx1", said) as session:
        assert Setup(lab).install("mbx1", SP3) == 0
        found = read_exchange(session)
        # Setup has succeeded, but the store is still starting.
        assert found["service_pack"] == 3
        assert starting_services(found["services"]) == ["MSExchangeIS"]
        started = read_after_startup(session, 14400, found)
    assert started["services"]["MSExchangeIS"]["state"] == "running"
    assert said[0] == "mbx1: MSExchangeIS: starting; the store may be upgrading its databases"
    assert any("waiting for MSExchangeIS to start: " in line and "of at most 4 h" in line for line in said)
    assert said[-1].startswith("mbx1: the store has upgraded ")
    assert said[-1].endswith("databases (event 1185)")


def test_its_time_is_not_endless() -> None:
    with exchange2000_lab({"mbx1": {"database_minutes": 600}}) as lab, opened(lab, "mbx1") as session:
        assert Setup(lab).install("mbx1", SP3) == 0
        with pytest.raises(WaitTimeout) as raised:
            read_after_startup(session, 600)
    assert "mailops_exchange_database_timeout" in raised.value.remedy
    assert "Let it finish" in raised.value.remedy


def test_there_is_no_wait_if_no_service_is_starting() -> None:
    said: list[str] = []
    with exchange2000_lab({"mbx1": {}}) as lab, opened(lab, "mbx1", said) as session:
        assert read_after_startup(session, 600)["services"]["MSExchangeIS"]["state"] == "running"
    assert said == []


def test_a_front_end_leaves_its_set_and_joins_again_without_reg_exe() -> None:
    hosts: dict[str, Any] = {name: {"role": "front_end", "load_balanced": "web"} for name in ("fe1", "fe2")}
    with exchange2000_lab({**hosts, "mbx1": {}}) as lab, opened(lab, "fe1") as session:
        left = nlb.leave(session, 600)
        assert left["changed"] is True
        assert left["after"] == {"rotation": "out"}
        found = nlb.read(session)
        assert found.rotation == "out"
        assert [each.mode for each in found.interfaces] == [0]
        joined = nlb.join(session, 600)
        assert joined["changed"] is True
        assert joined["after"] == {"rotation": "in"}
        found = nlb.read(session)
        assert found.rotation == "in"
        assert [each.mode for each in found.interfaces] == [1]
        assert found.state_file is None


def test_no_edition_but_the_suites_gets_its_pack() -> None:
    from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.installer.install import install

    with (
        exchange2000_lab({"mbx1": {}}) as lab,
        opened(lab, "mbx1") as session,
        pytest.raises(Refused, match="is not for mbx1"),
    ):
        install(session, load()[SUITE], method="operator")
