# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""An administrator acts between two runs: what the next one makes of each kind of remembered failure."""

from dataclasses import dataclass, replace
from datetime import UTC, datetime
from typing import Any
from unittest.mock import Mock

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.formats.health import (
    DISMOUNTED_IN_LOG,
    FAILED_IN_LOG,
    NOT_AT_STARTUP,
)
from ansible_collections.mailops.exchange.plugins.plugin_utils.health import Baseline, Server, Stores, services
from ansible_collections.mailops.exchange.plugins.plugin_utils.health.after_update import _groups_to_move_back
from ansible_collections.mailops.exchange.plugins.plugin_utils.health.before_update import _about_stores
from ansible_collections.mailops.exchange.plugins.plugin_utils.health.comparison import compare
from ansible_collections.mailops.exchange.plugins.plugin_utils.health.messages import remedies
from ansible_collections.mailops.exchange.plugins.plugin_utils.health.pool import needed_services
from ansible_collections.mailops.exchange.plugins.plugin_utils.health.record import HealthRecord, Phase
from ansible_collections.mailops.exchange.plugins.plugin_utils.health.services import (
    find_problems,
    list_to_save,
    still_wanted,
)
from ansible_collections.mailops.exchange.plugins.plugin_utils.health.stores import judge_stores
from ansible_collections.mailops.exchange.plugins.plugin_utils.health.update_steps import binds_virtual_server
from ansible_collections.mailops.exchange.plugins.plugin_utils.updates.service_rules import ServerServices
from ansible_collections.mailops.exchange.plugins.plugin_utils.updates.store_rules import ListedStores

#: The day after a Patch Tuesday.
FAILED_AT = datetime(2026, 10, 14, 22, tzinfo=UTC).timestamp()
RUNS = {"state": "running", "start_type": "auto"}
#: What the administrator does -> the service after that.
ACTS = {
    "repairs": RUNS,
    "sets-manual": {"state": "stopped", "start_type": "manual"},
    "disables": {"state": "stopped", "start_type": "disabled"},
    "removes": None,
    "does-nothing": {"state": "stopped", "start_type": "auto"},
}


def after_rescue(record: HealthRecord, server: ServerServices) -> HealthRecord:
    return services.after_rescue(Mock(), record, server)


def needed_for_pool(record: HealthRecord, found: ServerServices, *, others_serve: bool) -> list[str]:
    return needed_services(Mock(record=record, read_services=lambda: found), others_serve=others_serve)


def stays_out(record: HealthRecord, server: ServerServices) -> bool:
    """Return whether a front-end stays out of a pool that has another member."""
    needed = dict.fromkeys(needed_for_pool(record, server, others_serve=True), "")
    return any(find_problems(replace(record, before=Baseline(found={"services": needed})), server).values())


def with_stores(listed: ListedStores, node: str = "EX1") -> Server:
    return Server(Mock(), None, node, stores=Stores(node, listed))


# -- services


@dataclass(frozen=True)
class Service:
    """A service on a kind of server, and what the manual says of it."""

    server: ServerServices
    name: str
    for_mail: bool = False
    optional: bool = False

    def after(self, act: str) -> ServerServices:
        services: Any = {**self.server.services, self.name: ACTS[act]}
        return replace(self.server, services={name: facts for name, facts in services.items() if facts})

    def saved_before_update(self) -> HealthRecord:
        server = self.after("repairs")
        ran = server.running()
        found: Any = {"services": dict.fromkeys(server.for_mail(ran), "")}
        return HealthRecord(Phase.INSTALLING, Baseline(FAILED_AT, found, ran=ran), ["update"], services_due=ran)


def running(*names: str, **kind: bool) -> ServerServices:
    services: Any = dict.fromkeys(names, RUNS)
    return ServerServices(services, **kind)


# Exchange 2000 and 2003 have the same rules.
BACK_END = running("MSExchangeSA")
FRONT_END = running("MSExchangeSA", "W3SVC", front_end=True)
OF_5_5 = running("MSExchangeDS")
MODERN = running("MSExchangeADTopology", modern=True)
SERVICES = {
    "5.5-store": Service(OF_5_5, "MSExchangeIS", for_mail=True),
    "5.5-internet-mail": Service(OF_5_5, "MSExchangeIMC", for_mail=True),
    "5.5-events": Service(OF_5_5, "MSExchangeES", optional=True),
    "back-end-store": Service(BACK_END, "MSExchangeIS", for_mail=True),
    "back-end-smtp": Service(BACK_END, "SMTPSVC", for_mail=True),
    "back-end-web": Service(BACK_END, "W3SVC", for_mail=True),
    "back-end-pop": Service(BACK_END, "POP3Svc", optional=True),
    "back-end-connector": Service(BACK_END, "LME-NOTES", optional=True),
    "front-end-web": Service(FRONT_END, "W3SVC", for_mail=True),
    "front-end-pop": Service(FRONT_END, "POP3Svc", for_mail=True, optional=True),
    "front-end-imap": Service(FRONT_END, "IMAP4Svc", for_mail=True, optional=True),
    "front-end-smtp": Service(FRONT_END, "SMTPSVC", for_mail=True, optional=True),
    "node-web": Service(running("ClusSvc"), "W3SVC"),
    "node-management": Service(running("ClusSvc"), "MSExchangeMGMT", optional=True),
    "2013-transport": Service(MODERN, "MSExchangeTransport", for_mail=True),
}
UP_TO_2003 = [case for case, service in SERVICES.items() if not service.server.modern]


@pytest.mark.parametrize("act", ACTS)
@pytest.mark.parametrize("case", SERVICES)
def test_after_a_service_has_not_started(case: str, act: str) -> None:
    service = SERVICES[case]
    begun = service.saved_before_update()
    first: Any = {"services": find_problems(begun, service.after("does-nothing"))}
    saved = begun.after_check(first, compare(begun, first).since, ["services"], [service.name])
    now = service.after(act)
    counts = act == "does-nothing" or (act == "sets-manual" and not service.optional)
    # As its check leaves it, and as a rescue does.
    for state_file in (saved, after_rescue(saved, service.after("does-nothing"))):
        assert now.not_back(still_wanted(state_file, now)) == ([service.name] if counts else [])
        health: Any = {"services": find_problems(state_file, now)}
        assert bool(compare(state_file.done(), health).since) is (counts and service.for_mail)
        assert bool(now.failed(state_file.services_due)) is (act == "does-nothing")
        if now.front_end:
            assert stays_out(state_file, now) is counts


@pytest.mark.parametrize("case", SERVICES)
def test_only_a_choice_that_counts_is_advised(case: str) -> None:
    service = SERVICES[case]
    optional = service.after("does-nothing").optional()
    remedy = remedies({"services": {service.name: "not running"}}, "EX1", (), optional=optional)
    assert f"net start {service.name}" in remedy
    assert (f"If you do not need {service.name}, set it to Manual or Disabled." in remedy) is service.optional


@pytest.mark.parametrize("act", ACTS)
@pytest.mark.parametrize("case", UP_TO_2003)
def test_after_a_failed_setup_the_rerun_starts_only_mail_and_what_setup_has_left_off(case: str, act: str) -> None:
    service = SERVICES[case]
    saved = service.saved_before_update()
    now = service.after(act)

    def is_started(state_file: Any) -> bool:
        return service.name in now.not_back(list_to_save(state_file, now, ["update"]))

    is_stopped = act not in ("repairs", "removes")
    is_choice = act == "disables" or (act == "sets-manual" and service.optional)
    all_came_back = after_rescue(saved, service.after("repairs"))
    assert is_started(all_came_back) is (service.for_mail and is_stopped and not is_choice)
    assert not now.not_back(list_to_save(all_came_back, now, ["another update"]))
    assert is_started(after_rescue(saved, service.after("does-nothing"))) is (is_stopped and not is_choice)
    assert is_started(after_rescue(saved, service.after("disables"))) is is_stopped
    # A killed run has no rescue.
    assert is_started(saved) is is_stopped


def test_a_service_that_has_left_the_list_still_keeps_a_front_end_out() -> None:
    web = SERVICES["front-end-web"]
    saved = after_rescue(web.saved_before_update(), web.after("repairs"))
    assert stays_out(saved, web.after("does-nothing"))


@pytest.mark.parametrize(
    ("dead", "others_serve", "is_needed"),
    [
        ("W3SVC", True, True),
        ("W3SVC", False, True),
        ("POP3Svc", True, True),
        ("POP3Svc", False, False),
        ("MSExchangeMTA", True, False),
    ],
)
def test_the_services_that_keep_a_front_end_out(dead: str, others_serve: bool, is_needed: bool) -> None:
    record = HealthRecord(services_due={dead: "auto"})
    found = Service(FRONT_END, dead).after("does-nothing")
    assert (dead in needed_for_pool(record, found, others_serve=others_serve)) is is_needed


# -- stores

SALES = "First\\Sales"
CLUSTER: Any = {"groups": {"Mail": {"virtual_server": True, "network_name": "evs1", "owner": "N1"}, "Quorum": {}}}


def store(name: str, **flags: bool) -> Any:
    return {"name": name, "storage_group": "First", **flags}


def listing(*stores: Any) -> Any:
    return {name: {"databases": list(stores)} for name in ("EX1", "EVS1")}


#: Whether the log shows the store mounted, the directory, and whether the failure still counts.
STORE_ACTS = {
    "mounts-it-or-moves-the-group-back": (True, listing(store("Sales")), False),
    "does-nothing": (False, listing(store("SALES")), True),
    "replaces-it": (False, listing(store("Sales 2")), False),
    "deletes-the-last-store": (False, listing(), False),
    "directory-is-not-reached": (False, {}, True),
    "directory-lists-only-other-servers": (False, {"EX2": {"databases": []}}, True),
    "account-sees-no-stores": (False, {name: {"databases": None} for name in listing()}, True),
    "log-may-spell-it-otherwise": (False, listing(store("Sáles")), True),
}


@pytest.mark.parametrize("cluster", [None, CLUSTER], ids=["server", "cluster"])
@pytest.mark.parametrize("event", [FAILED_IN_LOG, DISMOUNTED_IN_LOG], ids=["failed", "not-at-start-up"])
@pytest.mark.parametrize("act", STORE_ACTS)
def test_after_a_store_has_not_mounted(act: str, event: str, cluster: Any) -> None:
    is_mounted, servers, counts = STORE_ACTS[act]
    saved = HealthRecord(before=Baseline(FAILED_AT, {"databases": {SALES: ""}}), failed={"databases": {SALES: event}})
    listed = ListedStores.of("N2" if cluster else "EX1", cluster, servers)
    health: Any = {"databases": judge_stores({SALES: "" if is_mounted else event}, listed, [SALES])}
    assert bool(compare(saved, health).since) is counts


def test_a_store_that_this_run_has_seen_is_not_gone() -> None:
    assert ListedStores({"": []}, seen=[SALES]).gone([SALES, "First\\Old"]) == ["First\\Old"]


@pytest.mark.parametrize(
    ("flags", "before", "fails"),
    [
        ({"mount_at_startup": False}, {SALES: ""}, True),
        ({"mount_at_startup": False}, {SALES: DISMOUNTED_IN_LOG}, False),
        ({"mount_at_startup": False}, {}, False),
        ({"mount_at_startup": False, "recovery": True}, {SALES: ""}, False),
        ({"mount_at_startup": True}, {SALES: ""}, False),
    ],
    ids=["forgotten-box", "dismounted-on-purpose", "no-proof", "recovery-storage-group", "dismounted-later"],
)
def test_the_dismounted_stores_that_fail_an_update(flags: Any, before: Any, fails: bool) -> None:
    listed = ListedStores({"": [store("Sales", **flags)]})
    names = _about_stores(with_stores(listed), {"databases": before}, {}).get("not_at_startup", [])
    after = judge_stores({SALES: DISMOUNTED_IN_LOG}, listed, names)
    assert (
        bool(compare(HealthRecord(Phase.INSTALLING, Baseline(found={"databases": before})), {"databases": after}).since)
        is fails
    )


@pytest.mark.parametrize(
    ("other", "has_no_mail"),
    [(store("Staff"), False), (store("Folders", public=True), True), (store("Copy", recovery=True), True)],
)
def test_only_the_last_mailbox_store_ends_the_mail(other: Any, has_no_mail: bool) -> None:
    assert bool(ListedStores({"Mail": [store("Sales"), other]}).without_mailboxes([SALES])) is has_no_mail


@pytest.mark.parametrize(
    ("last", "node", "moves"),
    [(FAILED_IN_LOG, "N2", {"Mail": "N1"}), (FAILED_IN_LOG, "N1", {}), ("", "N2", {})],
    ids=["moved-back", "left-there", "first-failure"],
)
def test_a_rerun_leaves_no_group_on_the_node_that_it_was_moved_from(last: str, node: str, moves: Any) -> None:
    saved = HealthRecord(failed={"databases": {SALES: last}} if last else {})
    listed = ListedStores.of(node, CLUSTER, listing(store("Sales")))
    assert _groups_to_move_back(with_stores(listed, node), saved, {SALES: FAILED_IN_LOG}, CLUSTER, []) == moves


@pytest.mark.parametrize(
    ("step", "problem", "advice"),
    [
        ({"step": "move_group"}, FAILED_IN_LOG, "may help"),
        ({"step": "move_group"}, NOT_AT_STARTUP, "would not help"),
        ({"step": "move_group", "upgrades": True}, FAILED_IN_LOG, "would not help"),
        ({"step": "upgrade_virtual_server"}, FAILED_IN_LOG, "would not help"),
    ],
    ids=["hotfix", "not-at-start-up", "databases-are-upgraded", "service-pack"],
)
def test_the_remedy_says_whether_to_move_the_group_back(step: Any, problem: str, advice: str) -> None:
    may_move_back = not binds_virtual_server([step])
    remedy = remedies({"databases": {SALES: problem}}, "N2", (), may_move_back=may_move_back)
    assert f"Moving the group back to its previous node {advice}" in remedy
