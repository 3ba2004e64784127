# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Stores of Exchange 2003 that are dismounted for good reasons, and backups in the event logs."""

from collections.abc import Callable
from typing import Any

from ansible_collections.mailops.exchange.tests.release.comparison import APPLY, USUAL, Row
from ansible_collections.mailops.exchange.tests.support.estates.topologies import ESTATES, extra
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import Bench

SERVER = ESTATES["2003 server"]
CLUSTER = ESTATES["2003 cluster"]
READY = {"ready": USUAL["ready"]}


def keep_a_store_for_recovery(lab: Bench) -> None:
    lab.world.stores.mounted_by_hand.add(lab.world.hosts["s1"].databases[-1])


def try_to_mount_the_public_store(lab: Bench) -> None:
    host = lab.world.hosts["s1"]
    lab.world.stores.mount(host, host.databases[-1])


def fail_the_public_store_a_month_ago(lab: Bench) -> None:
    host = lab.world.hosts["s1"]
    try_to_mount_the_public_store(lab)
    host.events = [event for event in host.events if event.id != 1221]
    for event in host.events:
        if event.source == "MSExchangeIS":
            event.time -= 30 * 86400
    host.events.sort(key=lambda event: event.time)


def log_1159_without_a_dismount(lab: Bench) -> None:
    host = lab.world.hosts["s1"]
    lab.world.stores.fail(host, host.databases[0], 1159, dismounts=False)


def with_application_log(**keys: int) -> dict[str, Any]:
    return {**SERVER, "hosts": {"s1": {"event_logs": {"Application": keys}}}}


def log_backups_under_the_virtual_server(lab: Bench) -> None:
    for host in lab.world.hosts.values():
        for event in host.events:
            if event.source.startswith("ESE"):
                event.computer = "EVS1"


def keep_only_the_copies_of_the_backup_events(lab: Bench) -> None:
    owner = lab.world.hosts["n1"]
    owner.events = [event for event in owner.events if not event.source.startswith("ESE")]


def log_226_without_a_backup(lab: Bench) -> None:
    host = lab.world.hosts["s1"]
    begin = next(event for event in host.events if event.id == 210)
    host.log_event("Application", "ESE", 226, "error", "The backup has been stopped prematurely.", begin.strings)


def during_last_setup(lab: Bench, act: Callable[[], object]) -> None:
    def observe(kind: str, facts: dict[str, Any]) -> None:
        if kind == "installer_started" and facts["host"].name == "n1":
            lab.world.clock.after(20, act)

    lab.world.observers.append(observe)


def turn_off_http_on_the_updated_node(lab: Bench) -> None:
    cluster = lab.world.clusters["mail"]
    http = next(resource.name for resource in cluster.groups["EVS1"].resources if "HTTP" in resource.name)
    during_last_setup(lab, lambda: cluster.offline_resource(http))


def dismount_the_public_store_on_the_updated_node(lab: Bench) -> None:
    store = lab.world.clusters["mail"].groups["EVS1"].databases[-1]
    during_last_setup(lab, lambda: lab.world.stores.mounted_by_hand.add(store))
    during_last_setup(lab, lambda: lab.world.stores.dismount(lab.world.hosts["n2"], store))


ROWS = {
    "protocol_offline_at_the_end": Row(CLUSTER, turn_off_http_on_the_updated_node, APPLY, extra("2003 cluster")),
    "store_dismounted_at_the_end": Row(
        CLUSTER, dismount_the_public_store_on_the_updated_node, APPLY, extra("2003 cluster")
    ),
    "recovery_storage_group": Row(SERVER, keep_a_store_for_recovery, APPLY, extra("2003 server")),
    "store_that_never_mounts": Row(
        SERVER,
        try_to_mount_the_public_store,
        APPLY,
        extra("2003 server"),
        faults=[{"host": "s1", "on": "mount Public Folder Store", "do": "fail", "times": 99}],
    ),
    "store_that_has_failed_for_a_month": Row(
        SERVER,
        fail_the_public_store_a_month_ago,
        APPLY,
        extra("2003 server"),
        faults=[{"host": "s1", "on": "mount Public Folder Store", "do": "fail", "times": 99}],
    ),
    "event_1159_without_a_dismount": Row(SERVER, log_1159_without_a_dismount, APPLY, extra("2003 server")),
    "log_that_overwrites": Row(
        with_application_log(retention_days=0), commands=READY | APPLY, settings=extra("2003 server")
    ),
    "full_log": Row(with_application_log(days=5), commands=READY | APPLY, settings=extra("2003 server")),
    "backup_under_the_virtual_server": Row(CLUSTER, log_backups_under_the_virtual_server, READY, extra("2003 cluster")),
    "backup_on_the_other_node": Row(CLUSTER, keep_only_the_copies_of_the_backup_events, READY, extra("2003 cluster")),
    "event_226_after_a_good_backup": Row(SERVER, log_226_without_a_backup, READY, extra("2003 server")),
}
