# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A policy that forbids reg.exe is named, and no key of Windows is said to be missing."""

import pytest

from ansible_collections.mailops.exchange.lab.estate.loader import complete
from ansible_collections.mailops.exchange.tests.support.estates.topologies import ESTATES, extra
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import bench


@pytest.mark.parametrize("name", ["today's server", "2003 server"])
def test_a_run_is_refused_with_the_name_of_the_policy(tmp_path, name):
    policy = {"host": "s1", "on": "answer reg.exe", "do": "refused", "times": 9999}
    with bench(complete({"speed": 0, **ESTATES[name]}), tmp_path, faults=[policy], extra=extra(name)) as lab:
        record = lab.run().record
    assert not record["changed"]
    assert "Prevent access to registry editing tools" in str(record["problems"])
    assert "does not exist" not in str(record["problems"])
