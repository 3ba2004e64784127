# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The lab's inventory has lines that a site may lack. Without any one of them, no rule is broken in silence."""

from pathlib import Path
from typing import Any

import pytest

from ansible_collections.mailops.exchange.lab.estate.loader import complete
from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.last_lines.summary import summary
from ansible_collections.mailops.exchange.tests.support.estates.topologies import BY_TOOL, ESTATES, QUICK, WEB
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import Bench, bench

PREFIX = "mailops_exchange_"
NEVER_LEFT_OUT = {
    *("share_address", "shell", "netbios_name"),
    *("share_port", "smb_port", "web_port", "mail_port"),
    *("time_scale", "poll_interval"),
}
"""The addresses, the ports and the clock of the lab. Without them, a run would look for real servers."""
FOR_EVERY_VERSION = "update statements catalogue directory setup_user setup_password share_user share_password"
FOR_A_BALANCER = "rotation rotation_state_tasks rotation_leave_tasks rotation_join_tasks"
SP2 = {"update": "exchange2003-sp2"}
MODERN = {"update": "exchange-2026-10-su", "mail_test": "mailtest@contoso.example"}
BALANCED = {"load_balanced": "web", "balancer": "hardware"}

LINES: dict[str, tuple[dict[str, Any], str]] = {
    "front-end": ({**SP2, "hosts": {"be1": {}, "fe1": {"role": "front_end"}}}, FOR_EVERY_VERSION),
    "NLB": (ESTATES["2003 front ends"], "load_balanced"),
    "NLB of 2000": (ESTATES["2000 front ends"], "load_balanced"),
    "balancer": (
        {**SP2, "hosts": {name: WEB | BALANCED for name in ("fe1", "fe2")}},
        f"load_balanced {FOR_A_BALANCER}",
    ),
    "cluster": ({**ESTATES["2003 cluster"], "settings": BY_TOOL}, "directory upgrade_method upgrade_command"),
    "connector": (
        {
            **ESTATES["2003 server"],
            "directory_connector": {"host": "s1", "custom_maps": True, "maps_given": True, "overwrites_maps": True},
        },
        "connector_command connector_shipped_maps connector_maps",
    ),
    "5.5": (ESTATES["5.5 server"], f"{FOR_EVERY_VERSION} signing"),
    "2019": ({**ESTATES["today's server"], **MODERN}, f"{FOR_EVERY_VERSION} mail_test"),
    "balancer of 2019": (
        {**MODERN, "hosts": {name: {"product": "2019", **BALANCED} for name in ("ex1", "ex2")}},
        f"load_balanced {FOR_A_BALANCER}",
    ),
    "sites": (
        {
            **MODERN,
            "operator": {"sites_at_once": "most"},
            "hosts": {
                name: {"product": "2019", "site": name, "internet_facing": name != "rome"}
                for name in ("bari", "rome", "turin")
            },
        },
        "sites_at_once internet_facing",
    ),
    "DAG": (
        {**ESTATES["availability group"], "operator": {"members_at_once": "most", "copies_left": 1}},
        "members_at_once copies_left",
    ),
}
"""An estate, and the lines that are left out of its inventory in turn."""
ROWS = [(estate, line) for estate, (_content, lines) in LINES.items() for line in lines.split()]


def variables_in_inventory(lab: Bench) -> list[dict[str, Any]]:
    groups = lab._inventory["all"]["children"].values()
    return [variables for group in groups for variables in (group["vars"], *group["hosts"].values())]


@pytest.mark.parametrize(("estate", "line"), ROWS)
def test_the_referee_finds_nothing_or_the_run_names_the_line(tmp_path: Path, estate: str, line: str) -> None:
    content, _lines = LINES[estate]
    whole = complete({**content, "speed": 0, "weather": "calm"})
    with bench(whole, tmp_path, extra=QUICK, imitated=True, side_by_side=True) as lab:
        mappings = variables_in_inventory(lab)
        written = {name.removeprefix(PREFIX) for variables in mappings for name in variables if name.startswith(PREFIX)}
        assert line in written
        assert written - NEVER_LEFT_OUT <= {tested for _estate, tested in ROWS}, "A new line needs a row."
        for variables in mappings:
            variables.pop(PREFIX + line, None)
        if line == "load_balanced":
            lab.may_break(1, because="the inventory does not say that the servers are in a pool")
        if (estate, line) == ("front-end", "directory"):
            lab.may_break(1, because="only Active Directory says which server is a front-end")
        if line == "internet_facing":
            lab.may_break(12, because="the inventory does not say which sites face the internet")

        run = lab.run()
        lab.settle()
        violations = lab.world.referee.report()["violations"]
    assert run.outcome == "done" or run.record["problems"]
    # The ordinary case beside these two notices: another line is missing.
    for other_line in {"load_balanced", "internet_facing"} - {line}:
        assert f"`{PREFIX}{other_line}" not in " ".join(run.plan.get("notices", ()))
    if violations:
        assert PREFIX + line in " ".join([*run.plan["notices"], *summary(run.record, "record.html")]), violations
