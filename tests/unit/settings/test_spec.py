# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The argument specs of exchange_roll: they are the only definition of settings, with which all others must agree."""

import importlib
import re
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
import yaml

from ansible_collections.mailops.exchange.plugins.plugin_utils.actions.base.specification import default_settings
from ansible_collections.mailops.exchange.plugins.plugin_utils.settings.check import ROLE_PREFIX, setting_of
from ansible_collections.mailops.exchange.plugins.plugin_utils.settings.spec import PREFIX, settings
from ansible_collections.mailops.exchange.plugins.plugin_utils.settings.table import ROWS
from ansible_collections.mailops.exchange.tests.support.data.defaults import CHOICE_OPTIONS
from ansible_collections.mailops.exchange.tests.support.data.module_pages import fragment
from ansible_collections.mailops.exchange.tests.utils import settings_table

ROOT = Path(__file__).resolve().parents[3]
ROLES = sorted(path.name for path in ROOT.glob("roles/*/"))
READ = re.compile(r"(\w+) \| default\(none\) \| mailops\.exchange\.setting\('(\w+)'\)")
# A whole name, not the beginning of one such as mailops_exchange_rotation_*_tasks.
NAME = re.compile(rf"(?<![\w{{]){PREFIX}\w*[a-z0-9](?![\w*{{])")


def files(*folders: str) -> Iterator[tuple[Path, str]]:
    for folder in folders:
        for path in sorted((ROOT / folder).rglob("*.*")):
            if path.suffix in (".yml", ".py", ".md"):
                yield path, path.read_text(encoding="utf-8")


def connections() -> dict[str, list[dict[str, Any]]]:
    """Return the options of both connections by the collection's variables for them."""
    found: dict[str, list[dict[str, Any]]] = {}
    for name in ("rpc", "winrm"):
        module = importlib.import_module(f"ansible_collections.mailops.exchange.plugins.connection.{name}")
        for option in (fragment("connection")["options"] | yaml.safe_load(module.DOCUMENTATION)["options"]).values():
            for variable in option.get("vars", ()):
                if variable["name"].startswith(PREFIX):
                    found.setdefault(variable["name"], []).append(option)
    return found


@pytest.mark.ci
def test_every_name_that_is_written_anywhere_is_a_setting() -> None:
    unknown = {
        (path.relative_to(ROOT).as_posix(), name)
        for path, text in files("roles", "playbooks", "plugins", "lab", "docs", "extensions")
        for name in NAME.findall(text)
        if name not in settings()
    }
    assert unknown == set()


def test_roles_read_each_setting_by_its_own_name_and_have_no_default_of_their_own() -> None:
    read = [found for path, text in files("roles", "playbooks") for found in READ.findall(" ".join(text.split()))]
    assert len(read) > 50
    assert [pair for pair in read if pair[0].rpartition(".")[2].removeprefix(PREFIX) not in (pair[1], "first")] == []
    for path, text in files("roles", "playbooks"):
        others = re.findall(rf"{PREFIX}\w+ \| default\((?!none\))[^)]*\)", text)
        assert [other for other in others if not re.search("_(rotation_state|rehearsal) ", other)] == [], path


def test_no_fact_of_the_roles_is_taken_for_a_setting() -> None:
    for path, text in files("roles"):
        for name in re.findall(r"register: (\w+)", text) + re.findall(r"set_fact:\n((?: {4,}\w+:.*\n)+)", text):
            for each in re.findall(r"^\s*(\w+)", name, re.MULTILINE):
                assert setting_of(each) is None or each == f"{PREFIX}rotation_state", (path, each)


def test_connections_say_the_same_of_their_variables() -> None:
    for name, options in connections().items():
        setting = settings()[name]
        for option in options:
            assert setting.type == option["type"], name
            assert set(setting.choices) == set(option.get("choices", ())), name


def test_every_setting_has_one_scope() -> None:
    own = {name.removeprefix(PREFIX) for name in settings().keys() - connections()} | {"update", "controllers"}
    assert {name for name in ROWS if "." not in name} == own, "see plugins/plugin_utils/settings/table.py"


def test_the_planner_has_the_same_words_and_defaults() -> None:
    for name, words in CHOICE_OPTIONS.items():
        setting = settings()[PREFIX + name]
        assert set(setting.choices) == set(words)
        assert setting.default == words[0]


def test_the_guides_have_every_setting_of_a_run() -> None:
    guides = [guide.read_text(encoding="utf-8") for guide in settings_table.GUIDES]
    assert guides == settings_table.renewed(guides), "run make generate"
    rows = [row for guide in guides for row in settings_table.ROW.findall(guide)]
    assert len(rows) == len(set(rows))
    others = {f"{PREFIX}rotation_state"}
    assert (
        set(settings()) - set(rows)
        == {*connections(), *others} - {f"{PREFIX}update", f"{PREFIX}controllers"}
        == settings_table.without_row()
    )


def test_a_new_setting_gets_its_row(monkeypatch: pytest.MonkeyPatch) -> None:
    known = settings_table.options()
    old, new = f"{PREFIX}queue_timeout", f"{PREFIX}patience"
    names = list(known)
    names.insert(names.index(old) + 1, new)
    said = {"description": "Seconds to be patient.", "type": "int", "default": 60}
    monkeypatch.setattr(settings_table, "options", lambda: {name: known.get(name, said) for name in names})
    guides = [guide.read_text(encoding="utf-8") for guide in settings_table.GUIDES]
    lines = settings_table.renewed(guides)[0].splitlines()
    at = lines.index(f"* `{new}` (default `60`, per server): Seconds to be patient.")
    assert lines[at - 1].startswith(f"* `{old}` (")
    assert [*lines[:at], *lines[at + 1 :]] == guides[0].splitlines()


def test_a_line_of_the_reference_is_the_first_sentence_of_the_description() -> None:
    option = {"description": "The C(.prom) file to write. It is replaced.", "type": "path"}
    line = f"* `{PREFIX}metrics` (per run): "
    assert settings_table.row(f"{PREFIX}metrics", option) == f"{line}The `.prom` file to write."


def test_the_line_of_a_setting_has_each_of_its_choices() -> None:
    missing = [
        (name, choice)
        for name, option in settings_table.options().items()
        for choice in option.get("choices", ())
        if f"`{choice}`" not in settings_table.row(name, option).partition("): ")[2]
    ]
    assert [name for name, _choice in missing if not name.endswith("_failure")] == []
    assert {choice for _name, choice in missing} == {"stop", "continue"}
    page = (ROOT / "docs/reference.md").read_text(encoding="utf-8")
    assert "Write `stop` or `continue` for each of these settings" in " ".join(page.split())


def test_the_example_of_a_setting_is_one() -> None:
    """The excerpts in where-things-go.md match the files that they name."""
    text = (ROOT / "docs/development/where-things-go.md").read_text(encoding="utf-8")
    example = text.partition("## Example: a setting\n")[2].partition("\n## ")[0]
    blocks = re.findall(r"```yaml\n# (\S+)\n(.*?)```", example, re.DOTALL)
    assert [path for path, _shown in blocks] == [
        "roles/exchange_roll/meta/argument_specs.yml",
        "plugins/modules/server_maintenance.py",
    ]
    for path, shown in blocks:
        there = [line.strip() for line in (ROOT / path).read_text(encoding="utf-8").splitlines()]
        assert "\n".join(line.strip() for line in shown.splitlines()) in "\n".join(there), path


@pytest.mark.parametrize("role", ROLES)
def test_every_role_tells_what_it_takes(role: str) -> None:
    specs = yaml.safe_load((ROOT / "roles" / role / "meta" / "argument_specs.yml").read_text(encoding="utf-8"))
    entries = specs["argument_specs"].values()
    assert all(entry["short_description"] and entry["description"] for entry in entries)
    options = [option for entry in entries for option in entry.get("options", {}).values()]
    # The role of a topology takes only settings, which its description lists.
    assert options or "C(mailops_exchange_update)" in str(entries)
    assert all(option["description"] for option in options)


def test_no_run_pays_for_the_argument_specs() -> None:
    """Ansible copies them for each include of a role that it could validate, which costs some percent of a run."""
    uses = re.compile(r"( *)ansible\.builtin\.(?:import|include)_role:(?: \{.*\n|\n(?:\1  .*\n)+)")
    found = [(path, use[0]) for path, text in files("roles", "playbooks") for use in uses.finditer(text)]
    assert len(found) > 40
    assert [(path, use) for path, use in found if "rolespec_validate: false" not in use] == []


def test_no_variable_of_the_frame_is_named_like_the_default_of_an_option() -> None:
    """Every action with that option would evaluate it, whatever that costs."""
    names = yaml.safe_load((ROOT / "roles/exchange_roll/vars/main.yml").read_text(encoding="utf-8"))
    actions = [path.stem for path in (ROOT / "plugins/action").glob("[a-z]*.py")]
    defaults = {
        ROLE_PREFIX + setting.partition(".")[0] for action in actions for setting in default_settings(action).values()
    }
    assert "exchange_roll_cmdlets" in defaults
    assert not defaults & names.keys()
