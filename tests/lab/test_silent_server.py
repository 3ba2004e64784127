# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A server that cannot be read keeps no other one in maintenance mode. Ansible's handling of it is the point here."""

from __future__ import annotations

from pathlib import Path

from ansible_collections.mailops.exchange.tests.lab.support import serving, write

ENTER = """
- hosts: oslo
  gather_facts: false
  tasks:
    - ansible.builtin.import_role: {name: mailops.exchange.exchange_roll, tasks_from: look, rolespec_validate: false}
    - mailops.exchange.server_maintenance: {state: entered}
      module_defaults:
        mailops.exchange.server_maintenance: "{{ exchange_roll_shell }}"
"""


def test_the_other_server_is_returned_to_service_and_can_be_updated_with_a_limit(tmp_path: Path) -> None:
    hosts = {name: {"product": "se", "site": name.title()} for name in ("bergen", "oslo")}
    (tmp_path / "enter.yml").write_text(ENTER)
    refused = str(write(tmp_path, "refused.yml", {"all": {"hosts": {"bergen": {"ansible_user": r"CONTOSO\nobody"}}}}))
    with serving(tmp_path, {"speed": 0, "update": "exchange-2026-10-su", "hosts": hosts}) as lab:
        assert lab.play(str(tmp_path / "enter.yml")).status == 0
        run = lab.play("apply", "-i", refused)
        assert (run.record["outcome"], run.record["out_of_service"]) == ("stopped", {}), run.output[-3000:]
        assert run.status != 0 and "bergen could not be read" in str(run.record["problems"]), run.output[-3000:]
        run = lab.play("apply", "-i", refused, "--limit", "!bergen")
        assert (run.status, run.record["outcome"]) == (0, "done"), run.output[-3000:]
