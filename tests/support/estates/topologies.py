# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The smallest estate for each topology that the collection supports."""

from typing import Any

from ansible_collections.mailops.exchange.tests.support.estates.random_up_to_2003 import UPGRADE

#: Reading back a package takes most of the time, and other tests cover it.
QUICK: dict[str, Any] = {"mailops_exchange_verify_package": "size"}
#: A tool upgrades waiting virtual servers, because the lab's operator would do so between two runs.
BY_TOOL = {"mailops_exchange_upgrade_method": "command", "mailops_exchange_upgrade_command": UPGRADE}
WEB = {"role": "front_end", "load_balanced": "web"}


def _cluster(update: str, **node: Any) -> dict[str, Any]:
    """Return two nodes with a virtual server."""
    return {
        "update": update,
        "hosts": {name: {"cluster": "mail", **node} for name in ("n1", "n2")},
        "clusters": {"mail": {"virtual_servers": {"EVS1": {"owner": "n1", "preferred_owners": ["n1"]}}}},
        "operator": {"upgrades_virtual_servers": False},
    }


def _single(update: str, **host: Any) -> dict[str, Any]:
    return {"update": update, "hosts": {"s1": host}}


def _front_ends(update: str, **host: Any) -> dict[str, Any]:
    """Return a load-balanced set of two front-ends."""
    return {"update": update, "hosts": {name: {**WEB, **host} for name in ("fe1", "fe2")}}


WINDOWS_2000 = {"os": "2000", "service_pack": 2}
NT4 = {"os": "nt4", "service_pack": 3}
MEMBERS = ("ex1", "ex2", "ex3")

ESTATES: dict[str, dict[str, Any]] = {
    "2003 server": _single("exchange2003-sp2"),
    "2003 cluster": _cluster("exchange2003-sp2"),
    "2003 front ends": _front_ends("exchange2003-sp2"),
    "2000 server": _single("exchange2000-sp3", **WINDOWS_2000),
    "2000 cluster": _cluster("exchange2000-sp3", **WINDOWS_2000),
    "2000 front ends": _front_ends("exchange2000-sp3", **WINDOWS_2000),
    "5.5 server": _single("exchange55-sp4", **NT4),
    "5.5 cluster": _cluster("exchange55-sp4", **NT4),
    "today's server": _single("exchange-2026-10-su", product="2019"),
    "cumulative update": {
        **_single("exchange2019-cu15", product="2019", build="15.2.1544.25"),
        "update": ["exchange2019-cu15", "exchange-2026-10-su"],
        "directory": {"prepared_for": "exchange2019-cu15"},
    },
    "2013 client access": {
        "update": "exchange-2023-03-su",
        "hosts": {"cas1": {"product": "2013", "role": "client_access"}, "mbx1": {"product": "2013"}},
    },
    "edge": {"update": "exchange-2026-10-su", "hosts": {"edge1": {"product": "2019", "role": "edge"}}},
    "availability group": {
        "update": "exchange-2026-10-su",
        "hosts": {name: {"product": "2019"} for name in MEMBERS},
        "dags": {
            "DAG1": {
                "members": list(MEMBERS),
                "witness": "fs1",
                "databases": {
                    "DB01": {"copies": ["ex1", "ex2"]},
                    "DB02": {"copies": ["ex2", "ex3", "ex1"]},
                    "DB03": {"copies": ["ex3", "ex1"]},
                },
            }
        },
    },
    # Six members are the fewest that can spare two. The others have the update. Two single servers go with them.
    "members at once": {
        "update": "exchange-2026-10-su",
        "operator": {"members_at_once": "most", "sites_at_once": "most"},
        "hosts": {name: {"product": "2019"} for name in MEMBERS[:2]}
        | {name: {"product": "2019", "site": name} for name in ("bari", "turin")}
        | {f"ex{number}": {"product": "2019", "build": "15.2.1748.55"} for number in range(3, 7)},
        "dags": {
            "DAG1": {
                "members": [f"ex{number}" for number in range(1, 7)],
                "witness": "fs1",
                "databases": {"DB01": {"copies": ["ex1", "ex3", "ex4"]}, "DB02": {"copies": ["ex2", "ex3"]}},
            }
        },
    },
}
SIDE_BY_SIDE = frozenset({"members at once"})
"""Topologies whose hosts alternate after each task. The others have one wave for each host, or independent hosts."""

#: Number of calls to each machine during an update, or slightly more. A fault at a later call disturbs nothing.
CALLS: dict[str, dict[str, int]] = {
    "2003 server": {"dc1": 30, "s1": 80},
    "2003 cluster": {"dc1": 40, "n1": 230, "n2": 260},
    "2003 front ends": {"dc1": 30, "fe1": 130, "fe2": 130},
    "2000 server": {"dc1": 30, "s1": 700},
    "2000 cluster": {"dc1": 30, "n1": 1750, "n2": 1550},
    "2000 front ends": {"dc1": 30, "fe1": 1400, "fe2": 1400},
    "5.5 server": {"dc1": 30, "s1": 1000},
    "5.5 cluster": {"dc1": 30, "n1": 1300, "n2": 1000},
    "today's server": {"dc1": 60, "s1": 290},
    "cumulative update": {"dc1": 90, "s1": 460},
    "2013 client access": {"dc1": 55, "cas1": 210, "mbx1": 310},
    "edge": {"dc1": 35, "edge1": 175},
    "availability group": {"dc1": 45, "ex1": 400, "ex2": 330, "ex3": 280},
    "members at once": {"dc1": 60, "ex1": 280, "ex2": 280, "ex3": 280, "bari": 250, "turin": 250},
}


def extra(name: str) -> dict[str, Any]:
    """Return the settings for a run on this estate."""
    return {**QUICK, **(BY_TOOL if "clusters" in ESTATES[name] else {})}
