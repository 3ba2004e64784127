# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Write what ``ansible-doc -t role`` shows for the role of each topology: its playbook, and its settings.

``make generate`` runs it. The first paragraph of each page is written by hand.

The settings are paragraphs, because Ansible evaluates and validates a role's options before its first task. It would
refuse values that the collection accepts, such as a blank one or an undefined name, and leave the servers locked.
"""

import re
import textwrap
from pathlib import Path
from typing import Any

import yaml

ROLES = Path(__file__).resolve().parents[2] / "roles"
PREFIX = "mailops_exchange_"
MARK = "      # `make generate` writes the rest of this file, from the settings of the role exchange_roll.\n"

_ALL = "update catalogue start_after stop_after approved_plan statements hooks setup_user install_timeout"
_AGENTS = "interfering_services keep_services"
_POOL = "load_balanced rotation drain_timeout"
_MODERN = f"{_ALL} {_AGENTS} windows_categories restart_timeout components_failure mail_test"
_MAILBOX = f"{_MODERN} shell directory {_POOL} web_failure databases_failure"
_OLD = f"{_ALL} {_AGENTS} setup_method share_user"
_CLUSTER = "directory home failover_test max_virtual_servers group_timeout lanes databases_failure"
_FRONT_END = f"{_OLD} directory front_end {_POOL}"
SETTINGS = {
    "exchange_dag": f"{_MAILBOX} copies_failure copies_left databases_home standby_copies dead_members lanes",
    "exchange_mailbox_server": f"{_MAILBOX} internet_facing",
    "exchange_edge": f"{_MODERN} queue_timeout",
    "exchange2003_cluster": f"{_OLD} {_CLUSTER} upgrade_method upgrade_command",
    "exchange2003_frontend": f"{_FRONT_END} set_failure",
    "exchange2003_server": f"{_OLD} directory connector databases_failure",
    "exchange2000_cluster": f"{_OLD} {_CLUSTER} database_timeout",
    "exchange2000_frontend": _FRONT_END,
    "exchange2000_server": f"{_OLD} directory connector databases_failure database_timeout",
    "exchange55_cluster": f"{_OLD} home passive_cluster_service group_timeout optimizer",
    "exchange55_server": f"{_OLD} addons optimizer",
}
"""Role -> the settings that matter most for it."""

_PARAGRAPHS = (
    "It runs between the playbooks C(mailops.exchange.start_run) and C(mailops.exchange.finish_run), as in the example."
    " The first one makes the plan, which decides which steps a server needs."
    " C(mailops.exchange.apply) does all three.",
    "If the update of a server fails, the role restores what it can, ends the run and fails. Your C(rescue) and"
    " C(always) run, and no further batch begins.",
    "These settings matter most for this role. Put them into the inventory, for the group C(exchange_servers). The"
    " role C(mailops.exchange.exchange_roll) describes all settings in full.",
)
_PLAYBOOK = """\
---
- name: Check, plan, lock and prepare
  ansible.builtin.import_playbook: mailops.exchange.start_run

- name: Update the servers in the order of the plan
  hosts: exchange_servers_to_update
  serial: {serial}
  gather_facts: false
  roles:
    - mailops.exchange.{role}

- name: Fail back, clean up and unlock
  ansible.builtin.import_playbook: mailops.exchange.finish_run
"""
_BY_POOL = "\"{{ hostvars['localhost']['exchange_roll_batches'] | default(1) }}\"\n  strategy: ansible.builtin.linear"


def specs_of(role: str) -> Path:
    """Return the file with a role's argument specs."""
    return ROLES / role / "meta" / "argument_specs.yml"


def page(role: str, settings: dict[str, Any]) -> str:
    """Return a role's argument specs. ``settings``: the options of exchange_roll."""
    by_hand = specs_of(role).read_text(encoding="utf-8").partition(MARK)[0]
    listed = [_describe(PREFIX + name, settings[PREFIX + name]) for name in SETTINGS[role].split()]
    paragraphs = "".join(f"      - >-\n{_fold(paragraph)}" for paragraph in (*_PARAGRAPHS, *listed))
    playbook = _PLAYBOOK.format(role=role, serial=_BY_POOL if role == "exchange2003_frontend" else 1)
    return f"{by_hand}{MARK}{paragraphs}    examples: |\n{textwrap.indent(playbook, ' ' * 6)}"


def read_settings() -> dict[str, Any]:
    """Return the options of exchange_roll."""
    specs = yaml.load(specs_of("exchange_roll").read_text(encoding="utf-8"), yaml.CSafeLoader)
    return dict(specs["argument_specs"]["main"]["options"])


def _describe(name: str, setting: dict[str, Any]) -> str:
    """Return the name of a setting with its first sentence, its choices and its default."""
    first_sentence = re.split(r"(?<=\.) ", setting["description"])[0]
    sentences = [f"C({name}): {first_sentence}"]
    if any(f"V({choice})" not in first_sentence for choice in setting.get("choices", ())):
        sentences.append(f"One of {', '.join(f'V({choice})' for choice in setting['choices'])}.")
    if setting.get("default") not in (None, []):
        sentences.append(f"Default: V({yaml.safe_dump([setting['default']], default_flow_style=True)[1:-2]}).")
    return " ".join(sentences)


def _fold(text: str) -> str:
    indent = " " * 8
    return textwrap.fill(text, 120, initial_indent=indent, subsequent_indent=indent, break_on_hyphens=False) + "\n"


if __name__ == "__main__":
    described = read_settings()
    for topology in SETTINGS:
        specs_of(topology).write_text(page(topology, described), encoding="utf-8")
