# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Estates that need a security update, and the checks of a whole run on them."""

from typing import Any

from ansible_collections.mailops.exchange.lab.estate.loader import complete
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import Bench, Ended

SECURITY = "exchange-2026-10-su"


def estate(hosts: dict[str, Any], update: Any = SECURITY, **dag: Any) -> dict[str, Any]:
    """Return an estate with these servers. With ``dag`` they are the members of a DAG with these settings."""
    dags = {"MAIL": {"members": list(hosts), **dag}} if dag else {}
    return complete({"update": update, "speed": 0, "weather": "calm", "hosts": hosts, "dags": dags})


def members(count: int, product: str = "2019") -> dict[str, Any]:
    return {f"mx{number}": {"product": product} for number in range(1, count + 1)}


def check(run: Ended, name: str, result: str) -> str:
    """Return what a preflight check says in its rows with this result."""
    rows = [row for row in run.record["gates"] if (row["id"], row["result"]) == (name, result)]
    return " ".join(f"{row['observed']} {row['remedy']}" for row in rows)


def assert_done(lab: Bench, run: Ended) -> None:
    assert run.outcome == "done", run.record["problems"]
    lab.settle()
    assert lab.world.referee.report()["violations"] == []


def with_limits(**dag: Any) -> dict[str, Any]:
    """Return a DAG of three, whose members have two databases each, and room for one more."""
    hosts = {name: {**host, "max_active": 3} for name, host in members(3).items()}
    orders = ("123", "132", "231", "213", "312", "321")
    return estate(hosts, databases={f"DB{order}": {"copies": [f"mx{n}" for n in order]} for order in orders}, **dag)
