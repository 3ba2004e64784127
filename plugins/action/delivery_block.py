# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Action: block a DAG member that cannot deliver mail for the activation of databases, or end that block."""

from collections.abc import Mapping
from typing import Any

from ..plugin_utils.actions.base.action import HostAction, Session
from ..plugin_utils.actions.cmdlets import shell_for
from ..plugin_utils.actions.logon import account_options
from ..plugin_utils.cmdlets.shell import ExchangeShell
from ..plugin_utils.dag.state import BLOCKED, Dag
from ..plugin_utils.exchange.maintenance import activation_block, dags
from ..plugin_utils.exchange.state_files.server_record import DELIVERY_BLOCK, read_entry, write_entries
from ..plugin_utils.formats.state_files import SavedBlock
from ..plugin_utils.health import member_block
from ..plugin_utils.hosts.computer import computer_name
from ..plugin_utils.wording.follow_up_tasks import task_for
from ..plugin_utils.wording.servers import short


class ActionModule(HostAction):
    """Changes the member's activation policy. The result has the switchovers under ``moves``, for ``database_move``."""

    accounts = (account_options.SHELL,)

    def perform(self, session: Session, options: dict[str, Any]) -> dict[str, Any]:
        """Save the member's own policy before it is changed, and forget it after it is restored."""
        member = short(computer_name(session))
        saved = read_entry(session, DELIVERY_BLOCK) or {}
        with shell_for(session, options, self._address, session.host) as shell:
            all_dags = (Dag.read(name, facts) for name, facts in dags.read_dags(shell).items())
            dag = next((dag for dag in all_dags if member in dag.members), None)
            if dag is None:
                write_entries(session, {DELIVERY_BLOCK: None})
                return {"changed": session.mutated, "moves": [], "msg": f"{session.host} is in no DAG."}
            if options["state"] == "blocked":
                return _block(session, shell, dag, member, saved, options)

            if policy := saved.get("policy"):
                activation_block.restore_policy(shell, member, dag.members[member].policy, policy)
                dag = dag.change_member(member, policy=policy)

        lost = saved.get("databases", [])
        if options["state"] == "testing":
            write_entries(session, {DELIVERY_BLOCK: {"databases": lost}})
            database = member_block.database_for_test(dag, member, lost)
            moves = {database: member} if database else {}
            steps = _steps(
                session.host, dag, moves, "move_database", f"The mail test of {session.host} needs a database."
            )
        else:
            write_entries(session, {DELIVERY_BLOCK: None})
            moves = dict.fromkeys(member_block.databases_to_return(dag, member, lost), member)
            steps = _steps(session.host, dag, moves, "move_database_home", f"{session.host} is no longer blocked.")
        return {
            "changed": bool(policy),
            "moves": steps,
            "msg": f"{session.host} is not blocked for its failed mail test.",
        }


def _block(
    session: Session, shell: ExchangeShell, dag: Dag, member: str, saved: SavedBlock, options: Mapping[str, Any]
) -> dict[str, Any]:
    host = session.host
    waiting = short(options["waiting"]) if options["waiting"] else None
    moves = member_block.moves_away(dag, member, [short(name) for name in options["avoid"]], waiting)
    # A member that has lost its databases in an earlier run stays blocked without any.
    if moves is None or not (moves or saved):
        text = "It cannot deliver mail to its databases. It keeps them, because no other member can serve them all."
        return {"changed": False, "moves": [], "msg": f"{host} is not blocked.", "due": [task_for(host, text)]}

    policy = saved.get("policy") or dag.members[member].policy
    write_entries(
        session, {DELIVERY_BLOCK: {"policy": policy, "databases": sorted({*saved.get("databases", ()), *moves})}}
    )
    activation_block.set_policy(shell, member, BLOCKED)
    text = (
        "It cannot deliver mail to its databases, so it is blocked for activation, and none can fail over to it. Repair"
        " the delivery. The next run tests it with one database, and unblocks it."
    )
    steps = _steps(host, dag, moves, "move_database", f"{host} cannot deliver mail to its databases.")
    return {"changed": True, "moves": steps, "msg": f"{host} is blocked for activation.", "due": [task_for(host, text)]}


def _steps(host: str, dag: Dag, moves: Mapping[str, str], step: str, reason: str) -> list[dict[str, str]]:
    """Return steps for the change record, which no plan has. ``moves``: database -> member."""
    common = {"host": host, "cluster": dag.name, "step": step, "phase": "put_back", "reason": reason}
    return [{**common, "object": database, "node": member} for database, member in moves.items()]
