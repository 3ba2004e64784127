# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Decide whether a user's play can follow the plan, and which lines it needs if it cannot."""

import re
from collections.abc import Collection, Iterator, Sequence
from dataclasses import dataclass

from ..rolling.data_format import Plan

GROUP = "exchange_servers_to_update"
"""The group in which the playbook start_run lists the servers, in the order of the plan."""
_HOSTS_OF_PLAN = "\"{{ hostvars['localhost']['exchange_roll_plan']['waves'] | default([]) | flatten }}\""
_SERIAL_WITH_POOLS = "\"{{ hostvars['localhost']['exchange_roll_batches'] | default(1) }}\""
_START = "- name: Check, plan, lock and prepare\n  ansible.builtin.import_playbook: mailops.exchange.start_run"
_FINISH = "- name: Fail back, clean up and unlock\n  ansible.builtin.import_playbook: mailops.exchange.finish_run"
NO_FINISH = (
    "mailops.exchange.start_run is only the beginning of a run. Without its end, nothing would fail back or release the"
    " locks. Import start_run in a playbook of your own, and write after your play:"
    f"\n{_FINISH}"
)
OTHER_CHECK_MODE = (
    "This play sets check_mode, which does not apply to the rest of the run. No server has left service. Remove"
    " check_mode from the play, and use --check."
)


@dataclass(frozen=True)
class OwnPlay:
    """A user's play with the role of a topology."""

    batches: Sequence[Sequence[str]]
    """Its hosts, as ``serial`` divides them."""
    strategy: str
    follows_start_run: bool = True
    """False if the playbook imports the task files of exchange_roll itself."""
    group_is_in_order: bool = True
    """False if ``GROUP`` is missing, or has the order of an earlier run of the same command."""


def no_start_refusal(role: str) -> str:
    """Return why a role does not run alone, with a whole playbook for it."""
    serial = _SERIAL_WITH_POOLS if role.endswith("exchange2003_frontend") else "1"
    return (
        "This role needs a plan, and no run has started. Nothing was changed. Put your servers into the inventory group"
        " exchange_servers, and specify the update in mailops_exchange_update, as the collection's folder examples"
        f" shows. Then run the playbook mailops.exchange.apply, or write:\n{_START}\n"
        f"- name: Update the servers\n  hosts: {GROUP}\n  serial: {serial}\n  gather_facts: false\n  roles: [{role}]\n"
        f"{_FINISH}"
    )


def is_free_strategy(strategy: str) -> bool:
    """Return whether the hosts of a batch run their tasks without waiting for each other."""
    return bool(re.search("free|pinned", strategy))


def servers_in_order(plan: Plan) -> list[str]:
    """Return the servers that the plan updates, wave after wave."""
    return [host for wave in plan["waves"] for host in wave]


def smallest_batches(plan: Plan, hosts: Collection[str] = ()) -> list[int]:
    """Return the value of ``serial`` that updates one server at a time, but each Exchange 2003 pool as a whole.

    ``hosts``: those of the play. Each one that needs no update comes first, in a batch of its own.
    """
    without_update = [host for host in hosts if host not in plan["turns"]]
    pools = dict.fromkeys(tuple(_updated_together(plan, host)) for host in servers_in_order(plan))
    return [1] * len(without_update) + [len(pool) for pool in pools]


def play_refusal(plan: Plan, play: OwnPlay, done: Collection[str] = ()) -> str:
    """Return why a play cannot follow the plan, with the lines to write. The text is empty if it can.

    ``done``: the servers that earlier plays or batches have updated, or skipped.
    """
    passed = set(done)
    for batch in play.batches:
        servers = [host for host in batch if host in plan["turns"] and host not in passed]
        for mistake in _mistakes_in_batch(plan, play, servers, passed):
            return f"{mistake} This play has taken no server out of service. Write in it:\n{_lines(plan, play)}"
        passed.update(servers)
    return ""


def in_play_order(hosts: Sequence[str], order: str) -> list[str]:
    """Return hosts as the keyword ``order`` sorts them. For shuffle, return the order that is furthest from theirs."""
    if order in ("sorted", "reverse_sorted"):
        return sorted(hosts, reverse=order == "reverse_sorted")
    return list(reversed(hosts)) if order in ("reverse_inventory", "shuffle") else list(hosts)


def order_refusal(plan: Plan, hosts: Sequence[str], order: str) -> str:
    """Return why a play must not have the keyword ``order``, or an empty text. ``hosts``: as they are without it."""
    ordered = in_play_order(hosts, order)
    if ordered == list(hosts):
        return ""
    for position, host in enumerate(ordered):
        awaited = _awaited_servers(plan, host) if host in plan["turns"] else []
        if late := [server for server in awaited if server in ordered[position:]]:
            return (
                f"The play has order: {order}, but {late[0]} has to be updated before {host}. No server has left"
                f" service. Remove the keyword order: the group {GROUP} has the order of the plan."
            )
    return ""


def copy_refusal(role: str) -> tuple[str, str]:
    """Return why a site's copy of a topology's role is refused, and the remedy."""
    return (
        f"The role {role} is a copy of one of the collection's roles, and its own tasks would not run.",
        "Use the collection's role, and add your tasks before or after any step with mailops_exchange_step_tasks: see"
        ' "To adapt a role" in docs/own-playbooks.md.',
    )


def delegation_refusal(delegate: str) -> str:
    """Return why the role must not have the keyword ``delegate_to``."""
    return (
        f"The role has delegate_to: {delegate}, so its tasks would not reach the server that is updated. No server has"
        " left service. Remove delegate_to from the role and from the blocks around it, and give it to your own tasks."
    )


def own_tasks_refusal(plan: Plan) -> str:
    """Return why a play must have no tasks that can fail beside the role, or an empty text if it may."""
    for host, turn in plan["turns"].items():
        outage_continues = turn.get("goes_on")
        if outage_continues:
            return (
                f"Mail in the cluster {turn['cluster']} stays offline from the update of {host} until that of the next"
                " node. If one of your tasks failed in between, Ansible would end the playbook, and mail would stay"
                " offline. Give each of them ignore_errors: true, or move them into hooks, after whose failure the"
                " cluster is restored:\nmailops_exchange_hooks: {before_turn: before.yml, after_turn: after.yml}"
            )
    return ""


def _mistakes_in_batch(plan: Plan, play: OwnPlay, batch: Sequence[str], passed: Collection[str]) -> Iterator[str]:
    """Yield what keeps the servers of one batch from their update. ``passed``: the servers before this batch."""
    order = ", ".join(servers_in_order(plan))
    for host in batch:
        for earlier in (server for server in _awaited_servers(plan, host) if server not in passed):
            if earlier in batch:
                yield f"The batch is too large: {earlier} has to be updated first, and not together with {host}."
            else:
                yield f"The order is wrong: {earlier} has to be updated before {host}. The plan's order is {order}."

        pool = [member for member in _updated_together(plan, host) if member not in passed]
        members = f"The members of the pool {plan['turns'][host]['set']} ({', '.join(pool)})"
        if not set(pool) <= set(batch):
            yield f"{members} have to be updated together, but they are not in the same batch."
        if len(pool) > 1 and is_free_strategy(play.strategy):
            yield f"{members} have to leave it together, but with strategy {play.strategy} none waits for the others."

        # The others would wait forever for the hooks that the first server of a wave runs.
        first = plan["waves"][plan["turns"][host]["wave"]][0]
        has_wave_hooks = not {"before_wave", "after_wave"}.isdisjoint(plan.get("hooks") or ())
        if has_wave_hooks and first not in passed and first not in batch:
            yield f"The order is wrong: {first} runs the hooks before the wave of {host}. The plan's order is {order}."

    back_ends = [host for host in batch if plan["turns"][host]["wave"] >= plan["front_waves"]]
    if len(back_ends) > 1 and play.follows_start_run and not is_free_strategy(play.strategy):
        yield (
            f"With strategy {play.strategy}, {' and '.join(back_ends)} would wait for each other while they are out of"
            " service. Several servers in one batch need strategy free."
        )


def _awaited_servers(plan: Plan, host: str) -> list[str]:
    """Return the servers of the earlier waves. Nobody waits for a computer that has only the management tools."""
    earlier_waves = plan["waves"][: plan["turns"][host]["wave"]]
    return [server for wave in earlier_waves for server in wave if not plan["turns"][server].get("tools")]


def _updated_together(plan: Plan, host: str) -> list[str]:
    """Return the members of the host's Exchange 2003 pool, or else only the host."""
    turn = plan["turns"][host]
    if turn["wave"] >= plan["front_waves"]:
        return [host]
    return [member for member in plan["waves"][turn["wave"]] if member == host or member in turn["mates"]]


def _lines(plan: Plan, play: OwnPlay) -> str:
    """Return the keywords with which a play can follow the plan."""
    sizes = smallest_batches(plan)
    lines = [f"hosts: {GROUP if play.group_is_in_order else _HOSTS_OF_PLAN}"]
    if max(sizes) == 1:
        lines.append("serial: 1")
    else:
        lines.append(f"serial: {_SERIAL_WITH_POOLS if play.follows_start_run else sizes}")
        lines.append("strategy: ansible.builtin.linear")
    return "\n".join(f"  {line}" for line in lines)
