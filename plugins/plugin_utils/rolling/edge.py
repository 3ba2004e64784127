# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The turns of Edge Transport servers, and what a plan says about them.

They can be updated at any time [V, Microsoft's posts on updates], but their mail test needs a Mailbox server. Servers
of the same site are updated one after the other, so that one of them always takes incoming mail. If each site has only
one, these cover for each other, and are updated one after the other, too. Only a subscription shows the site. A
server without one may cover for any other.
"""

from collections.abc import Mapping, Sequence

from ..formats.host import DirectoryServer, HostFacts, no_exchange
from ..formats.results import FollowUp
from ..formats.rules import Name
from ..updates.kinds import kind_of
from ..updates.server_state import ServerState, is_out_of_service, server_state
from ..wording.follow_up_tasks import task_for
from .data_format import Turn
from .draft import Draft
from .model import Host, Model
from .sites import is_mailbox_server
from .waves import assign_wave


def split_turns(
    model: Model, turns: Sequence[Turn], directory: Mapping[str, DirectoryServer]
) -> tuple[list[Turn], list[list[Turn]]]:
    """Return the turns of other servers, and those of Edge Transport servers in rows that can run in parallel.

    Each site with several of them has a row. All servers that are the only one of their site share a row. A server that
    an earlier run has left in maintenance comes first, because it takes no mail. directory: includes servers outside of
    the run.
    """
    site_of_server = _sites_of_edge_servers(model, directory)
    all_sites_known = all(host.site for host in model.hosts.values() if host.edge)
    rows: dict[str, list[Turn]] = {}
    interrupted = interrupted_servers(model)
    for turn in sorted(
        turns, key=lambda turn: (not model.hosts[turn["host"]].has_unfinished_state, turn["host"] not in interrupted)
    ):
        host = model.hosts[turn["host"]]
        if host.edge:
            site_has_several = all_sites_known and list(site_of_server.values()).count(host.site) > 1
            rows.setdefault(str(host.site) if site_has_several else "", []).append(turn)
    other_turns = [turn for turn in turns if not model.hosts[turn["host"]].edge]
    return other_turns, [rows[site] for site in sorted(rows)]


def _sites_of_edge_servers(model: Model, directory: Mapping[str, DirectoryServer]) -> dict[str, str | None]:
    """Return every known Edge Transport server with its site, including those outside of the run."""
    sites = {host.computer: host.site for host in model.hosts.values() if host.edge}
    return sites | {name: entry["site"] for name, entry in directory.items() if entry["role"] == "edge"}


def assign_waves_beside(
    model: Model, rows: Sequence[Sequence[Turn]], others: Sequence[Turn], begin: int, *, canary: bool
) -> None:
    """Set the wave of each turn, in parallel with other servers and without taking one of their lanes.

    others: turns that have their wave. begin: the first wave after the front-ends. A canary has its wave for itself. If
    there is no other server, the first Edge Transport server is the canary. One that is interrupted waits for nobody.
    """
    canary_waves = [turn["wave"] for turn in others if turn["canary"]]
    first_wave = max([begin, *(wave + 1 for wave in canary_waves)])
    interrupted = interrupted_servers(model)
    for row_index, row in enumerate(rows):
        has_canary = canary and not others and row_index == 0
        wave = begin
        rule: Name = "front-ends"
        for position, turn in enumerate(row):
            turn["canary"] = has_canary and position == 0 and turn["install"]
            if turn["host"] not in interrupted:
                if wave < first_wave:
                    wave = first_wave
                    rule = "canary"
                while _has_no_mailbox_server(model, model.hosts[turn["host"]], others, wave):
                    wave += 1
                    rule = "mailbox-first"
            assign_wave(turn, wave, rule)
            wave += 1
            rule = "one-away"
        if has_canary:
            # The other sites wait for the result of the canary.
            first_wave += 1


def interrupted_servers(model: Model) -> set[str]:
    """Return the Edge Transport servers that an earlier run has left in maintenance mode, or before their checks."""
    return {name for name, host in model.hosts.items() if host.edge and (host.has_unfinished_state or host.unchecked)}


def _has_no_mailbox_server(model: Model, edge: Host, others: Sequence[Turn], wave: int) -> bool:
    """Return whether each Mailbox server that could take an Edge Transport server's mail is out of service in a wave.

    A subscribed one hands its mail to those of its own site [V, Microsoft's "Edge Subscriptions"].
    """
    mailbox_servers = [host for host in model.hosts.values() if is_mailbox_server(host)]
    next_hops = [host for host in mailbox_servers if edge.site and host.site == edge.site] or mailbox_servers
    unavailable = {
        turn["host"]
        for turn in others
        if turn["wave"] == wave or (turn["wave"] > wave and model.hosts[turn["host"]].has_unfinished_state)
    }
    return bool(next_hops) and all(host.name in unavailable for host in next_hops)


def add_notices(
    draft: Draft, turns: Mapping[str, Turn], directory: Mapping[str, DirectoryServer], hosts: Mapping[str, HostFacts]
) -> None:
    """Add a notice if no other server takes incoming mail while one is updated. hosts: all that the run has read."""
    site_of_server = _sites_of_edge_servers(draft.model, directory)
    for host in draft.model.hosts.values():
        if not host.edge or host.name not in turns or not turns[host.name]["install"]:
            continue
        site = site_of_server[host.computer]
        partners = [name for name in site_of_server if name != host.computer]
        unavailable = _out_of_service_during(turns[host.name], turns, hosts).intersection(partners)
        other_servers = [name for name in partners if name not in unavailable]
        # A server whose site is unknown may be in the same site.
        if any(site_of_server[name] == site or not (site_of_server[name] and site) for name in other_servers):
            continue
        impact = "inbound mail queues at the senders, who retry for several days."
        if other_servers:
            impact = f"{' and '.join(sorted(other_servers))} must accept its mail (MX records); otherwise {impact}"
        for_site = f" for the site {host.site}" if host.site else ""
        in_service = " in service" if unavailable else ""
        draft.notices.append(
            f"{host.name} is the only known Edge Transport server{in_service}{for_site}: while it is updated, {impact}"
        )


def _out_of_service_during(turn: Turn, turns: Mapping[str, Turn], hosts: Mapping[str, HostFacts]) -> set[str]:
    """Return the computers that take no mail during a turn. An earlier turn returns a server that a run has left."""
    computers = set()
    for name, facts in hosts.items():
        state = server_state(name, facts)
        has_returned = state.is_left_by_run and name in turns and turns[name]["wave"] < turn["wave"]
        if not has_returned and (is_out_of_service(name, facts) or state is ServerState.RETIRED):
            exchange = facts.get("exchange") or no_exchange()
            computers.add(str(exchange["computer_name"] or name).upper())
    return computers


def follow_up_tasks(draft: Draft, host: Host, units_with_work: Sequence[str]) -> list[FollowUp]:
    """Return what an operator has to do after a cumulative update.

    The organisation shows the version that the server had when it was subscribed [V, Microsoft's support pages].
    """
    if not host.edge or not any(kind_of(draft.updates.by_id[key]).is_cumulative_update for key in host.missing_updates):
        return []
    return [
        task_for(
            host.name,
            "renew the Edge subscription (New-EdgeSubscription). Until then the organization shows the "
            "server's previous version.",
        )
    ]
