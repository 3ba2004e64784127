# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""An advised command shows no secret, and a report hides no name."""

import shlex

import pytest

from ansible import context
from ansible.errors import AnsibleOptionsError
from ansible.parsing.dataloader import DataLoader
from ansible.utils.vars import load_extra_vars
from ansible_collections.mailops.exchange.plugins.plugin_utils.actions.settings.typed_command import spell_out
from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.last_lines.command_line import command
from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.scrub import HIDDEN, scrub, scrub_strictly

START = "ansible-playbook site.yml "


def advised(options):
    return command(spell_out(shlex.split(START + options))).removeprefix(START)


@pytest.mark.parametrize(
    ("typed", "shown"),
    [
        ("-e pw=hunter2", "-e ..."),
        ("-vve pw=hunter2", "-vv -e ..."),
        ("-kepw=hunter2", "-k -e ..."),
        ("-e=pw=hunter2", "-e ..."),
        ("--extra-var pw=hunter2 --lim=ex1", "-e ... --limit ex1"),
        ("--extra=p=@hunter2", "-e ..."),
        ("-e hunter2", "-e ..."),
        ("-e 'mailops_exchange_lanes=2 hunter2'", "-e mailops_exchange_lanes=2 -e ..."),
        ("-e 'who=A pw=my hunter2 seed=1'", "-e 'who=A seed=1' -e ..."),
        ("-e '{pw: hunter2, seed: 1}'", "-e '{seed: 1}' -e ..."),
        ("-e '{pw: hunter2'", "-e ..."),
        ("-e mailops_exchange_setup_password=hunter2", "-e ..."),
        ("-e mailops_exchange_setup_pasword=hunter2", "-e ..."),
        ("-e 'connection_doctor_key=hunter2 dress_rehearsal_key=hunter2'", "-e ..."),
        ("-e '{awx_setup_accounts: {setup_password: hunter2}}'", "-e ..."),
        ("""-e '{"mailops_exchange_shell": {"user": "a", "password": "hunter2"}}' """, "-e ..."),
        ("-e catalogue_source=https://a:hunter2@mirror.invalid/", "-e ..."),
    ],
)
def test_what_may_be_secret_is_left_out(typed, shown):
    line = advised(typed)
    assert line.partition("  #")[0] == shown
    assert "hunter2" not in line


@pytest.mark.parametrize(
    "typed",
    [
        "-e @secrets.yml -e ansible_user=admin --limit ex-pass",
        "-e 'stated=Ann Pass: release_notes' -e approved_plan=abc -e mailops_exchange_approved_plan=",
        "-e mailops_exchange_dead_members=ex-pass -e mailops_exchange_transport=ntlm -e preflight_backup_age=9",
        "--ssh-extra-args=-4 -vvv",
    ],
)
def test_what_is_known_is_repeated(typed):
    assert advised(typed) == typed


def test_ansible_refuses_the_line_until_the_variable_is_typed_again(monkeypatch):
    line = advised("-e pw=hunter2")
    assert line.endswith("# In place of the dots, type again: pw=VALUE")
    monkeypatch.setattr(context, "CLIARGS", {"extra_vars": shlex.split(line, comments=True)[1:]})
    monkeypatch.setattr(load_extra_vars, "extra_vars", None, raising=False)
    with pytest.raises(AnsibleOptionsError):
        load_extra_vars(DataLoader())


def test_the_command_of_another_program_is_not_repeated():
    assert spell_out(["ansible", "all", "-a", "pw=hunter2"]) == []


def test_names_stay_in_a_report():
    report = {"ex-pass": "type on ex-pass: net start MSExchangeIS", "Secretariat": "EX1", "text": "Top Secret: offline"}
    assert scrub(report) == report
    assert scrub("ex-pass: password: hunter2") == f"ex-pass: password: {HIDDEN}"


def test_what_feeds_a_digest_is_hidden_as_in_earlier_releases():
    lines = {"Secrets": "setup.exe", "line": "setup.exe /pass: a -secret: b pwd=c"}
    assert scrub_strictly(lines) == {
        "Secrets": HIDDEN,
        "line": f"setup.exe /pass: {HIDDEN} -secret: {HIDDEN} pwd={HIDDEN}",
    }
