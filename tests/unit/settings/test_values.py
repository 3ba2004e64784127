# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Values of settings: they are read by type, and a mistake is quoted as it was typed."""

from typing import Any

import pytest
from hypothesis import given
from hypothesis import strategies as st

from ansible_collections.mailops.exchange.plugins.plugin_utils.settings.spec import PREFIX, settings
from ansible_collections.mailops.exchange.plugins.plugin_utils.settings.values import Mistake, read

BLANK = [None, "", "  ", "\n", [], {}, [""], ["", None]]
SIGNED = {"gate": "release_notes", "who": "A. Rossi", "when": "2026-11-22", "what": "Read them."}
DIRECTORY = {"uri": "ldaps://dc1", "user": "reader", "password": "S3cret"}


def means(name: str, value: Any) -> Any:
    found, mistakes = read(settings()[PREFIX + name], value)
    assert mistakes == []
    return found


def mistakes(name: str, value: Any) -> list[Mistake]:
    return read(settings()[PREFIX + name], value)[1]


@pytest.mark.parametrize("name", sorted(settings()))
def test_blank_is_not_given_for_every_setting(name: str) -> None:
    setting = settings()[name]
    default = {"list": [], "dict": {}}.get(setting.type) if setting.default is None else setting.default
    for value in BLANK if setting.type == "list" else BLANK[:6]:
        assert read(setting, value) == (default, []), value


@pytest.mark.parametrize(
    ("name", "value", "expected"),
    [
        ("keep_services", "HealthService;CcmExec", ["HealthService", "CcmExec"]),
        ("keep_services", ["HealthService; CcmExec;"], ["HealthService", "CcmExec"]),
        ("interfering_services", "Acme*; Zabbix Agent, SNMP", ["Acme*", "Zabbix Agent", "SNMP"]),
        ("interfering_services", "Acme*;SNMP\nZabbix Agent", ["Acme*", "SNMP", "Zabbix Agent"]),
        ("catalogue", "old;new.yml", ["old;new.yml"]),
        ("group_timeout", "15", 15),
        ("group_timeout", 15.0, 15),
        ("backup_age", " 24.5 ", 24.5),
        ("canary", "yes", True),
        ("canary", "False", False),
        ("canary", 1, True),
        ("home", "As found", "as_found"),
        ("set_failure", "SERVE-WITH-UPDATED", "serve_with_updated"),
        ("directory", {**DIRECTORY, "tls_minimum": 1.2}, {**DIRECTORY, "tls_minimum": "1.2"}),
        ("directory", '{"uri": "ldaps://dc1", "user": "reader", "password": "S3cret"}', DIRECTORY),
        ("directory", "uri: ldaps://dc1\nuser: reader\npassword: S3cret\nca_file:\n", DIRECTORY),
        ("directory", {"uri": "", "user": " ", "password": None}, {}),
        ("interfering_services", "Acme*, SNMP", ["Acme*", "SNMP"]),
        ("interfering_services", "Acme*\n\nSNMP\n", ["Acme*", "SNMP"]),
        ("interfering_services", "- Acme*\n- SNMP", ["Acme*", "SNMP"]),
        ("interfering_services", '["Acme*", "SNMP"]', ["Acme*", "SNMP"]),
        ("catalogue", "a, b.yml\nc.yml", ["a, b.yml", "c.yml"]),
        ("update", "EXCHANGE2003_SP2, exchange2003 kb931832", ["exchange2003-sp2", "exchange2003-kb931832"]),
        ("update", 831464, ["831464"]),
        ("statements", SIGNED, [SIGNED]),
        ("setup_password", " two blanks ", " two blanks "),
        ("setup_user", " CONTOSO\\exsetup\n", "CONTOSO\\exsetup"),
        ("setup_user", "CONTOSO/exsetup", "CONTOSO\\exsetup"),
        ("share_user", "contoso.example\\\\updshare", "contoso.example\\updshare"),
        ("share_user", "updshare@contoso.example", "updshare@contoso.example"),
        ("load_balanced", False, None),
        ("approved_plan", "Plan 3F9C\n01AB", "3f9c01ab"),
        ("members_at_once", 3, "3"),
        ("members_at_once", " Most", "most"),
        ("hooks", {"before_run": "a, b.yml", "after_run": ""}, {"before_run": "a, b.yml"}),
        ("stop_after", "2026-11-22 24:00", "2026-11-23 00:00"),
    ],
)
def test_strings_are_converted_to_the_expected_type(name: str, value: Any, expected: Any) -> None:
    assert means(name, value) == expected


@pytest.mark.parametrize(
    ("name", "value", "what", "remedy"),
    [
        ("rotation", "sometimes", "_rotation is 'sometimes'", "It must be auto, nlb, none, or hook."),
        ("set_failure", "go_on", "_set_failure is 'go_on'", "It must be hold or serve_with_updated."),
        ("home", "west", "_home is 'west'", "It must be preferred, as_found, or stay."),
        ("connector", False, "_connector is false (YAML's reading of an unquoted no or off)", "upgrade or leave"),
        ("members_at_once", 0, "_members_at_once is 0", "a whole number from 1, or most"),
        ("group_timeout", "soon", "_group_timeout is 'soon'", "a whole number"),
        ("group_timeout", -1, "_group_timeout is -1", "a whole number"),
        ("group_timeout", True, "_group_timeout is true", "a whole number"),
        ("backup_age", "nan", "_backup_age is 'nan'", "a number"),
        ("canary", "perhaps", "_canary is 'perhaps'", "true or false"),
        ("stop_after", "2026-04-31 04:00", "_stop_after is '2026-04-31 04:00'", "2026-11-22 04:00"),
        ("hooks", {"before_lunch": "x"}, "_hooks.before_lunch is not known", "before_run, after_run"),
        ("hooks", "x.yml", "_hooks is 'x.yml'", "a mapping with before_run"),
        ("directory", {"user": "CONTOSO\\exadmin"}, "_directory.uri is missing", "uri, user, password"),
        ("statements", [SIGNED, {**SIGNED, "updat": 1}], "_statements[1].updat is not known", "Did you mean update?"),
        ("statements", [{**SIGNED, "when": "2026-04-31"}], "_statements[0].when is '2026-04-31'", "2026-11-22"),
        ("front_ends_done", {"a": 1}, '_front_ends_done is {"a": 1}', "a list"),
        ("setup_user", ["a"], '_setup_user is ["a"]', "a text"),
    ],
)
def test_a_mistake_names_the_variable_and_what_was_typed(name: str, value: Any, what: str, remedy: str) -> None:
    found = mistakes(name, value)[0]
    assert found.what == f"mailops_exchange{what}" or found.what.startswith(f"mailops_exchange{what} (")
    assert remedy in found.remedy


def test_all_mistakes_of_a_value_are_reported() -> None:
    assert len(mistakes("statements", [{**SIGNED, "when": "2026-02-30"}, {**SIGNED, "what": ""}, "x"])) == 3


@pytest.mark.parametrize("text", ["[2026-13-45]", "[!!int x]", "[!!bool x]", "[!!timestamp x]", '["\\U99999999"]'])
def test_a_text_whose_parts_yaml_cannot_convert_is_a_mistake(text: str) -> None:
    (mistake,) = mistakes("keep_services", text)
    assert "not valid YAML" in mistake.why


def test_a_path_in_double_quotes_is_explained() -> None:
    assert "single quotes" in mistakes("connector_maps", '{"local": "D:\\maps\\local.map"}')[0].why


@pytest.mark.parametrize("value", ["S3cret", ["S3cret"], {"user": "S3cret", "pass": "S3cret"}, "uri: {S3cret"])
def test_no_secret_is_shown(value: Any) -> None:
    for name in ("directory", "setup_password"):
        assert "S3cret" not in str(mistakes(name, value))


anything = st.recursive(
    st.none() | st.booleans() | st.integers() | st.floats() | st.text(max_size=12) | st.dates() | st.datetimes(),
    lambda inner: st.lists(inner, max_size=3) | st.dictionaries(st.text(max_size=6), inner, max_size=3),
    max_leaves=6,
)


@given(st.sampled_from(sorted(settings())), anything)
def test_any_value_is_parsed_idempotently_or_refused(name: str, value: Any) -> None:
    setting = settings()[name]
    found, wrong = read(setting, value)
    if not wrong:
        assert read(setting, found) == (found, [])
    assert all(name in each.what and each.remedy for each in wrong)


@pytest.mark.parametrize(
    ("name", "written", "means"),
    [
        ("connector_source", "//files/updates/adc/", "\\\\files\\updates\\adc\\"),
        ("addon_source", " D:/sp4 ", "D:\\sp4"),
        ("share", "file://files/updates", "\\\\files\\updates"),
        ("setup_user", "CONTOSO\\exsetup", "CONTOSO\\exsetup"),
    ],
)
def test_a_path_of_the_server_in_another_spelling(name: str, written: str, means: str) -> None:
    assert read(settings()[f"mailops_exchange_{name}"], written) == (means, [])


@pytest.mark.parametrize(
    ("name", "written", "shown"),
    [
        ("connector_source", "C:\new", r"'C:\new'"),
        ("setup_user", "CONTOSO\x1bxsetup", r"'CONTOSO\x1bxsetup'"),
        ("addon_source", "/srv/sp4", "'/srv/sp4'"),
        ("share", "\\files\\updates", r"'\files\updates'"),
    ],
)
def test_an_invalid_path_is_shown_with_a_hint_to_use_single_quotes(name: str, written: str, shown: str) -> None:
    found, (mistake,) = read(settings()[f"mailops_exchange_{name}"], written)
    assert found is None
    assert shown in mistake.what
    assert "in single quotes" in mistake.remedy


@pytest.mark.parametrize("written", ['"{folder}\x0bsetup.exe"', "C:\tools\\setup.exe /q"])
def test_a_command_line_that_double_quotes_have_spoilt(written: str) -> None:
    found, (mistake,) = read(settings()["mailops_exchange_connector_command"], written)
    assert found is None
    assert "single quotes" in mistake.remedy
    assert means("connector_command", "copy a b\n{folder}\\setup.exe") == "copy a b\n{folder}\\setup.exe"


@pytest.mark.parametrize("typed", ["[[2026-01-01: x]]", "[&a [*a]]"])
def test_a_value_that_json_cannot_show_is_one_mistake(typed: str) -> None:
    (mistake,) = mistakes("keep_services", typed)
    assert mistake.what.startswith(f"{PREFIX}keep_services")
