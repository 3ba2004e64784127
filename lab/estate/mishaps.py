# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Draw mishaps from a seed: different faults that can strike in the estate."""

import random
from collections.abc import Iterator
from pathlib import Path
from typing import Any

from .fault_rules import check_faults
from .limits import Estate
from .pending_updates import due
from .yaml_lines import Document

Fault = dict[str, Any]
#: Fault -> its effect, as a report describes it. {0}: the server, group or database.
WORDS = {
    ("install", "exit"): "the installer on {0} fails",
    ("install", "crash"): "{0} crashes while its update is being installed",
    ("install", "hang"): "the installer on {0} hangs",
    ("install", "services_disabled"): "the installer on {0} aborts and leaves the services disabled",
    ("install", "file_in_use"): "a file that the installer on {0} replaces is in use",
    ("restart", "stay_down"): "{0} does not come back from its restart",
    ("call", "drop"): "the connection to {0} breaks",
    ("call", "kill"): "the control node loses power during the run",
    ("start_cluster_service", "fail"): "the Cluster service of {0} does not start",
    ("move", "fail"): "{1} cannot be moved",
    ("online", "fail"): "{1} does not come online",
    ("mount", "fail"): "{1} is not mounted after the restart of {0}",
}


def draw(estate: Estate, count: int, seed: int) -> list[Fault]:
    """Return `count` mishaps, or fewer if the estate allows no more. No kind is repeated before each was drawn once."""
    chance = random.Random(seed)
    kinds: dict[tuple[str, str], list[Fault]] = {}
    for fault in _possible(estate, chance):
        if not check_faults(Document(Path(), {}), [fault], estate):
            kinds.setdefault((fault["on"].split()[0], fault["do"]), []).append({**fault, "times": 1})
    order = list(kinds)
    chance.shuffle(order)
    for faults in kinds.values():
        chance.shuffle(faults)
    rounds = max(map(len, kinds.values()), default=0)
    found = [kinds[kind][number] for number in range(rounds) for kind in order if number < len(kinds[kind])]
    return found[:count]


def words(fault: Fault) -> str:
    """Return a description of a fault, or its keys and values if there is none in WORDS."""
    moment, _blank, about = fault["on"].partition(" ")
    where = next((str(fault[key]) for key in ("host", "cluster", "dag") if key in fault), "")
    told = WORDS.get((moment, str(fault["do"])))
    if told is None or (moment == "install" and about):
        return ", ".join(f"{key}: {value}" for key, value in fault.items() if key != "times")
    return told.format(where, about)


def _possible(estate: Estate, chance: random.Random) -> Iterator[Fault]:
    """Yield all candidates. Some of them may be impossible in this estate."""
    yield {"controller": "run", "on": f"call {chance.randint(20, 60)}", "do": "kill"}
    for name in estate["hosts"]:
        if not due(estate, name):
            continue
        yield {"host": name, "on": "install", "do": "exit", "code": 1603}
        yield {"host": name, "on": "install", "do": "services_disabled", "code": 1603}
        yield {"host": name, "on": "install", "do": "file_in_use", "file": "store.exe"}
        yield {"host": name, "on": "install", "do": "crash"}
        yield {"host": name, "on": "install", "do": "hang"}
        yield {"host": name, "on": "restart", "do": "stay_down"}
        yield {"host": name, "on": f"call {chance.randint(5, 40)}", "do": "drop"}
        yield {"host": name, "on": "start_cluster_service", "do": "fail"}

    for name, cluster in estate["clusters"].items():
        for group in cluster["virtual_servers"]:
            yield {"cluster": name, "on": f"move {group}", "do": "fail"}
            yield {"cluster": name, "on": f"online {group}", "do": "fail"}

    for name, dag in estate["dags"].items():
        for database, found in dag["databases"].items():
            yield {"dag": name, "on": f"move {database}", "do": "fail"}
            yield {"host": found["copies"][0], "on": f"mount {database}", "do": "fail"}
