# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Texts that Exchange and Windows translate decide nothing."""

from typing import Any

import pytest

from ansible_collections.mailops.exchange.lab.powershell.objects import Thing, Word
from ansible_collections.mailops.exchange.plugins.action import server_maintenance
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.maintenance.dag_member import _has_passed
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.servers import event_errors
from ansible_collections.mailops.exchange.plugins.plugin_utils.updates.setup_log import read_setup_log
from ansible_collections.mailops.exchange.tests.support.data.serialised_objects import sent
from ansible_collections.mailops.exchange.tests.support.estates.modern import dag, modern_lab, perform, session_to

pytestmark = pytest.mark.ci


@pytest.mark.parametrize("cmdlets", ["remote", "local"])
def test_a_german_dag_member_leaves_maintenance_mode(cmdlets: str) -> None:
    with modern_lab(language="de", **dag()) as lab:
        assert not perform(lab, server_maintenance, state="entered")["failed"]
        back = perform(lab, server_maintenance, state="left", cmdlets=cmdlets, copies_timeout=60)
        assert not back["failed"], back["msg"]
        assert "Test-ReplicationHealth" in str(lab.world.journal.entries)


@pytest.mark.parametrize(("full", "expected"), [(True, "Passed"), (False, "Prüfung bestanden")])
def test_the_value_of_a_check_is_preferred_to_its_text(full: bool, expected: str) -> None:
    result = Thing(("ReplicationCheckResult",), "Prüfung bestanden", {"Value": Word("ResultEnum", "Passed", 1)})
    assert sent(Thing(("Outcome",), "ClusterService", {"Result": result}), full=full) == {"Result": expected}


@pytest.mark.parametrize(
    ("result", "error", "passed"),
    [
        ("Passed", None, True),
        ({"Value": "Passed"}, None, True),
        ("Prüfung bestanden", None, True),
        ("Prüfung bestanden", "", True),
        ("Fehler", "Der Clusterdienst wird nicht ausgeführt.", False),
        ("*FEHLER*", None, False),
        ("*FAILED*", None, False),
        ("Failed", None, False),
        ("Warning", None, False),
        ({"Value": "Undefined"}, None, False),
        ("", None, False),
        (3, None, False),
    ],
)
def test_whether_a_replication_check_has_passed(result: Any, error: str | None, passed: bool) -> None:
    assert _has_passed({"Result": result, "Error": error}) is passed


@pytest.mark.parametrize(("language", "name"), [("en", "Frontend Transport"), ("de", "Front-End-Transport")])
def test_event_7031_is_usual_for_the_frontend_transport_service_alone(language: str, name: str) -> None:
    with modern_lab(language=language, hosts={"ex1": {"product": "2016"}}) as lab:
        host = lab.world.hosts["ex1"]
        since = host.now - 1
        assert not perform(lab, server_maintenance, state="entered")["failed"]
        (logged,) = (event for event in host.events if event.source == "Service Control Manager")
        assert name in logged.text
        with session_to(lab) as session:
            assert event_errors.read(session, since) == {}
            other = logged.text.replace(logged.strings[0], host.services["MSExchangeTransport"].display)
            host.log_event("System", logged.source, 7031, "error", other)
            assert event_errors.read(session, since) == {"Service Control Manager 7031": other.rstrip(".")}


@pytest.mark.parametrize(("code", "result"), [(0, "succeeded"), (1, "broken_off")])
def test_the_exit_code_decides_if_the_setup_log_is_translated(code: int, result: str) -> None:
    lines = ["Der Setupvorgang ist beendet.", f"CurrentResult setupbase.maincore:396: {code}"]
    run = read_setup_log(f"[25.12.2026 21:00:00.0123] [0] {line}" for line in lines)
    assert run is not None
    assert run.result == result
