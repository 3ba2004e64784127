# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The mail test of "Your first update" works in the shell of `make practice`."""

import json
import re
from pathlib import Path

from ansible_collections.mailops.exchange.tests.lab.guides.practice import practice_shell, type_commands
from ansible_collections.mailops.exchange.tests.support.playbooks.rehearsal import ROOT


def test_the_line_of_the_manual_names_the_recipient(tmp_path: Path) -> None:
    guide = (ROOT / "docs/checks-and-hooks.md").read_text(encoding="utf-8")
    line = re.findall(r"mailops_exchange_mail_test: \S+@[\w.]+", guide)[0]
    with practice_shell(tmp_path) as (shell, welcome):
        typed = [
            *re.findall(r"ansible-playbook .*", welcome),
            "! grep -r '^ *mailops_exchange_mail_test' .",
            rf"sed -i 's/^\( *\)mailops_exchange_update:.*/&\n\1{line}/' inventory.yml",
            "ansible-playbook mailops.exchange.confirm -e update=KB9900100 -e backup=system_state -e who=Rossi",
            "ansible-playbook -k mailops.exchange.apply --limit ex4",
        ]
        said = type_commands(shell, typed)

    assert re.findall(r"^status (\d+)$", said, re.MULTILINE) == ["0"] * len(typed), said
    assert line.split()[1] in welcome
    (record,) = tmp_path.glob("exchange-*/mailops-exchange-record/record.json")
    assert json.loads(record.read_text(encoding="utf-8"))["mail"]["ex4"]["result"] == "delivered"
    for name in ("record.html", "plan.html", "plan.md"):
        assert "Rehearsal: the servers were simulated." in record.with_name(name).read_text(encoding="utf-8")
