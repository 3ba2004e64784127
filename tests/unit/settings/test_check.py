# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Mistakes in settings: those of all hosts at once, each only once, with the nearest name and the place."""

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.settings.check import (
    GivenVariable,
    check,
    is_collection_variable,
)
from ansible_collections.mailops.exchange.plugins.plugin_utils.settings.suggestions import nearest
from ansible_collections.mailops.exchange.plugins.plugin_utils.settings.values import Mistake


def one(name: str, value: object = "x", place: str = "") -> dict[str, str]:
    (found,) = check({"mbx1": [GivenVariable(name, value, place)]})
    return found


def test_a_name_that_there_is_not_comes_with_the_nearest_and_what_that_takes() -> None:
    found = one("mailops_exchange_canery", True, "inventory.yml, line 4")
    assert found["what"] == "mailops_exchange_canery is not known (inventory.yml, line 4)"
    assert found["remedy"].startswith("Did you mean mailops_exchange_canary (true or false)? ")
    assert "mailops_exchange_stop_after" in one("mailops_exchange_stopafter")["remedy"]
    assert "mailops_exchange_group_timeout" in one("mailops_exchange_Group-Time_out")["remedy"]
    assert "mailops_exchange_front_end" in one("Mailops-Exchange-FrontEnd")["remedy"]


@pytest.mark.parametrize("name", ["mailop_exchange_canary", "mailops_exchang_canary", "MailopsExchange_canary"])
def test_a_slip_in_the_prefix_is_no_variable_of_the_site(name: str) -> None:
    assert one(name)["remedy"].startswith("Did you mean mailops_exchange_canary (true or false)? ")


def test_a_variable_of_the_site_itself_hears_that_the_prefix_is_reserved() -> None:
    assert one("mailops_exchange_phone_of_the_desk")["remedy"].startswith("Rename your own variable")


def test_only_our_variables_are_looked_at() -> None:
    ours = ("mailops_exchange_x", "MAILOPS_EXCHANGE_UPDATE", "approved_plan", "exchange_roll_home")
    assert all(map(is_collection_variable, ours))
    assert not any(
        map(
            is_collection_variable,
            (
                "mailops_desk",
                "mailops_desk_hosts",
                "mail_hosts",
                "ansible_host",
                "exchange_roll_plan",
                "exchange_roll_rotation",
            ),
        )
    )


def test_a_mistake_of_several_hosts_is_reported_once() -> None:
    wrong, right = (
        [GivenVariable("mailops_exchange_home", "west", "a.yml")],
        [GivenVariable("mailops_exchange_home", "stay")],
    )
    assert [found["what"] for found in check({"n1": wrong, "n2": wrong})] == ["mailops_exchange_home is 'west' (a.yml)"]
    (some,) = check({"n1": wrong, "n2": wrong, "n3": right})
    assert some["host"] == ""
    assert some["what"] == "mailops_exchange_home is 'west' (a.yml, for n1, n2)"
    assert check({"n1": wrong, "n2": right})[0]["host"] == "n1"
    assert check({f"n{number}": right if number == 9 else wrong for number in range(10)})[0]["what"].endswith(
        "for n0, n1, n2, n3 and 5 more)"
    )


def test_a_setting_is_called_as_it_was_given() -> None:
    assert one("exchange_roll_home")["what"] == "exchange_roll_home is 'x'"
    assert one("approved_plan", ["x"])["what"] == 'approved_plan is ["x"]'


def test_a_template_that_is_none_names_the_variable_and_how_to_write_it() -> None:
    (found,) = check({"n1": [GivenVariable("mailops_exchange_setup_password", None, "", "holds {{")]})
    assert found["what"] == "mailops_exchange_setup_password holds {{"
    assert "{% raw %}" in found["remedy"]


def test_only_valid_values_are_checked_in_combination() -> None:
    asked = []

    def meaning(values: object) -> list[tuple[str, Mistake]]:
        asked.append(values)
        return [("mailops_exchange_lanes", Mistake("no lanes", "Give some."))]

    variables = [
        GivenVariable("mailops_exchange_lanes", "3", "a.yml"),
        GivenVariable("mailops_exchange_home", "west"),
        GivenVariable("mailops_exchange_canary", ""),
    ]
    found = check({"n1": variables}, meaning)
    assert asked == [{"mailops_exchange_lanes": 3}]
    assert [each["what"] for each in found] == ["mailops_exchange_home is 'west'", "no lanes (a.yml)"]


def test_no_name_is_suggested_without_a_close_match() -> None:
    assert nearest("window", ["lanes", "home"]) is None
    assert nearest("x", []) is None


def test_each_mistake_in_a_list_is_reported_with_its_line() -> None:
    """This includes items that are valid by themselves, while another one is not."""
    rows = [{"gate": "rollback", "who": "A", "when": "today"}, {"gate": "no_gate", "reason": "x"}, 3]
    name = "mailops_exchange_overrides"
    lines = tuple(f"a.yml, line {number}" for number in (4, 7, 9))
    asked = []

    def meaning(values: dict[str, object]) -> list[tuple[str, Mistake]]:
        asked.append(values[name])
        return [(name, Mistake(f"{name}[1]: there is no preflight check no_gate", "Name one."))]

    found = check({"n1": [GivenVariable(name, rows, "a.yml, line 3", items=lines)]}, meaning)
    assert asked == [[None, {"gate": "no_gate", "reason": "x"}, None]]
    places = [(each["what"].split()[0], each["what"].split("line ")[1][0]) for each in found]
    assert places == [(f"{name}[0].who", "4"), (f"{name}[0].when", "4"), (f"{name}[2]", "9"), (f"{name}[1]:", "7")]
