# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A version is taken as KB 328839 and Exchange write it."""

import pytest
from hypothesis import given
from hypothesis import strategies as st

from ansible_collections.mailops.exchange.plugins.action import cluster_info, exchange_info
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.catalogue.builds import Build, parse_build
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.directory.entries import is_at_version
from ansible_collections.mailops.exchange.tests.support.sessions.action_runner import on
from ansible_collections.mailops.exchange.tests.support.sessions.lab_session import CLUSTER, LabSession, world_of

SP1 = [7226, "7226", 7226.6, "7226.6", "6.5.7226", "6.5.7226.6"]
OTHERS = [7638, "7638.2", "6.5.7638.2", "6.0.7226.6", "15.2.1748.55"]


@pytest.fixture(scope="module")
def world():
    return world_of(CLUSTER)


@pytest.mark.ci
@pytest.mark.parametrize("build", [*SP1, *OTHERS], ids=repr)
def test_every_module_reads_a_build_alike(world, build) -> None:
    server = on(LabSession(world, "mbx1"), exchange_info.ActionModule, {"expect": {"build": build}})
    expect = {"group": "EVS1", "version": {"service_pack": 1, "build": build}}
    group = on(LabSession(world, "n1"), cluster_info.ActionModule, {"expect": expect})
    in_directory = is_at_version({"product": "2003", "service_pack": 1, "build": 7226, "full_build": None}, build)
    assert [not server["failed"], not group["failed"], in_directory] == [build in SP1] * 3


@pytest.mark.parametrize(
    ("build", "store", "is_lacking"),
    [("7638.2", "6.5.7638.1", False), ("7650.28", "6.5.7650.7", True), ("7650.28", "6.5.7652.24", False)],
)
def test_only_the_revision_of_a_hotfix_is_that_of_the_store(build, store, is_lacking) -> None:
    assert parse_build(build).is_later_than_store("2003", store) == is_lacking


@given(st.builds(Build, st.sampled_from([None, "5.5", "15.2"]), st.integers(0, 9999), st.none() | st.integers(0, 999)))
def test_a_build_is_read_as_it_is_written(build) -> None:
    assert parse_build(str(build)) == build
