# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What fails the check of the stores after an update and later, and what only gets a follow-up task."""

from dataclasses import replace

import pytest

from ansible_collections.mailops.exchange.lab.estate.aging import fill_log
from ansible_collections.mailops.exchange.plugins.plugin_utils.formats.health import DATABASES, FULL_LOG
from ansible_collections.mailops.exchange.plugins.plugin_utils.health import Baseline, Server, Stores
from ansible_collections.mailops.exchange.plugins.plugin_utils.health.check import Outcome
from ansible_collections.mailops.exchange.plugins.plugin_utils.health.follow_ups import tasks_at_end
from ansible_collections.mailops.exchange.plugins.plugin_utils.health.messages import describe_problems, remedies
from ansible_collections.mailops.exchange.plugins.plugin_utils.health.record import HealthRecord, Phase
from ansible_collections.mailops.exchange.plugins.plugin_utils.health.stores import judge_virtual_servers
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.errors import Unreadable
from ansible_collections.mailops.exchange.plugins.plugin_utils.updates.store_rules import ListedStores
from ansible_collections.mailops.exchange.tests.support.sessions.lab_session import CLUSTER, LabSession, world_of

MOUNTS = 9523
STOPS = 9539
FAILS = 9519
MAINTAINED = 1221
MAIL = r"First\Mail"
PUBLIC = r"First\Public"
RECOVERY = r"Restore\Mail"
DAY = 86400
IN_USE = [{"storage_group": "First", "name": "Mail"}, {"storage_group": "First", "name": "Public"}]
FOR_RECOVERY = [{"storage_group": "Restore", "name": "Mail", "recovery": True}]
LISTED = ListedStores({"EVS1": IN_USE, "EVS2": FOR_RECOVERY})
OF_SERVER = ListedStores({"": [*IN_USE, *FOR_RECOVERY]})
#: The store, its events of a month ago, of the day before the update and of the time since, and the two verdicts: after
#: its update, and at the end of a run.
STORES = {
    "restarted": (MAIL, [], [MOUNTS], [STOPS, MOUNTS], "", ""),
    "failed since": (MAIL, [], [MOUNTS], [FAILS], "fails", "fails"),
    "never seen mounted": (MAIL, [], [], [FAILS], "fails", "fails"),
    "healed": (MAIL, [], [MOUNTS], [FAILS, MOUNTS], "", ""),
    "failed before": (MAIL, [], [MOUNTS, FAILS], [FAILS], "", "task"),
    "failed a month ago": (MAIL, [FAILS], [], [FAILS], "", "task"),
    "healed a month ago": (MAIL, [FAILS, MOUNTS], [], [FAILS], "fails", "fails"),
    "failed before, and again after a mount": (MAIL, [], [FAILS], [MOUNTS, FAILS], "", "task"),
    "maintained since": (MAIL, [], [], [MAINTAINED, FAILS], "fails", "fails"),
    "dismounted since": (MAIL, [], [MOUNTS], [STOPS], "task", "task"),
    "dismounted before": (MAIL, [], [MOUNTS, STOPS], [], "", ""),
    "dismounted before, and failed since": (MAIL, [], [STOPS], [FAILS], "fails", "fails"),
    "dismounted for a backup": (MAIL, [], [MOUNTS], [STOPS, MOUNTS, STOPS, MOUNTS], "", ""),
    "dismounted itself after 1159": (MAIL, [], [MOUNTS], [1159, STOPS], "fails", "fails"),
    "dismounted itself after 1112": (MAIL, [], [], [1112, STOPS], "fails", "fails"),
    "dismounted itself before": (MAIL, [], [MOUNTS, 1112, STOPS], [], "", "task"),
    "dismounted itself a month ago": (MAIL, [1112, STOPS], [], [FAILS], "", "task"),
    "1159 without a dismount": (MAIL, [], [MOUNTS], [1159], "", ""),
    "a listed recovery store": (RECOVERY, [], [MOUNTS], [FAILS], "", "task"),
    "a recovery store without a past": (RECOVERY, [], [], [FAILS], "", "task"),
    "a recovery store that dismounts itself": (RECOVERY, [], [MOUNTS], [1159, STOPS], "", "task"),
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


class Host:
    """A host of the lab whose Application log is empty, and whose update begins now."""

    def __init__(self, name="mbx1", listed=OF_SERVER, estate=CLUSTER):
        self.session = LabSession(world_of(estate), name)
        self.host = self.session.world.hosts[name]
        self.host.events.clear()
        self.listed = listed
        self.began = self.session.local_time()

    def log(self, store, numbers, seconds_after_begin=10):
        for index, number in enumerate(numbers):
            at = self.began + seconds_after_begin + index
            self.host.log_event("Application", "MSExchangeIS", number, "error", "", [store], at=at)

    def fill_log(self):
        fill_log(self.host, "Application", size_kb=64, retention_days=7, used_percent=100, days=5)

    def check_before_turn(self, **known):
        """Return the server with its baseline, as the check after its update has it."""
        stores = Stores(self.host.computer_name, self.listed)
        check = Server(self.session, None, self.host.name, stores=stores, errors_since=self.began - DAY)
        check.record = HealthRecord(Phase.INSTALLING, Baseline(self.began, check.read([DATABASES]), **known))
        return check


def later(check, **of_cluster):
    """Return the same server for a later check. ``of_cluster``: for a node, keys of ``Stores``."""
    stores = Stores(check.stores.computer, check.stores.listed, follows_groups=bool(of_cluster), **of_cluster)
    return Server(check.session, None, check.name, stores=stores, record=replace(check.record, phase=Phase.PASSED))


def verdict(check):
    found = check.read([DATABASES])
    if check.unknown:
        return check.unknown[DATABASES]
    difference = check.compare(found)
    if difference.since:
        return "fails"
    tasks = (
        tasks_at_end(check, Outcome(found, difference, difference)) if check.record.has_passed else difference.unsure
    )
    return "task" if tasks else ""


@pytest.mark.parametrize(("name", "old", "before", "since", "after_turn", "last"), STORES.values(), ids=STORES)
def test_only_a_failure_since_the_update_fails(name, old, before, since, after_turn, last):
    server = Host()
    server.log(name, old, -30 * DAY)
    server.log(name, before, -DAY)
    check = server.check_before_turn()
    server.log(name, since)

    assert verdict(check) == after_turn
    assert verdict(later(check)) == last


def test_a_recovery_store_is_known_by_its_name_without_the_directory():
    server = Host(listed=ListedStores())
    check = server.check_before_turn()
    server.log(r"Recovery Storage Group\Mail", [FAILS])

    assert verdict(check) == ""
    assert verdict(later(check)) == "task"


def test_a_failure_counts_although_the_log_was_unread_before_the_update():
    server = Host()
    check = server.check_before_turn()
    check.record.before.found[DATABASES] = None
    server.log(MAIL, [FAILS])
    assert verdict(check) == "fails"


def test_a_search_of_the_whole_log_that_fails_hides_no_failure(monkeypatch):
    server = Host()
    check = server.check_before_turn()
    server.log(MAIL, [FAILS])
    usual = server.session.events

    def events(log, **query):
        if query["since"] is None:
            raise Unreadable("Quota violation")
        return usual(log, **query)

    monkeypatch.setattr(server.session, "events", events)
    assert verdict(later(check)) == "fails"


def test_the_whole_log_is_searched_only_once_and_only_for_a_failure():
    server = Host()
    check = later(server.check_before_turn())
    server.log(PUBLIC, [MOUNTS])
    verdict(check)
    assert not [line for line in server.session.lines if "TimeGenerated<=" in line]

    server.log(MAIL, [FAILS])
    verdict(check)
    verdict(check)
    assert len([line for line in server.session.lines if "TimeGenerated<=" in line]) == 1


BOTH = ["N1", "N2"]
#: The node, the stores of the directory, the groups that the update leaves offline, and the verdict.
NODES = {
    "active": ("n1", LISTED, [], "fails"),
    "passive": ("n2", LISTED, [], ""),
    "left without mail": ("n1", LISTED, ["EVS1"], ""),
    "of another virtual server": ("n1", ListedStores({"EVS1": [], "EVS2": IN_USE}), [], ""),
}


@pytest.mark.parametrize(("node", "listed", "left_offline", "expected"), NODES.values(), ids=NODES)
def test_only_the_node_of_a_virtual_server_answers_for_its_stores(node, listed, left_offline, expected):
    server = Host(node, listed)
    check = later(server.check_before_turn(left_offline=left_offline), updated_nodes=BOTH)
    server.log(MAIL, [FAILS])
    assert verdict(check) == expected


#: The node, the groups that the update leaves offline, what the run knows of the cluster, and the verdict.
OFFLINE = {
    "it runs here": ("n1", [], {"updated_nodes": BOTH[::-1]}, "fails"),
    "another updated node has it": ("n2", [], {"updated_nodes": BOTH[::-1]}, ""),
    "its node is not updated": ("n2", [], {"updated_nodes": ["N2"]}, "fails"),
    "left offline": ("n1", ["EVS1"], {"updated_nodes": BOTH}, ""),
    "an interrupted run has left it": ("n1", [], {"updated_nodes": BOTH, "spares_offline": True}, ""),
}


@pytest.mark.parametrize(("node", "left_offline", "of_cluster", "expected"), OFFLINE.values(), ids=OFFLINE)
def test_one_node_answers_for_a_virtual_server_wherever_it_is(node, left_offline, of_cluster, expected):
    server = Host(node, LISTED)
    check = later(server.check_before_turn(left_offline=left_offline), **of_cluster)
    server.session.run('cluster group "EVS1" /offline /wait:900', changes=True)
    assert verdict(check) == expected


def test_stores_that_cannot_be_read_again_are_unread():
    server = Host()
    check = later(server.check_before_turn())
    server.host.crash(comes_back=False)
    assert check.read([DATABASES]) == {DATABASES: None}
    assert list(check.unread([DATABASES])) == [DATABASES]


#: What the stores have logged since the update began, before the log became full, and the verdict of both checks.
BEHIND_A_FULL_LOG = {
    "nothing": ({}, FULL_LOG),
    "only one of them": ({PUBLIC: [MOUNTS]}, FULL_LOG),
    "both": ({MAIL: [MOUNTS], PUBLIC: [MOUNTS]}, ""),
    "a failure": ({MAIL: [FAILS]}, "fails"),
    "a dismount after an error": ({MAIL: [1159, STOPS]}, "fails"),
    "the failure of a recovery store": ({RECOVERY: [FAILS]}, FULL_LOG),
}


@pytest.mark.parametrize(("since", "expected"), BEHIND_A_FULL_LOG.values(), ids=BEHIND_A_FULL_LOG)
def test_silence_in_a_full_log_is_no_sign_of_health(since, expected):
    server = Host()
    for store in (MAIL, PUBLIC):
        server.log(store, [MAINTAINED], -DAY)
    check = server.check_before_turn()
    for store, numbers in since.items():
        server.log(store, numbers)
    server.fill_log()

    assert verdict(check) == expected
    assert verdict(later(check)) == expected


def test_a_full_log_is_read_as_it_is_before_the_update():
    server = Host()
    server.log(MAIL, [FAILS], -2 * DAY)
    server.fill_log()
    assert list(server.check_before_turn().record.before.found[DATABASES]) == [MAIL]


def test_silence_in_a_log_that_has_room_is_no_problem():
    server = Host()
    assert verdict(check := server.check_before_turn()) == ""
    assert verdict(later(check)) == ""


WITHOUT_STORES = {
    "a passive node": ("n2", LISTED, CLUSTER),
    "the directory lists none": ("mbx1", ListedStores({"": []}), CLUSTER),
    "a front-end's store is off": (
        "fe1",
        ListedStores(),
        {"hosts": {"fe1": {"role": "front_end", "start_types": {"MSExchangeIS": "disabled"}}}},
    ),
    "Exchange 5.5": ("old", ListedStores(), {"hosts": {"old": {"services": {"MSExchangeDS": "running"}}}}),
}


@pytest.mark.parametrize("arguments", WITHOUT_STORES.values(), ids=WITHOUT_STORES)
def test_a_full_log_does_not_matter_where_no_such_store_runs(arguments):
    server = Host(*arguments)
    server.fill_log()
    assert verdict(check := server.check_before_turn()) == ""
    assert verdict(later(check)) == ""


@pytest.mark.parametrize(("restarts", "expected"), [(False, ""), (True, FULL_LOG)])
def test_a_full_log_matters_after_an_update_of_windows_only_with_a_restart(restarts, expected):
    server = Host()
    server.fill_log()
    check = server.check_before_turn(keeps_stores=True)
    if restarts:
        server.host.shutdown()
        server.session.clock.sleep(1800)

    assert verdict(check) == expected
    assert verdict(later(check)) == expected


def test_a_full_log_does_not_hide_a_virtual_server_without_mail():
    server = Host("n1", LISTED)
    server.fill_log()
    check = later(server.check_before_turn(), updated_nodes=BOTH, spares_offline=True)
    assert verdict(check) == FULL_LOG

    cluster = server.host.cluster
    smtp = next(resource for resource in cluster.groups["EVS1"].resources if "SMTP" in resource.name)
    smtp.state = "failed"
    assert verdict(check) == "fails"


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
    remedy = remedies(problems, "EX1", [DATABASES], may_move_back=True)
    assert describe_problems(problems) == ["the virtual server EVS1 has no mail on EX2 (Store is failed)"]
    assert 'cluster group "EVS1" /online' in remedy
    assert "mailops_exchange_databases_failure: continue" in remedy


@pytest.mark.parametrize("may_move_back", [False, None])
def test_no_command_starts_a_virtual_server_that_may_be_on_a_node_with_another_version(may_move_back):
    remedy = remedies({DATABASES: judge("failed", {"Store": "failed"})}, "EX1", [], may_move_back=may_move_back)
    assert 'start "EVS1" on a node with its version' in remedy
    assert "/online" not in remedy
