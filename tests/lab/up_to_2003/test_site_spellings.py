# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Whole runs with services and commands as a site writes them."""

from pathlib import Path
from typing import Any

import yaml

from ansible_collections.mailops.exchange.tests.support.estates.topologies import QUICK
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import Bench, calm_bench
from ansible_collections.mailops.exchange.tests.support.playbooks.rehearsal import write

HOTFIX = "exchange2003-kb912442"


def watch_stops(lab: Bench) -> dict[str, float]:
    """Return a mapping that gets the time at which each service first stops."""
    stopped_at: dict[str, float] = {}

    def observe(kind: str, facts: dict[str, Any]) -> None:
        if kind == "service" and facts["state"] == "stopped" and facts["cause"] in ("command", "installer", "operator"):
            stopped_at.setdefault(facts["service"].name, lab.world.clock.time)

    lab.world.observers.append(observe)
    return stopped_at


def test_display_names_and_a_folded_command_work(tmp_path: Path) -> None:
    services = {"TrendServer": {"display_name": "Trend ServerProtect"}, "AcmeSvc": {"display_name": "Acme Agent"}}
    settings = {
        "mailops_exchange_keep_services": ["Trend ServerProtect"],
        "mailops_exchange_interfering_services": ["Acme Agent"],
    }
    estate = {"update": HOTFIX, "hosts": {"ex1": {"service_pack": 2, "services": services}}, "settings": settings}
    with calm_bench(tmp_path, estate, extra=QUICK) as lab:
        catalogue = yaml.safe_load((tmp_path / "catalogue.yml").read_text())
        catalogue[HOTFIX] |= yaml.safe_load('command: >\n  "{package}"\n  /quiet /norestart /log:"{log}"\n')
        write(tmp_path, "catalogue.yml", catalogue)
        stopped_at = watch_stops(lab)

        assert lab.run().outcome == "done"
        assert "AcmeSvc" in stopped_at
        assert "TrendServer" not in stopped_at


def test_groupshield_runs_until_the_operator_comes(tmp_path: Path) -> None:
    scanner = {"display_name": "Network Associates Anti-Virus for Exchange", "needs": ["MSExchangeIS"]}
    estate = {
        "update": "exchange55-sp4",
        "packages": {"exchange55-sp4": {"by_hand": True}},
        "operator": {"reacts_after": 900},
        "hosts": {"ex1": {"os": "nt4", "service_pack": 3, "services": {"AVExch32Service": scanner}}},
    }
    with calm_bench(tmp_path, estate, extra=QUICK) as lab:
        stopped_at = watch_stops(lab)

        assert lab.run().outcome == "done"
        assert stopped_at["MSExchangeIS"] - stopped_at["AVExch32Service"] < 600
        assert lab.world.hosts["ex1"].service_running("AVExch32Service")
