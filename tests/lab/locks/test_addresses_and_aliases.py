# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""An inventory that has its servers by IP address, or by alias, gets what one with computer names gets."""

import json
from pathlib import Path

import pytest

from ansible_collections.mailops.exchange.lab.rehearsal.inventory import statements
from ansible_collections.mailops.exchange.tests.support.estates.for_guards import (
    PAIR,
    SERVER,
    SU,
    broken_rules,
    estate,
    interrupt,
    is_out,
)
from ansible_collections.mailops.exchange.tests.support.faults.administrator import (
    PLACE,
    after,
    type_commands,
    unavailable,
)
from ansible_collections.mailops.exchange.tests.support.faults.arrangements import server_in
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import Bench
from ansible_collections.mailops.exchange.tests.support.playbooks.operator_terminal import type_command

LOCK = rf"{PLACE}\roll\run.json"
STANDALONE = {"update": SU, "hosts": {"ex1": SERVER, "ex2": SERVER}}
both_kinds = pytest.mark.parametrize("kind", ["addresses", "aliases"])


def rename(lab: Bench, kind: str) -> tuple[str, str]:
    """Give ex1 and ex2 other names in the inventory, which are equal up to the first dot. Return them."""
    group = lab._inventory["all"]["children"]["exchange_servers"]
    first, second = (lab.world.hosts[name].address for name in ("ex1", "ex2"))
    if kind == "aliases":
        first, second = "mail.rome", "mail.oslo"
    group["hosts"] = dict(zip((first, second), group["hosts"].values(), strict=True))
    hosts = lab.lab.estate["hosts"]
    hosts |= {"ex1": {**hosts["ex1"], "inventory_name": first}, "ex2": {**hosts["ex2"], "inventory_name": second}}
    group["vars"]["mailops_exchange_statements"] = statements(lab.lab)
    return first, second


def locked(lab: Bench) -> list[str]:
    return [name for name, host in lab.world.hosts.items() if host.files.exists(LOCK)]


@pytest.mark.explore(release=["addresses"])
@both_kinds
def test_a_whole_update(tmp_path: Path, kind: str) -> None:
    with estate(PAIR, tmp_path) as here:
        lab = here.bench
        rename(lab, kind)
        run = lab.run()
        assert run.status == 0
        assert len(run.plan["waves"]) == 2
        assert lab.run("plan").plan["changes"] is False
        assert (unavailable(lab), broken_rules(lab), locked(lab)) == ([], [], [])


@pytest.mark.explore(release=["aliases"])
@pytest.mark.parametrize("kind", ["addresses", "aliases"])
def test_one_server_does_not_release_the_hold_of_another(tmp_path: Path, kind: str) -> None:
    with estate(PAIR, tmp_path) as here:
        lab = here.bench
        other, held = rename(lab, kind)
        assert type_command(lab, f"maintenance --limit {held} -e maintenance=entered").run.status == 0
        assert type_command(lab, f"maintenance --limit {other} -e maintenance=left").run.status == 2
        screen = type_command(lab, "apply")
        assert screen.run.record["server_states"] == {other: "in_service", held: "held"}
        assert is_out(lab) is True
        assert screen.command == f"maintenance --limit {held} -e maintenance=left"
        assert type_command(lab, screen.command).run.status == 0
        assert is_out(lab) is False
        assert locked(lab) == []


@pytest.mark.parametrize("has_computer_name", [True, False], ids=["this release", "1.4.0"])
def test_a_hold_is_released_from_an_inventory_with_other_names(tmp_path: Path, has_computer_name: bool) -> None:
    with estate(PAIR, tmp_path) as here:
        lab = here.bench
        held = rename(lab, "aliases")[1] if has_computer_name else "ex2"
        assert type_command(lab, f"maintenance --limit {held} -e maintenance=entered").run.status == 0
        if not has_computer_name:
            for host in lab.world.hosts.values():
                lock = json.loads(host.files.read(LOCK))
                del lock["computer"]
                host.files.write(LOCK, json.dumps(lock).encode())
        held = rename(lab, "addresses")[1]
        assert type_command(lab, f"maintenance --limit {held} -e maintenance=left").run.status == 0
        assert is_out(lab) is False
        assert locked(lab) == []


@pytest.mark.explore(release=["aliases"])
@both_kinds
def test_a_run_locks_the_excluded_member_and_names_it_after_an_interruption(tmp_path: Path, kind: str) -> None:
    with estate(PAIR, tmp_path) as here:
        lab = here.bench
        other, updated = rename(lab, kind)
        assert lab.run(limit=[updated], between=lambda kill: kill() if is_out(lab) else None).killed
        assert locked(lab) == ["ex1", "ex2"]
        screen = type_command(lab, f"apply --limit {other}")
        assert screen.run.status == 2
        assert screen.command == f"apply --limit {updated}"
        assert f"OUT OF SERVICE: {updated}" in screen.last_lines
        assert "Set-ServerComponentState" not in screen.last_lines


@pytest.mark.explore(release=["aliases"])
@both_kinds
def test_the_manual_commands_for_a_server_that_goes_down_name_the_computer(tmp_path: Path, kind: str) -> None:
    with estate(PAIR, tmp_path) as here:
        lab = here.bench
        interrupt(lab)
        rename(lab, kind)
        after(lab, "shutdown", 1, lambda: lab.world.hosts["ex2"].crash(comes_back=False))
        assert "Set-ServerComponentState EX2 " in " ".join(type_command(lab, "apply").last_lines.split())


@pytest.mark.explore(release=["being_updated-addresses", "interrupted-aliases", "held-aliases"])
@both_kinds
@pytest.mark.parametrize("state", ["being_updated", "interrupted", "activation_blocked", "held", "manual_maintenance"])
def test_a_server_has_the_same_state(tmp_path: Path, kind: str, state: str) -> None:
    with server_in(state, "member", tmp_path) as lab:
        host = rename(lab, kind)[1]
        assert lab.run("verify").record["server_states"][host] == state


@pytest.mark.explore(release=["addresses"])
@both_kinds
def test_the_last_mailbox_server_of_a_site_stays_unless_the_other_is_dead(tmp_path: Path, kind: str) -> None:
    with estate(STANDALONE, tmp_path) as here:
        here.bench.may_break(12, because="the other server of the site is declared dead")
        lab = here.bench
        last = rename(lab, kind)[0]
        request = "Set-ServerComponentState EX2 -Component ServerWideOffline -Requester Maintenance -State Inactive"
        type_commands(lab, "ex2", [request])
        assert "is the last Mailbox server of its site" in " ".join(
            type_command(lab, f"apply --limit {last}").last_lines.split()
        )
        assert type_command(lab, f"apply --limit {last} -e mailops_exchange_dead_members=EX2").run.status == 0
