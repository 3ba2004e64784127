# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Settings that Ansible does not pass on, next to an importing playbook or outside an inventory's vars."""

from pathlib import Path
from typing import Any

from ansible_collections.mailops.exchange.tests.release.comparison import APPLY, Command, Row
from ansible_collections.mailops.exchange.tests.release.rows.own_play_habits import save
from ansible_collections.mailops.exchange.tests.support.estates.for_guards import SINGLE
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import Bench

DRY = "mailops_exchange_rehearsal"


def row(beside: dict[str, Any], on_import: dict[str, Any]) -> Row:
    def arrange(_lab: Bench) -> None:
        save("group_vars/exchange_servers.yml", beside)
        save("site.yml", [{"import_playbook": "mailops.exchange.apply", "vars": on_import}])

    return Row(SINGLE, arrange, {"apply": Command(Path("site.yml"))})


def broken_file(_lab: Bench) -> None:
    save("site.yml", [{"import_playbook": "mailops.exchange.apply"}])
    save("group_vars/exchange_servers.yml", {})
    Path("group_vars/exchange_servers.yml").write_text(f"{DRY}: false\n# mailops_exchange_start_after: 22:00\na: [\n")


def backup_and_marked_line(_lab: Bench) -> None:
    save("site.yml", [{"import_playbook": "mailops.exchange.apply"}])
    save("group_vars/exchange_servers.yml.bak", {DRY: True})
    Path("group_vars/test.yml").write_text(f"{DRY}: true  # mailops: not for every run\n")


def outside_vars(lab: Bench) -> None:
    lab._inventory |= {DRY: False, "mailops_exchange_start_after": "Saturday 22:00"}


def hook_before_wave(_lab: Bench) -> None:
    save("hook.yml", [{"ansible.builtin.debug": {"msg": "watching"}}])


IN_WINDOW = {"mailops_exchange_start_after": "2026-01-01 22:00", "mailops_exchange_stop_after": "2099-01-01 04:00"}
ROWS = {
    "settings_outside_vars_that_restrict_nothing_or_are_overridden": Row(
        SINGLE, outside_vars, APPLY, settings={"mailops_exchange_start_after": ""}
    ),
    "a_broken_file_without_a_restriction": Row(SINGLE, broken_file, {"apply": Command(Path("site.yml"))}),
    "a_backup_and_a_marked_line": Row(SINGLE, backup_and_marked_line, {"apply": Command(Path("site.yml"))}),
    "a_default": row({DRY: False}, {}),
    "a_setting_that_is_no_restriction": row({"mailops_exchange_keep_services": ["Norton*"]}, {}),
    "the_import_overrides_with_an_optional_variable": row({DRY: True}, {DRY: "{{ dry | default('') }}"}),
    "a_hook_before_a_wave_in_an_open_window": Row(
        SINGLE, hook_before_wave, APPLY, settings={**IN_WINDOW, "mailops_exchange_hooks": {"before_wave": "hook.yml"}}
    ),
}
