# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The programs ``wlbs`` and ``nlb``, which control Network Load Balancing.

Commands and states [V]: KB 242242, the Server 2003 command reference. No document has captured output: the layout of
`query` is [R]. The messages of the other commands are [U], and so are all exit codes: 0 if the command could be sent, 1
if the host has no Network Load Balancing or the command is unknown.
"""

from collections.abc import Sequence
from datetime import UTC, datetime

from ..shell.call import Call, program
from ..windows.balancing import Balancing, Member

READING = ("query", "display", "params", "help", "queryport", "ip2mac", "")
CONTROL = {
    "start": Balancing.start,
    "stop": Balancing.stop,
    "drainstop": Balancing.drain,
    "suspend": Balancing.suspend,
    "resume": Balancing.resume,
}


def _changing(argv: Sequence[str]) -> bool:
    return bool(argv) and argv[0].lower() not in READING


@program("wlbs", changing=_changing)
def wlbs(call: Call) -> int:
    """Run ``wlbs query|display|start|stop|drainstop|suspend|resume [CLUSTER[:HOST]|all local]``."""
    verb = call.argv[0].lower() if call.argv else ""
    call.line(call.text("nlb.banner"))
    member = call.world.balancing.nlb(call.host)
    if verb not in (*CONTROL, "query", "display", "params"):
        call.line(call.text("nlb.usage"))
        return 0 if verb in ("", "help") else 1
    if member is None:
        call.line(call.text("nlb.absent"))
        return 1

    target = " ".join(call.argv[1:]).lower()
    cluster, _unused, number = target.partition(":")
    if target not in ("", "all", "all local") and (
        cluster != member.balanced.address or number not in ("", str(member.priority))
    ):
        # Remote control is off by default [V], so no other host answers
        call.line(call.text("nlb.no_answer"))
        return 1

    call.line(call.text("nlb.cluster", address=member.balanced.address))
    if verb == "query":
        _query(call, member)
    elif verb in ("display", "params"):
        _display(call, member)
    else:
        _control(call, member, verb)
    return 0


@program("nlb", changing=_changing, systems=("server2003",))
def nlb(call: Call) -> int:
    """Run ``nlb``, the name of ``wlbs`` since Server 2003, which has both [V]."""
    return wlbs(call)


def _query(call: Call, member: Member) -> None:
    state = member.state
    host = member.priority
    if state in ("converged", "converging") and call.host.os == "server2003":
        moment = datetime.fromtimestamp(call.world.clock.time, tz=UTC).strftime("%m/%d/%Y %I:%M:%S %p")
        call.line(call.text("nlb.retrieving", address=member.balanced.address))
        call.line(call.text("nlb.history", host=host, time=moment))
    if state == "converged" and member.is_default:
        call.line(call.text("nlb.state.default", host=host))
    else:
        call.line(call.text(f"nlb.state.{state}", host=host))
    if state in ("converged", "converging", "draining"):
        taking_part = [other.priority for other in member.balanced.members if other.in_rotation or other is member]
        call.line(", ".join(str(number) for number in sorted(taking_part)))


def _control(call: Call, member: Member, verb: str) -> None:
    before = member.state
    done = CONTROL[verb](call.world.balancing, member)
    if done:
        call.line(call.text(f"nlb.done.{verb}"))
    else:
        call.line(call.text("nlb.refused" if before == "suspended" and verb != "suspend" else f"nlb.already.{verb}"))


def _display(call: Call, member: Member) -> None:
    for name, (unused_kind, data) in sorted(call.host.registry.values(member.key).items()):
        call.line(f"{name:<28}= {data!s}")
