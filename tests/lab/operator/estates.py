# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The smallest estates in which an operator runs Setup. Setup asks for a restart wherever a real one can."""

from typing import Any

Estate = dict[str, Any]

SP2 = "exchange2003-sp2"
HOTFIX_2003 = "exchange2003-kb912442"
OCTOBER = "exchange-2026-10-su"
CU15 = "exchange2019-cu15"

_ASKS = {"minutes": 2, "exit_code": 3010}
_55 = {"os": "nt4", "service_pack": 3, "setup": {"minutes": 2}}
_2000 = {"os": "2000", "service_pack": 2, "setup": _ASKS}
_2003 = {"hotfixes": ["KB831464"], "setup": _ASKS}
_SE = {"product": "se", "setup": _ASKS}
_WEB = {"role": "front_end", "load_balanced": "web"}


def _single(update: str, server: dict[str, Any], **more: Any) -> Estate:
    return {"update": update, "hosts": {"ex1": server | more}}


def _pair(update: str, server: dict[str, Any], **more: Any) -> Estate:
    return {"update": update, "hosts": {name: server | more for name in ("ex1", "ex2")}}


def _cluster(update: str, server: dict[str, Any]) -> Estate:
    return _pair(update, server, cluster="mail") | {
        "clusters": {"mail": {"virtual_servers": {"EVS1": {"owner": "ex1", "preferred_owners": ["ex1"]}}}},
        "operator": {"upgrades_virtual_servers": False},
    }


def _dag(update: str, server: dict[str, Any]) -> Estate:
    databases = {"DB01": {"copies": ["ex1", "ex2"]}, "DB02": {"copies": ["ex2", "ex1"]}}
    return _pair(update, server) | {"dags": {"DAG1": {"members": ["ex1", "ex2"], "databases": databases}}}


ESTATES: dict[str, Estate] = {
    "5.5": _single("exchange55-sp4", _55),
    "5.5_cluster": _cluster("exchange55-sp4", _55),
    "5.5_hotfix": _single("exchange55-kb894689", _55, service_pack=4),
    "5.5_cluster_hotfix": _cluster("exchange55-kb894689", _55 | {"service_pack": 4}),
    "2000": _single("exchange2000-sp3", _2000),
    "2000_two_servers": {
        "update": "exchange2000-sp3",
        # The second store still upgrades its databases when the first server is done.
        "hosts": {"ex1": _2000 | {"database_minutes": 2}, "ex2": _2000 | {"database_minutes": 90}},
    },
    "2000_cluster": _cluster("exchange2000-sp3", _2000),
    "2000_hotfix": _single("exchange2000-kb870540", _2000, service_pack=3),
    "2003": _single(SP2, _2003),
    "2003_two_servers": _pair(SP2, _2003),
    "2003_cluster": _cluster(SP2, _2003),
    "2003_cluster_hotfix": _cluster(HOTFIX_2003, _2003 | {"service_pack": 2}),
    "2003_pool": _pair(SP2, _2003 | _WEB),
    "2003_hotfix": _single(HOTFIX_2003, _2003, service_pack=2),
    "2003_pool_hotfix": _pair(HOTFIX_2003, _2003 | _WEB, service_pack=2),
    "se": _single(OCTOBER, _SE),
    "se_dag": _dag(OCTOBER, _SE),
    "se_edge": _single(OCTOBER, _SE, role="edge"),
    "se_tools": _single(OCTOBER, _SE, role="tools"),
    "cumulative": _single(CU15, {"product": "2019", "build": "15.2.1544.25", "setup": {"minutes": 10}})
    | {"directory": {"prepared_for": CU15}},
}
