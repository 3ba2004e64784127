# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The turns of computers that have only the management tools, and what a plan says about them.

They need every update that servers get [V, Microsoft's posts on security updates], in any order, and no mail depends on
them. So all of them are updated in parallel with the last servers. They do not make the run longer, and if an update
fails there, no server has to wait for it.
"""

from collections.abc import Mapping, Sequence

from ..formats.results import FollowUp
from ..updates.kinds import kind_of
from ..wording.follow_up_tasks import task_for
from .data_format import Turn
from .draft import Draft
from .model import Host, Model
from .waves import assign_wave


def split_turns(model: Model, turns: Sequence[Turn]) -> tuple[list[Turn], list[list[Turn]]]:
    """Return the turns of servers, and a row with those of the other computers, which are marked with ``tools``."""
    server_turns = [turn for turn in turns if not model.hosts[turn["host"]].tools_only]
    tools_turns: list[Turn] = [{**turn, "tools": True} for turn in turns if model.hosts[turn["host"]].tools_only]
    return server_turns, [tools_turns]


def assign_side_waves(rows: Sequence[Sequence[Turn]], servers: Sequence[Turn], begin: int, *, canary: bool) -> None:
    """Put the turns into the wave of the last servers, without taking one of their lanes.

    servers: turns that have their wave. begin: the first wave after the front-ends. A canary has its wave for itself.
    If there is no server, the first of these computers is the canary.
    """
    turns = [turn for row in rows for turn in row]
    last_wave = max([begin, *(turn["wave"] for turn in servers)])
    if any(turn["canary"] and turn["wave"] == last_wave for turn in servers):
        last_wave += 1
    canary_turn = None
    if canary and not servers:
        canary_turn = next((turn for turn in turns if turn["install"]), None)
    for turn in turns:
        turn["canary"] = turn is canary_turn
        if canary_turn is None or turn is canary_turn:
            assign_wave(turn, last_wave, "mailbox-first")
        else:
            assign_wave(turn, last_wave + 1, "canary")


def add_notices(draft: Draft, turns: Mapping[str, Turn]) -> None:
    """Add a notice that names the computers that are updated although they are no servers."""
    names = [name for name, turn in sorted(turns.items()) if turn.get("tools") and turn["install"]]
    if names:
        has, they_get = ("has", "it gets") if len(names) == 1 else ("have", "they get")
        draft.notices.append(
            f"{', '.join(names)} {has} only the Exchange management tools: {they_get} the update, too, without any "
            "user impact."
        )


def follow_up_tasks(draft: Draft, host: Host) -> list[FollowUp]:
    """Return what an operator has to do after a cumulative update if no Exchange server is left.

    The preparation of Active Directory restores some objects that Microsoft's script has removed [V, Microsoft's page
    on managing recipients with the management tools].
    """
    no_server_left = all(computer.tools_only for computer in draft.model.hosts.values())
    prepares_directory = any(kind_of(draft.updates.by_id[key]).prepares_directory for key in host.missing_updates)
    if not (host.tools_only and no_server_left and prepares_directory):
        return []
    return [
        task_for(
            host.name,
            "repeat CleanupActiveDirectoryEMT.ps1 if you ran it after removing the last Exchange "
            "server. Preparing Active Directory has recreated some of its objects.",
        )
    ]
