# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Every setting counts for each server, or is refused where the servers differ."""

from __future__ import annotations

from typing import Any

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.settings import scopes
from ansible_collections.mailops.exchange.plugins.plugin_utils.settings.check import Given, check
from ansible_collections.mailops.exchange.plugins.plugin_utils.settings.spec import PREFIX, Setting, settings

#: Valid values of the settings whose type does not say enough.
FORMS = {
    **dict.fromkeys(("start_after", "stop_after"), "2026-11-22 04:00"),
    **dict.fromkeys(("sites_at_once", "members_at_once"), "most"),
    **{"approved_plan": "ab" * 32, "mail_test": "test@contoso.example", "language": "de", "metrics": "/srv/ex.prom"},
    **{"step_tasks": {"restart_host": "own.yml"}, "directory": {"uri": "ldap://dc1", "password": "hidden"}},
    **dict.fromkeys(("share", "addon_source", "connector_source"), "D:\\updates"),
    "addon_commands": {"mailbox_manager": "setup.exe"},
}
HOOKS = settings()[f"{PREFIX}hooks"].options


def other_value(setting: Setting) -> Any:
    """Return a valid value that is not the default."""
    if (name := setting.name.removeprefix(PREFIX)) in FORMS:
        return FORMS[name]
    if setting.choices:
        return next(each for each in setting.choices if each != setting.default)
    keys = {key: other_value(each) for key, each in setting.options.items() if each.required}
    one = keys or {key: other_value(each) for key, each in list(setting.options.items())[-1:]} or "other"
    return {"bool": not setting.default, "int": 3, "float": 3, "list": [one]}.get(setting.type, one)


def refusals(**servers: Given | None) -> list[str]:
    """Return what is refused if the servers have these variables."""
    given = {host: [each] if each else [] for host, each in servers.items()}
    assert check(given) == []
    return [problem["what"] for problem in scopes.check(given)]


@pytest.mark.parametrize("name", sorted(set(settings()) - {f"{PREFIX}hooks"}))
def test_only_a_setting_of_the_run_is_refused_where_servers_differ(name: str) -> None:
    own = Given(name, other_value(settings()[name]), "host_vars/ex2.yml, line 1")
    assert refusals(ex1=own, ex2=own) == []
    for told in (refusals(ex1=None, ex2=own), refusals(ex2=own, ex1=None)):
        assert len(told) == (name.removeprefix(PREFIX) in scopes.RUN)
        for text in told:
            assert text.startswith(f"{name} is ") and f"for ex2 ({own.place})" in text and "for ex1" in text
            assert "hidden" not in text


@pytest.mark.parametrize("place", HOOKS)
def test_only_hooks_of_the_run_and_its_waves_must_be_equal(place: str) -> None:
    told = refusals(ex1=None, ex2=Given(f"{PREFIX}hooks", {place: "own.yml"}))
    assert bool(told) == (place == "always" or place.endswith(("_run", "_wave")))


def test_values_are_compared_by_their_meaning_under_any_name() -> None:
    assert refusals(ex1=Given(f"{PREFIX}lanes", "2"), ex2=Given("exchange_roll_lanes", 2)) == []
    assert refusals(ex1=None, ex2=Given(f"{PREFIX}canary", "no")) == []
    assert refusals(ex1=None, ex2=Given("exchange_roll_lanes", 2)) == [f"{PREFIX}lanes is 0 for ex1 and 2 for ex2"]
