# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A reader can follow "Your first update" and "Every month" on the lab, and the README's demonstrations end well."""

import json
import re
import subprocess
from pathlib import Path

from ansible_collections.mailops.exchange.tests.lab.guides.practice import LAB, practice_shell, type_commands
from ansible_collections.mailops.exchange.tests.support.playbooks.guide_files import assert_printed
from ansible_collections.mailops.exchange.tests.support.playbooks.rehearsal import ESTATES, LIMIT, ROOT

CONFIRM = "ansible-playbook mailops.exchange.confirm -e update=KB9900100 -e backup=system_state -e who=Rossi"
"""This shell has no terminal, at which apply would ask."""
MONTH = "sed -i 's/exchange-newest-su/[exchange-newest-su, windows-updates]/' inventory.yml"


def guide_commands() -> list[str]:
    """Return the commands of the guide's steps after `begin`."""
    page = (ROOT / "docs/first-update.md").read_text(encoding="utf-8")
    steps = page.partition("\n## If you want")[0]
    return re.findall(r"^ansible-playbook (?:-k )?mailops\.exchange\.(?!begin).*", steps, re.MULTILINE)


def test_the_commands_of_the_guides_work_in_the_shell_of_make_practice(tmp_path: Path) -> None:
    with practice_shell(tmp_path) as (shell, welcome):
        *preparation, pilot, apply, verify = guide_commands()
        preparation += [CONFIRM, preparation[-1]]
        offered = [f"ansible-playbook -k mailops.exchange.{each}" for each in ("dress_rehearsal", "apply --check")]
        first_update = [*re.findall(r"ansible-playbook .*", welcome), *preparation, *offered, pilot, apply, verify]
        typed = [*first_update, MONTH, verify, apply, verify]
        said = type_commands(shell, typed)

    (tmp_path / "said.txt").write_text(welcome + said, encoding="utf-8")
    statuses = [int(each) for each in re.findall(r"^status (\d+)$", said, re.MULTILINE)]
    assert len(statuses) == len(typed), said
    assert shell.returncode == 0, said

    # The checks fail until they are confirmed, and `verify` fails until the Windows updates are installed.
    failed = [each for each, status in zip(typed, statuses, strict=True) if status]
    assert failed == [f"ansible-playbook -k mailops.exchange.{name}" for name in ("ready", "verify")], said
    assert statuses[-3:] == [2, 0, 0], said
    assert "4 of 4 servers ready" in said, said
    assert "DRESS REHEARSAL  done" in said, said
    assert ": ready\n" in said, said
    assert "DEPRECATION" not in said, said
    assert "Kerberos libraries" not in said, said
    assert "The preflight checks failed: 2 failed" in said, said
    assert json.loads((tmp_path / "referee.json").read_text(encoding="utf-8"))["violations"] == []


def demonstrate(out: Path, *estate: Path) -> str:
    """Run the command of `make rehearse`, and return its output."""
    command = [*LAB, "rehearse", "--out", out, *estate]
    done = subprocess.run(command, cwd=ROOT, capture_output=True, text=True, timeout=LIMIT, check=False)
    assert done.returncode == 0, done.stdout + done.stderr
    return done.stdout


def test_the_first_demonstration_prints_what_the_readme_shows(tmp_path: Path) -> None:
    assert_printed("README.md", "mailops.exchange", demonstrate(tmp_path))


def test_the_demonstration_of_a_dag_prints_what_the_readme_shows(tmp_path: Path) -> None:
    assert_printed("README.md", "What a run reports", demonstrate(tmp_path, ESTATES / "demo.yml"))
    page = (tmp_path / "record.html").read_text(encoding="utf-8")
    assert [words for words in ("(newer)", "will be", "none →", "→ none", "<pre") if words in page] == []


def test_the_timer_can_be_set_up_in_that_shell_and_its_mail_stays_there(tmp_path: Path) -> None:
    answers = "timer_start='Saturday 22:00 UTC' timer_recipient=oncall@contoso.example"
    with practice_shell(tmp_path) as (shell, welcome):
        typed = [
            *re.findall(r"ansible-playbook .*", welcome),
            f'ansible-playbook -k mailops.exchange.timer -e "{answers}"',
        ]
        said = type_commands(shell, typed)
    assert re.findall(r"^status (\d+)$", said, re.MULTILINE) == ["0", "0"], said
    (mail,) = tmp_path.glob("mails/*.eml")
    assert "Subject: Test mail" in mail.read_text(encoding="utf-8")
