# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The settings of a user's play that may differ from those of the plan."""

from typing import Any

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.rolling.steps import step_definitions
from ansible_collections.mailops.exchange.plugins.plugin_utils.settings import planned
from ansible_collections.mailops.exchange.plugins.plugin_utils.settings.check import GivenVariable
from ansible_collections.mailops.exchange.plugins.plugin_utils.settings.spec import PREFIX, settings
from ansible_collections.mailops.exchange.plugins.plugin_utils.settings.table import ROWS

LDAP = {"uri": "ldap://dc1.contoso.example"}


def snapshot(values: dict[str, Any], place: str = "", written: str = "") -> planned.Snapshot:
    variables = [GivenVariable(PREFIX + name, value, place) for name, value in values.items()]
    return planned.take_snapshot(variables, {variable.name: written or variable.value for variable in variables})


#: Case -> the settings of the plan, those of the play, and the ones that are refused.
CASES: dict[str, tuple[dict[str, Any], dict[str, Any], str]] = {
    "equal values": ({"update": "a", "lanes": 1}, {"update": ["a"], "lanes": "1"}, ""),
    "the default, written out": ({"canary": False}, {"failover_test": "all", "stop_after": ""}, ""),
    "a window in the play": ({}, {"stop_after": "04:00"}, "stop_after"),
    "a window on the import": ({"stop_after": "04:00"}, {}, ""),
    "an option of the plan set back": ({"failover_test": "none"}, {"failover_test": "all"}, "failover_test"),
    "the update on the import": ({"update": "a", "catalogue": "/packages"}, {}, "catalogue"),
    "another update in the play": ({"update": "a"}, {"update": "b"}, "update"),
    "a timeout in the play": ({}, {"install_timeout": 9000, "web_failure": "continue"}, ""),
    "another timeout in the play": ({"install_timeout": 60}, {"install_timeout": 7200}, ""),
    "a timeout on the import": ({"install_timeout": 60}, {}, "install_timeout"),
    "a password on the import": ({"setup_password": "secret"}, {}, "setup_password"),
    "another password in the play": ({"setup_password": "secret"}, {"setup_password": "other"}, ""),
    "a hook of a server in the play": ({}, {"hooks": {"after_turn": "a.yml"}}, ""),
    "a hook of the run in the play": ({}, {"hooks": {"always": "a.yml"}}, "hooks.always"),
    "a hidden hook": (
        {"hooks": {"before_turn": "a.yml"}},
        {"hooks": {"after_turn": "a.yml"}},
        "hooks.before_turn",
    ),
    "a custom step in the play": ({}, {"step_tasks": {"restart_host": "a.yml"}}, ""),
    "a custom preparation in the play": ({}, {"step_tasks": {"stage_package": "a.yml"}}, "step_tasks.stage_package"),
    "the directory in the play": ({}, {"directory": LDAP}, "directory"),
    "a setting of another playbook": ({"metrics": "/a.prom"}, {}, ""),
}


@pytest.mark.parametrize("case", CASES)
def test_a_setting_counts_or_is_refused(case: str) -> None:
    of_plan, in_play, refused = CASES[case]
    assert [path for path, _sentence in planned.differences(snapshot(of_plan), snapshot(in_play))] == refused.split()


def test_a_template_with_the_time_of_day_is_no_difference() -> None:
    template = "{{ '%H:%M' | strftime }}"
    earlier, later = (snapshot({"start_after": time}, written=template) for time in ("22:00", "22:05"))
    assert list(planned.differences(earlier, later)) == []


def test_the_refusal_has_both_values_and_where_the_setting_belongs() -> None:
    found = planned.differences(snapshot({"lanes": 2}, "hosts.yml, line 3"), snapshot({"lanes": 1}, "site.yml, line 7"))
    text = planned.refusal(sentence for _path, sentence in found)
    assert "mailops_exchange_lanes is 1 (site.yml, line 7) in this play, but was 2 (hosts.yml, line 3) for the" in text
    assert "into the inventory" in text
    assert planned.refusal([]) == ""


def test_nothing_in_a_snapshot_depends_on_a_secret() -> None:
    one, other = (snapshot({"setup_password": word, "directory": {**LDAP, "password": word}}) for word in ("a", "b"))
    assert one == other
    assert one.keys() == {"setup_password", "directory"}


def test_the_table_has_only_settings_that_exist() -> None:
    keys = {"hooks": settings()[f"{PREFIX}hooks"].options, "step_tasks": step_definitions()}
    for path in ROWS:
        name, _dot, key = path.partition(".")
        assert PREFIX + name in settings(), path
        assert not key or key in keys[name], path
