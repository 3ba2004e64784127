# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Keywords of plays whose defaults depend on ansible.cfg or the environment: every play sets them."""

import inspect
import re
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
import yaml

from ansible.playbook.play import Play
from ansible_collections.mailops.exchange.plugins.plugin_utils.run.own_play import GROUP

ROOT = Path(__file__).resolve().parents[3]

#: Keywords that each play sets, with the allowed values.
SET: dict[str, tuple[Any, ...]] = {
    "any_errors_fatal": (False,),
    "become": (False,),
    "force_handlers": (False,),
    "no_log": (False,),
    "strategy": ("ansible.builtin.linear", "ansible.builtin.free"),
    "timeout": (0,),
    # Without these two, the settings "gathering" and "enable_task_debugger" apply.
    "gather_facts": (False,),
    "debugger": ("never",),
}
#: Keywords that plays need not set, and the reason.
LEFT = {
    "check_mode": "an option of the command line that goes on working; plays that never change anything set it",
    "diff": "an option of the command line that goes on working, and only shows more",
    "connection": "the inventory's matter: ansible_connection stands above it",
    "remote_user": "the inventory's matter: ansible_user stands above it",
    **dict.fromkeys(("become_method", "become_user", "become_flags", "become_exe"), "mean nothing without become"),
}


def configured() -> set[str]:
    """Return the keywords of a play whose default is a setting or an option, according to ansible-core's classes."""
    sources = "".join(
        inspect.getsource(each) for each in Play.__mro__ if each.__module__.startswith("ansible.playbook.")
    )
    return set(re.findall(r"^    (\w+) = .*FieldAttribute\(.*default=(?:C|context)\.", sources, re.MULTILINE))


class _Loader(yaml.SafeLoader):
    """YAML loader that reads Ansible's own tags (!unsafe, !vault) as plain text."""


_Loader.add_multi_constructor("!", lambda loader, suffix, node: str(node.value))


def plays() -> Iterator[Any]:
    """Yield every play of the project: in playbooks, molecule, files for a site, and guides."""
    for path in sorted(
        path for folder in ("playbooks", "extensions", "roles") for path in ROOT.glob(f"{folder}/**/*.yml")
    ):
        yield from _plays(str(path.relative_to(ROOT)), path.read_text(encoding="utf-8"))
    for path in sorted([*ROOT.glob("*.md"), *ROOT.glob("docs/**/*.md"), *ROOT.glob("roles/*/README.md")]):
        for number, block in enumerate(re.findall(r"```yaml\n(.*?)```", path.read_text(encoding="utf-8"), re.DOTALL)):
            yield from _plays(f"{path.relative_to(ROOT)}#{number}", block)


def _plays(where: str, text: str) -> Iterator[Any]:
    # An excerpt in an example may not be valid YAML by itself.
    found = yaml.load(text, _Loader) if re.search(r"^[- ] hosts:", text, re.MULTILINE) else None
    for number, play in enumerate(found if isinstance(found, list) else []):
        # In a user's play between start_run and finish_run, the role sets the keywords for its own tasks.
        if isinstance(play, dict) and play.get("hosts", GROUP) != GROUP and {"tasks", "roles"} & set(play):
            yield pytest.param(play, id=f"{where}-{number}")


def test_every_keyword_with_a_configured_default_is_thought_of() -> None:
    """If a later ansible-core has a new one, set it in each play, or add the reason here why that is not needed."""
    found = configured()
    assert {"strategy", "no_log", "become"} <= found
    assert found - set(SET) - set(LEFT) == set()


@pytest.mark.parametrize("play", list(plays()))
def test_a_play_sets_them(play: dict[str, Any]) -> None:
    assert {key: play.get(key) for key, values in SET.items() if play.get(key) not in values} == {}
