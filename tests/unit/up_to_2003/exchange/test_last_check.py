# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What fails the last check of a run, and what only gets a follow-up task."""

from __future__ import annotations

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.actions.health_baseline import stores_to_mention
from ansible_collections.mailops.exchange.plugins.plugin_utils.actions.health_messages import (
    describe_problems,
    remedies,
)
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.servers.server_health import (
    DATABASES,
    compare_health,
    judge_virtual_servers,
)
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.models import Event
from ansible_collections.mailops.exchange.plugins.plugin_utils.up_to_2003.exchange.servers.last_check import (
    store_baseline,
)
from ansible_collections.mailops.exchange.plugins.plugin_utils.up_to_2003.exchange.servers.store_mounts import (
    mounted_since,
    store_problems,
)
from ansible_collections.mailops.exchange.plugins.plugin_utils.updates.store_rules import ListedStores

MOUNTS = 9523
STOPS = 9539
FAILS = 9519
MAIL = r"First\Mail"
LISTED = ListedStores(
    {
        "EVS1": [{"storage_group": "First", "name": "Mail"}],
        "EVS2": [{"storage_group": "Restore", "name": "Mail", "recovery": True}],
    }
)
#: The store, its events before the update, those since, and the verdict.
STORES = {
    "restarted": (MAIL, [MOUNTS], [STOPS, MOUNTS], []),
    "failed since": (MAIL, [MOUNTS], [FAILS], ["fails"]),
    "healed": (MAIL, [MOUNTS], [FAILS, MOUNTS], []),
    "failed before": (MAIL, [MOUNTS, FAILS], [FAILS], ["task"]),
    "failed before, and again after a mount": (MAIL, [FAILS], [MOUNTS, FAILS], ["fails"]),
    "maintained since": (MAIL, [], [1221, FAILS], ["fails"]),
    "never seen mounted": (MAIL, [], [FAILS], ["task"]),
    "dismounted since": (MAIL, [MOUNTS], [STOPS], ["task"]),
    "dismounted before": (MAIL, [MOUNTS, STOPS], [], []),
    "a listed recovery store": (r"Restore\Mail", [MOUNTS], [FAILS], ["task"]),
    "a recovery store by its name": (r"Recovery Storage Group\Mail", [MOUNTS], [FAILS], ["task"]),
}
#: The state of the group, its resources that are not online, and why it has no mail.
GROUPS = {
    "online": ("online", {}, ""),
    "store offline": ("partially_online", {"Store": "offline"}, "Store is offline"),
    "store starting": ("pending", {"Store": "online_pending"}, "Store is online pending"),
    "disk failed": ("failed", {"Disk": "failed", "Store": "offline"}, "Disk is failed"),
    "SMTP failed": ("failed", {"SMTP": "failed"}, "SMTP is failed"),
    "SMTP offline": ("partially_online", {"SMTP": "offline"}, ""),
    "search failed": ("failed", {"Search": "failed"}, ""),
    "search starting": ("pending", {"Search": "online_pending"}, ""),
}


@pytest.mark.parametrize(("name", "before", "since", "verdict"), STORES.values(), ids=STORES)
def test_only_a_failure_since_the_update_fails(name, before, since, verdict):
    numbers = enumerate([*before, *since], 1)
    events = [Event(time, "MSExchangeIS", number, "unknown", "", (name,)) for time, number in numbers]
    found = store_problems(events)
    baseline = store_baseline(found, mounted_since(events, len(before)), LISTED)

    difference = compare_health({DATABASES: baseline}, {DATABASES: found})

    assert bool(difference.since) is ("fails" in verdict)
    assert bool(stores_to_mention(difference)) is ("task" in verdict)


@pytest.mark.parametrize(
    ("store", "group", "counts"), [(MAIL, "EVS1", True), (MAIL, "EVS2", False), (r"Not\Listed", "EVS2", True)]
)
def test_a_node_leaves_out_the_stores_of_other_nodes(store, group, counts):
    assert LISTED.may_be_in(store, {group}) is counts


def judge(state, resource_states):
    types = {"Disk": "Physical Disk", "Store": "Microsoft Exchange Information Store", "SMTP": "SMTP", "Search": ""}
    resources = {
        name: {"group": "EVS1", "type": kind, "state": resource_states.get(name, "online"), "depends_on": ["Disk"]}
        for name, kind in types.items()
    }
    groups = {
        "EVS1": {"owner": "EX2", "state": state, "virtual_server": True},
        "Files": {"owner": "EX2", "state": "failed"},
    }
    return judge_virtual_servers({"groups": groups, "resources": resources})


@pytest.mark.parametrize(("state", "resources", "why"), GROUPS.values(), ids=GROUPS)
def test_a_virtual_server_needs_its_mail_and_nothing_else(state, resources, why):
    assert judge(state, resources) == {"virtual server EVS1": why and f"has no mail on EX2 ({why})"}


def test_the_message_has_the_resource_the_command_and_the_way_past():
    problems = {DATABASES: judge("failed", {"Store": "failed"})}
    remedy = remedies(problems, "EX1", [DATABASES])
    assert describe_problems(problems) == ["the virtual server EVS1 has no mail on EX2 (Store is failed)"]
    assert 'cluster group "EVS1" /online' in remedy
    assert "mailops_exchange_databases_failure: continue" in remedy
