# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Every state against every command. Whoever does what the last lines say gets the server back."""

import re
from itertools import product
from pathlib import Path

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.updates.server_state import ServerState
from ansible_collections.mailops.exchange.tests.support.estates.for_guards import broken_rules
from ansible_collections.mailops.exchange.tests.support.faults.administrator import server, unavailable, wait
from ansible_collections.mailops.exchange.tests.support.faults.arrangements import PLACES, STATES, server_in
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import Bench
from ansible_collections.mailops.exchange.tests.support.playbooks.operator_terminal import (
    AFTER_WINDOW,
    BEFORE_WINDOW,
    Screen,
    do_handwork,
    type_command,
)

COMMANDS = {
    "preflight": "preflight",
    "plan": "plan",
    "verify": "verify",
    "apply": "apply",
    "before window": f"apply {BEFORE_WINDOW}",
    "after window": f"apply {AFTER_WINDOW}",
    "limit": "apply --limit '!ex2'",
    "refused": f"apply -e approved_plan={'a' * 64}",
    "restarted": "maintenance --limit ex2",
    "entered": "maintenance --limit ex2 -e maintenance=entered",
    "left": "maintenance --limit ex2 -e maintenance=left",
}
#: Each state, place and command.
NAMED_ROWS = (
    "in_service-standalone-before_window",
    "being_updated-standalone-before_window",
    "interrupted-partner_down-verify",
    "partly_returned-member-refused",
    "installer_running-standalone-left",
    "setup_broken_off-standalone-refused",
    "half_installed-member-before_window",
    "half_installed-partner_down-refused",
    "not_recovered-standalone-refused",
    "activation_blocked-member-before_window",
    "held-member-verify",
    "manual_maintenance-member-plan",
    "offline_by_setup-member-plan",
    "unreachable-standalone-preflight",
    "disabled-standalone-verify",
    "stopped-standalone-verify",
    "interrupted-member-apply",
    "interrupted-standalone-after_window",
    "interrupted-member-limit",
    "held-standalone-restarted",
    "partly_returned-standalone-entered",
)
#: These need a load balancer or a setting. test_left_alone.py has them.
ELSEWHERE = {"out_of_pool", "retired"}
#: The databases of a member whose store does not run are active elsewhere.
STANDALONE_ONLY = ("not_recovered", "disabled", "stopped")
IMPOSSIBLE = (("activation_blocked", "standalone"), *product(STANDALONE_ONLY, ("member", "partner down")))
CASES = [
    pytest.param(*case, id="-".join(case).replace(" ", "_"))
    for case in product(STATES, PLACES, COMMANDS)
    # The playbook maintenance reads no services, so it names no server that somebody has stopped.
    if case[:2] not in IMPOSSIBLE and (case[0] not in ("disabled", "stopped") or "maintenance" not in COMMANDS[case[2]])
]
MOST_STEPS = 3


def lacks(lab: Bench) -> list[str]:
    """Return what is out of service on ex2."""
    if not lab.world.hosts["ex2"].up:
        return ["ex2: down"]
    # A cluster that has lost both nodes forms again only when a person has brought the partner back.
    has_quorum = all(cluster.has_quorum() for cluster in lab.world.failover.values())
    own = [each for each in unavailable(lab) if each.startswith("ex2: ")]
    return [each for each in own if has_quorum or each != "ex2: cluster node"]


def assert_true(lab: Bench, screen: Screen, *, has_read_ex2: bool) -> None:
    """Compare the last lines with the lab."""
    alarms = " ".join(re.findall(r"(?:NO MAIL|OUT OF SERVICE|UNREACHABLE): [^.]*", screen.last_lines))
    is_out = not lab.world.hosts["ex2"].up or server(lab, "ex2").offline
    if is_out and has_read_ex2:
        assert "ex2" in alarms
    if "ex2: cluster node" in unavailable(lab):
        assert "EX2 is back in service" not in screen.last_lines
    elif not lacks(lab):
        assert "ex2" not in alarms
    is_left_alone = "and the run leaves it alone" in " ".join(screen.run.said)
    assert not (screen.waited and is_out) or is_left_alone, "the run waits beside a server that it has to return"
    assert not re.search(r"shown above|mailops\.exchange\.(apply|plan|verify)|[Rr]erun", screen.last_lines)
    assert ("Problems:" in screen.last_lines) == (screen.run.status != 0)


@pytest.mark.ci
def test_the_release_check_has_every_state_place_and_command() -> None:
    assert set(STATES) == set(ServerState) - ELSEWHERE
    named = {word for row in NAMED_ROWS for word in row.split("-")}
    assert named == {word.replace(" ", "_") for word in (*STATES, *PLACES, *COMMANDS)}


@pytest.mark.explore(release=NAMED_ROWS)
@pytest.mark.parametrize(("state", "place", "command"), CASES)
def test_the_advice_brings_the_server_back(tmp_path: Path, state: str, place: str, command: str) -> None:
    with server_in(state, place, tmp_path) as lab:
        if command == "restarted":
            lab.may_break(8, because="the administrator asks for a restart without an update")
        broken_before = broken_rules(lab)
        screen = type_command(lab, COMMANDS[command])
        assert_true(lab, screen, has_read_ex2=command != "limit")
        if command in ("preflight", "plan", "verify"):
            assert screen.run.record["server_states"]["ex2"] == state

        if command == "limit" and (state in ("unreachable", *STANDALONE_ONLY) or place == "partner down"):
            # Of an excluded server, a run reads only lock and maintenance mode, and only if it reaches its own servers.
            screen = type_command(lab, "verify")
        for _step in range(MOST_STEPS):
            if lacks(lab):
                wait(lab, 600)
            if not lacks(lab):
                break
            assert screen.command, lacks(lab)
            do_handwork(lab, screen)
            screen = type_command(lab, screen.command)
            assert_true(lab, screen, has_read_ex2=command != "limit")

        assert lacks(lab) == []
        # Rule 8 knows no restart that an operator asks for.
        broken = [rule for rule in broken_rules(lab) if not (rule.startswith("8:") and command == "restarted")]
        assert broken == broken_before
