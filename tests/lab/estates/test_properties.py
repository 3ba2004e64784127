# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""With random estates and settings, and runs that are interrupted at random, check mode equals the run without changes.

Before each run, check mode sends no change to a host, and shows the steps of the run in order. The plan predicts the
final state and the outages as the referee and the record report them, there are no violations, and afterwards there is
nothing left to do. If the first run is interrupted (killed at some call, or stopped by a mishap), its steps are steps
of check mode, and the next run fulfils all of the above.

This has to be fast enough for hundreds of estates, so the imitation of Ansible runs the playbooks and roles
(``imitated_ansible.py``). Hosts are reached without a network, by command lines or by the messages of SMB and remote
procedure calls, and in some estates over the real wire. So an estate of Exchange 2003 takes one or two CPU seconds, one
of 2000 or 5.5 two to six, and one of 2016 and later ten and more.

An estate and all that happens to it depend only on its number, which is the name of its row. A failure reports the
smallest estate that fails. ``--exchange 2000`` and the like select one version.
"""

from pathlib import Path

import pytest

from ansible_collections.mailops.exchange.tests.support.estates.random_up_to_2003 import Case
from ansible_collections.mailops.exchange.tests.support.estates.random_versions import case, product_of, smaller
from ansible_collections.mailops.exchange.tests.support.playbooks.predictions import Broken, try_case

#: Maximum number of attempts to find a smaller failing case.
SHRINKS = 25


# These have Exchange 2003, 2000, 2016 or later, 5.5, and several versions.
@pytest.mark.explore(rows=lambda: map(str, range(10000)), release=["0", "1", "2", "3", "14"])
def test_check_mode_equals_the_run_and_the_plan_predicts_it(
    row: str, tmp_path: Path, pytestconfig: pytest.Config
) -> None:
    found = case(int(row), str(pytestconfig.getoption("--exchange")))
    try:
        try_case(found, tmp_path / row, imitated=True)
    except Broken as error:
        found, error = _smallest(found, error, tmp_path)
        pytest.fail(f"{error}\n\n{found.words()}", pytrace=False)


def _smallest(found: Case, error: Broken, folder: Path) -> tuple[Case, Broken]:
    """Return the smallest case that also breaks a promise."""
    left = SHRINKS
    again = True
    while again and left:
        again = False
        for less in smaller(found):
            if not left:
                break
            left -= 1
            try:
                try_case(less, folder / f"smaller-{left}", imitated=True)
            except Broken as broken:
                found, error, again = less, broken, True
                break
    return found, error


def test_the_cases_are_of_all_kinds() -> None:
    cases = [case(seed) for seed in range(200)]
    nodes = [len(cluster["nodes"]) for each in cases for cluster in each.estate["clusters"].values()]
    assert {2, 3, 4} < set(nodes)
    assert max(nodes) > 4

    hosts = [host for each in cases for host in each.estate["hosts"].values()]
    assert {(host["os"], host["channel"]) for host in hosts} >= {("server2003", "winrm"), ("2000", "rpc")}
    assert {host["edition"] for host in hosts} == {"standard", "enterprise", "small_business"}
    assert {host["balancer"] for host in hosts if host["load_balanced"]} == {"nlb", "none"}

    cuts = {next(iter(each.cut)) if each.cut else None for each in cases}
    assert cuts == {None, "kill", "fault"}
    assert {str(each.written["update"]) for each in cases} >= {
        "exchange2003-sp1",
        "exchange2003-sp2",
        "exchange2003-kb912442",
    }
    assert case(7) == case(7)

    products = [product_of(seed) for seed in range(200)]
    assert {product: products.count(product) for product in products} == {
        "2003": 80,
        "2000": 45,
        "5.5": 35,
        "today": 30,
        "mixed": 10,
    }

    groups = [each["dags"] for each in (case(seed, "today").estate for seed in range(60))]
    assert {len(each) for each in groups} == {0, 1, 2}
    assert {len(dag["members"]) for each in groups for dag in each.values()} == {2, 3, 4, 5, 8}
    assert {("nt4", "rpc")} < {(host["os"], host["channel"]) for host in hosts}
    assert any(each.wire for each in cases)
