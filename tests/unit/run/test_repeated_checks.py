# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Failed preflight checks are repeated only if the return of a DAG member may have cured all of them."""

import pytest

from ansible_collections.mailops.exchange.plugins.filter.__internal.server_state import repeats_checks

HOSTS = {"member": {"exchange": {"member": True}}, "single": {"exchange": {"member": False}}}
RETURNED = {"member": {"stays": ""}, "single": {}}


def check(name, result="failed", overridden=None):
    return {"id": name, "result": result, "overridden": overridden}


MEMBERS = check("dag_members")
CASES = {
    "both checks of the DAG": ([MEMBERS, check("dag_copies")], RETURNED, True),
    "a warning beside them": ([MEMBERS, check("clock", "warning")], RETURNED, True),
    "an overridden check beside them": ([MEMBERS, check("clock", overridden="known")], RETURNED, True),
    "another failed check": ([MEMBERS, check("version_path")], RETURNED, False),
    "no failed check": ([check("dag_members", "passed")], RETURNED, False),
    "no server has returned": ([MEMBERS], {"member": {}}, False),
    "the member stays in maintenance mode": ([MEMBERS], {"member": {"stays": "Setup has broken off."}}, False),
    "the member has only joined its pool": ([MEMBERS], {"member": {"join_rotation": True}}, False),
    "another server has returned": ([MEMBERS], {"single": {"stays": ""}}, False),
}


@pytest.mark.parametrize("case", CASES)
def test_whether_the_checks_are_repeated(case):
    checks, ways, expected = CASES[case]
    assert repeats_checks(checks, ways, HOSTS) is expected
