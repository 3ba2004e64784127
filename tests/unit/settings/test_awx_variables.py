# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The variables of the role awx_setup are taken as a list or a text where both make sense, or refused by name."""

from datetime import date, timedelta
from pathlib import Path
from typing import Any

import pytest
import yaml

from ansible_collections.mailops.exchange.plugins.plugin_utils.settings.awx_variables import convert, find_mistakes
from ansible_collections.mailops.exchange.plugins.plugin_utils.settings.spec import options_of

OPTIONS = options_of("awx_setup")
DEFAULTS = yaml.safe_load((Path(__file__).parents[3] / "roles/awx_setup/defaults/main.yml").read_text(encoding="utf-8"))


@pytest.mark.parametrize(
    ("name", "value", "converted"),
    [
        ("update", ["exchange-newest-su", "windows-updates"], "exchange-newest-su, windows-updates"),
        ("update", "pending-restart", "pending-restart"),
        ("update", None, ""),
        ("credentials", "Windows", ["Windows"]),
        ("credentials", ["Windows, DMZ", 2026], ["Windows, DMZ", "2026"]),
        ("credentials", "", []),
        ("instance_groups", "north, south", ["north", "south"]),
        ("notifications", {"error": "Mail", "success": []}, {"error": ["Mail"], "success": []}),
        ("teams", {"approvers": "Mail, Berlin", "operators": None}, {"approvers": ["Mail, Berlin"], "operators": []}),
    ],
)
def test_both_forms_are_taken(name: str, value: Any, converted: Any) -> None:
    assert find_mistakes({f"awx_setup_{name}": value}) == []
    assert convert(value, f"awx_setup_{name}") == converted


@pytest.mark.parametrize("name", OPTIONS)
def test_every_variable_takes_its_default_and_refuses_other_forms(name: str) -> None:
    rules = OPTIONS[name]
    assert find_mistakes({name: DEFAULTS[name]}) == []
    wrong: list[Any] = [[["hidden"]], [{"name": "hidden"}], {"other": "hidden"}]
    wrong += [True] * (rules.type != "bool") + [["hidden"]] * (rules.type not in ("list", "raw"))
    wrong += ["hidden"] * (rules.type in ("dict", "int", "bool")) + [None, ""] * bool(rules.default)
    wrong += [{key: {"name": "hidden"}} for key in rules.options]
    for value in wrong:
        (mistake,) = find_mistakes({name: value})
        assert mistake.startswith(name)
        assert "; expected " in mistake
        assert "hidden" not in mistake


@pytest.mark.parametrize(("day", "after"), [("Wednesday", 1), ("sat", 4), ("Monday", 6), ("Tuesday", 7)])
@pytest.mark.parametrize("delay", [False, True])
def test_the_schedule_follows_every_patch_tuesday(day: str, after: int, delay: bool) -> None:
    after += 7 * delay
    start, _, rule = convert(f"{day} 09:30 Europe/Berlin", "awx_setup_schedule", delay).partition(" RRULE:")
    parts = dict(each.split("=") for each in rule.split(";"))
    assert start == "DTSTART;TZID=Europe/Berlin:20260101T093000"
    assert parts["FREQ"] == "MONTHLY"
    assert parts["INTERVAL"] == "1"
    days = [date(2026, 1, 1) + timedelta(number) for number in range(3 * 365)]
    dates = parts["BYMONTHDAY"].split(",")
    launches = [each for each in days if f"{each:%a}"[:2].upper() == parts["BYDAY"] and str(each.day) in dates]
    assert launches == [each + timedelta(after) for each in days if each.weekday() == 1 and 8 <= each.day <= 14]
    assert convert(f"{day} 09:30 UTC", "awx_setup_schedule", delay) == f"DTSTART:20260101T093000Z RRULE:{rule}"


def test_a_rule_of_awx_stays_as_it_is() -> None:
    rule = "DTSTART:20260101T090000Z RRULE:FREQ=WEEKLY;INTERVAL=1"
    assert find_mistakes({"awx_setup_schedule": rule}) == []
    assert convert(rule, "awx_setup_schedule") == rule
    (mistake,) = find_mistakes({"awx_setup_schedule": rule, "awx_setup_delay": "yes"})
    assert mistake.startswith("awx_setup_delay cannot move")


@pytest.mark.parametrize(
    ("name", "value", "said"),
    [
        ("schedule", "09:00 Europe/Berlin", "no day of the week"),
        ("schedule", "2026-12-09 09:00 Europe/Berlin", "no day of the week"),
        ("schedule", "Wednesday 09:00", "no name of a time zone"),
        ("schedule", "Wednesday 09:00+01:00", "no name of a time zone"),
        ("schedule", "Wednesday 09:00 Europe/Berln", "but Europe/Berlin"),
        ("schedule", "monthly", "such as Wednesday 09:00"),
        ("notifying_templates", ["Exchange verify"], "expected preflight, plan"),
    ],
)
def test_a_value_that_awx_cannot_use_is_explained(name: str, value: Any, said: str) -> None:
    (mistake,) = find_mistakes({f"awx_setup_{name}": value})
    assert said in mistake
