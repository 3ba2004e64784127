# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A task may write a group's name in any case, as Cluster Administrator allows."""

import copy

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.up_to_2003.exchange.maintenance import offline_resources
from ansible_collections.mailops.exchange.plugins.plugin_utils.up_to_2003.exchange.state_files import owners
from ansible_collections.mailops.exchange.plugins.plugin_utils.up_to_2003.facts.groups import observed_group
from ansible_collections.mailops.exchange.tests.support.sessions.lab_session import CLUSTER, LabSession, world_of

ATTENDANT = "Exchange System Attendant (EVS1)"
POP3 = "Exchange POP3 Virtual Server Instance 1 (EVS1)"


@pytest.fixture
def session():
    return LabSession(world_of(copy.deepcopy(CLUSTER)), "n1")


@pytest.mark.parametrize("group", ["EVS1", "evs1"])
def test_check_mode_sees_the_resources(session, group):
    assert observed_group(session, group, resources=True)["resources"][ATTENDANT] == "online"


@pytest.mark.parametrize(("group", "expected"), [("EVS1", [POP3]), ("evs1", [POP3]), ("EVS2", [])])
def test_an_unused_protocol_stays_offline(session, group, expected):
    owners.write_state_file(session, owners.make_state_file({"EVS1": "N1"}, offline={"EVS1": [POP3]}))
    assert offline_resources.left_offline(session, group) == expected
