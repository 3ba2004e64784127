# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The preparation of Active Directory in a plan: it is the first step, on a server that is suited to it."""

from __future__ import annotations

from typing import Any

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.record.expected_outages import manual_steps
from ansible_collections.mailops.exchange.plugins.plugin_utils.record.schedule import make_schedule
from ansible_collections.mailops.exchange.tests.unit.rolling.complete import make_plan
from ansible_collections.mailops.exchange.tests.unit.rolling.test_edge import KNOWN, server

KEY = "exchange2019-cu15"
CU = [{**KNOWN[KEY], "id": KEY, "choices": {"diagnostic_data": False, "extended_protection": False}}]
OLD = {"schema": 17003, "organization": 16762, "domain": 13243}
NEW = {**OLD, "organization": 16763}
HOME = "contoso.example"
SITES = {"EX1": "Milan", "EX2": "Rome"}


def plan(
    first: dict[str, int], second: dict[str, int], sites: dict[str, str] | None = None, **options: Any
) -> dict[str, Any]:
    """Return a plan. ``first`` and ``second`` are the versions on the schema master and another domain controller."""
    hosts = {name: server(name, "mailbox") for name in ("ex1", "ex2")}
    for name, host in hosts.items():
        host["exchange"] |= {"build": "15.2.1544.25", "cumulative_update": "CU14", "domain": HOME}
        host["packages"] = {KEY: {"needed": True, "staged": False}} if name == "ex1" else {}
    controllers = [
        {"name": f"{name}.{HOME}", "site": "Rome", "domain": HOME, "numbers": numbers, "problem": None}
        for name, numbers in (("dc1", first), ("dc2", second))
    ]
    found = {**first, "master": controllers[0], "sites": SITES if sites is None else sites, "controllers": controllers}
    return make_plan({"hosts": hosts, "directory": {"servers": {}, "preparation": found}}, CU, options)


def test_it_comes_first_where_it_can_be_done() -> None:
    made = plan(OLD, OLD)
    step = made["steps"][0]
    assert (step["step"], step["host"], step["object"]) == ("prepare_directory", "ex2", KEY)
    assert (step["before"], step["after"], step["by_hand"]) == (OLD, NEW, False)
    assert "Enterprise Admins" in step["reason"] and f"({HOME}, Rome)" in step["reason"]
    assert [each["step"] for each in made["steps"]].count("prepare_directory") == 1
    done = plan(NEW, NEW)
    assert "prepare_directory" not in [each["step"] for each in done["steps"]]
    assert made["digest"] != done["digest"] and made["scope_digest"] == done["scope_digest"], "the same roll goes on"


def test_replication_alone_is_waited_for() -> None:
    step = plan(NEW, OLD, directory_preparation="person")["steps"][0]
    assert step["step"] == "prepare_directory" and not step["by_hand"]
    assert f"dc2.{HOME} does not show it yet" in step["reason"]


@pytest.mark.parametrize(("who", "host"), [("run", None), ("person", "ex1")])
def test_no_server_is_where_it_can_be_done(who: str, host: str | None) -> None:
    """An operator can do it elsewhere while the run waits. Without one, the gate refuses, and a notice says why."""
    made = plan(OLD, OLD, {"EX1": "Milan", "EX2": "Milan"}, directory_preparation=who)
    assert [each["host"] for each in made["steps"] if each["step"] == "prepare_directory"] == [host] * bool(host)
    assert any("/PrepareAD" in text for text in made["notices"]) == (host is None)
    asked = [each["words"] for each in manual_steps(made, make_schedule(made, {}))]
    assert asked == ["Prepare Active Directory for Exchange 2019 CU15, as a member of Enterprise Admins"] * bool(host)
