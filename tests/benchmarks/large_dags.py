# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The estate of the benchmarks for large sites."""

from typing import Any

MOST_MEMBERS = 16
"""Exchange's limit for a DAG."""
_DATABASES = 10
_COPIES = 4


def large_dags(servers: int) -> dict[str, Any]:
    """Return an estate with DAGs of up to 16. Each member has ten databases, whose copies are spread over its DAG."""
    names = [f"ex{number}" for number in range(1, servers + 1)]
    dags = {}
    for first in range(0, servers, MOST_MEMBERS):
        members, databases = names[first : first + MOST_MEMBERS], {}
        for place, name in enumerate(members):
            others = members[place + 1 :] + members[:place]
            for number in range(_DATABASES):
                passive = [others[(number + each) % len(others)] for each in range(min(_COPIES - 1, len(others)))]
                databases[f"{name.upper()}-DB{number:02}"] = {"copies": [name, *passive]}
        dags[f"DAG{len(dags) + 1}"] = {"members": members, "databases": databases}
    hosts = {name: {"product": "2019"} for name in names}
    return {"speed": 0, "update": "exchange-2026-10-su", "hosts": hosts, "dags": dags}
