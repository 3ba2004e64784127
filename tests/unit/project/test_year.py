# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The parts of ``make year`` that decide: what a year draws, what its operator reads, and which mails break a rule."""

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.dag import manual_commands
from ansible_collections.mailops.exchange.plugins.plugin_utils.gates.backup import _BACK_UP_SYSTEM_STATE_MODERN
from ansible_collections.mailops.exchange.tests.year import on_call, rules
from ansible_collections.mailops.exchange.tests.year.control_node import Mail
from ansible_collections.mailops.exchange.tests.year.months import WORDS, draw
from ansible_collections.mailops.exchange.tests.year.servers import SECURITY_UPDATES, Truth

LACKS = Truth({"ex1": ["KB4000001"]}, {}, [], set())
"""An update that is no security update of Exchange, for which a warning is enough."""
INSECURE = Truth({"ex1": [next(iter(SECURITY_UPDATES))]}, {}, [], set())
OUT = Truth({}, {"ex2": ["its node is paused"]}, ["ex2"], set())
DOWN = Truth({}, {"ex2": ["it is down"]}, [], {"ex2"})
PENDING = Truth({}, {}, ["post"], set())
PATCHED = 'exchange_patch_verdict{host="ex1",verdict="patched"} 1'
RERUN = "Fix the problems, then rerun as root on control:\nsystemctl start --no-block exchange@ready\n"


def mail_with(playbook, result, body, subject=None):
    """Return a mail whose subject breaks no rule, unless one is given."""
    usual = "ex2 is OUT OF SERVICE" if result == "success" else "ex2 is OUT OF SERVICE; action needed"
    return Mail(playbook, result, subject or usual, body)


@pytest.mark.parametrize("night", range(20810, 20830))
def test_a_year_has_many_kinds_of_mishaps_and_ends_calmly(night):
    months = draw(night)
    kinds = {each.kind for month in months for each in month.mishaps}
    assert months == draw(night) != draw(night + 1)
    assert len(months) == 12
    assert months[-1].calm
    assert not months[-1].away
    assert len(kinds) >= len(WORDS) / 2
    assert {len(month.mishaps) for month in months} == {0, 1, 2}


@pytest.mark.parametrize(
    ("mail", "metrics", "truth", "broken"),
    [
        (mail_with("verify", "success", "All 3 servers are patched"), "", LACKS, "succeeds without a warning"),
        (mail_with("verify", "success", "WARNING: see the reasons"), PATCHED, LACKS, "the metrics call ex1 patched"),
        (mail_with("verify", "success", "WARNING: see the reasons"), "", LACKS, ""),
        (mail_with("verify", "exit-code", ""), "", LACKS, ""),
        (mail_with("verify", "success", "WARNING: see the reasons"), "", INSECURE, "security update is missing on ex1"),
        (mail_with("apply", "success", "WARNING: see the reasons"), "", INSECURE, "security update is missing on ex1"),
        (mail_with("ready", "success", ""), "", INSECURE, ""),
        (mail_with("verify", "exit-code", ""), "", INSECURE, ""),
        (mail_with("plan", "success", "OUT OF SERVICE: ex1 since 23:01, ex2 since 23:02."), "", OUT, ""),
        (mail_with("plan", "success", "OUT OF SERVICE: ex1. Wave 1: ex2"), "", OUT, "ex2 is out of service"),
        (mail_with("plan", "success", "\n" * rules.TOP + "OUT OF SERVICE: ex2."), "", OUT, "ex2 is out of service"),
        (mail_with("apply", "exit-code", "OUT OF SERVICE: ex2."), "", OUT, "has not returned ex2"),
        (mail_with("apply", "exit-code", "UNREACHABLE: ex2."), "", DOWN, ""),
        (mail_with("apply", "signal", "OUT OF SERVICE: ex2."), "", OUT, ""),
        (mail_with("apply", "signal", "Check the settings ..."), "", OUT, "ex2 is out of service"),
        (mail_with("apply", "signal", "Check the settings ..."), "", DOWN, ""),
        (mail_with("apply", "signal", "The preflight checks passed"), "", DOWN, "ex2 is out of service"),
        (mail_with("verify", "success", "WARNING", "3 of 3 servers patched"), "", LACKS, "calls all servers patched"),
        (mail_with("verify", "exit-code", "", "2 of 3 servers patched"), "", LACKS, "the run has failed"),
        (mail_with("verify", "success", "WARNING", "Action needed"), "", LACKS, "asks for action"),
        (mail_with("plan", "success", "OUT OF SERVICE: ex2.", "ex1 is UNREACHABLE"), "", OUT, "the subject does not"),
        (mail_with("apply", "exit-code", "7/18 Restart post, if needed"), "", PENDING, "with a restart pending"),
        (mail_with("apply", "exit-code", "- post needs a restart"), "", PENDING, ""),
    ],
)
def test_a_misleading_mail_breaks_a_rule(mail, metrics, truth, broken):
    assert [broken in each for each in rules.broken_by(mail, metrics, truth)] == [True] * bool(broken)


@pytest.mark.parametrize(
    ("truth", "differences"), [(LACKS, []), (DOWN, []), (PENDING, []), (Truth({}, {}, [], set()), ["DB01 is on ex2"])]
)
def test_whatever_is_left_after_a_calm_month_breaks_a_rule(truth, differences):
    assert len([*rules.left_after_a_calm_month(truth, differences)]) == 1


@pytest.mark.parametrize(
    ("result", "downloaded", "broken"), [("success", False, 1), ("success", True, 0), ("exit-code", False, 0)]
)
def test_ready_must_miss_the_security_update(result, downloaded, broken):
    assert len([*rules.broken_by_ready(mail_with("ready", result, ""), "KB5999901", downloaded=downloaded)]) == broken


def test_the_operator_lives_with_the_warning_about_the_system_state():
    mail = Mail("apply", "exit-code", "Action needed", RERUN, f"    do: {_BACK_UP_SYSTEM_STATE_MODERN}")
    assert on_call.read(mail) == on_call.Advice([], "ready")


def test_the_operator_takes_the_commands_from_the_mail():
    confirm = "cd /opt/exchange && /opt/exchange/venv/bin/ansible-playbook mailops.exchange.confirm -e update=KB5999903"
    body = f"What to do: Read them (https://support.microsoft.com/help/5999903).\n\n{confirm}\n\n{RERUN}"
    assert on_call.read(mail_with("ready", "exit-code", body)) == on_call.Advice([("confirm", confirm)], "ready")


@pytest.mark.parametrize(
    ("body", "output"),
    [
        ("FAILED: it has not worked", RERUN),
        (f"What to do: Make it work.\n{RERUN}", ""),
        (RERUN, "    do: Make it work."),
    ],
)
def test_a_failure_without_a_remedy_that_the_operator_can_follow_is_a_fault(body, output):
    with pytest.raises(on_call.CannotFollow):
        on_call.read(Mail("ready", "exit-code", "Action needed", body, output))


def test_the_operator_types_all_commands_that_end_a_manual_maintenance() -> None:
    commands = manual_commands.end_maintenance_commands("EX1", member=True)
    remedy = manual_commands.manual_maintenance_remedy(commands, member=True)
    body = f"What to do: {remedy}\nsystemctl start --no-block exchange@ready"
    assert on_call.read(Mail("ready", "exit-code", "Action needed", body)).steps == [
        ("type", "; ".join(commands), "EX1")
    ]


def test_the_operator_reads_the_remedies_that_apply_leaves_to_its_last_lines() -> None:
    body = "What to do: Think hard.\nsystemctl start --no-block exchange@apply"
    with pytest.raises(on_call.CannotFollow, match="Think hard"):
        on_call.read(Mail("apply", "exit-code", "Action needed", body, "The last lines say\nwhat has failed."))
