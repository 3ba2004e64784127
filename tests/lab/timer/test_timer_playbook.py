# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The playbook ``timer`` in a site's folder, with a real SMTP server. Ansible itself tells which values count."""

import json
import os
import subprocess
from io import BytesIO

import pexpect
import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.settings.first_inventory import (
    CONFIGURATION_WITH_INVENTORY,
)
from ansible_collections.mailops.exchange.tests.support.playbooks.rehearsal import LIMIT, ROOT, TOOLS, write
from ansible_collections.mailops.exchange.tests.support.services.mail_relay import Relay, body_of

PASSWORD = "s3cret {{ ä }} '#"
GROUP = "group_vars/exchange_servers"
OWN_OVERRIDE = {"gate": "clock", "reason": "Known."}
LEFT = "\x1b[D"
UPDATES = ["exchange-newest-su", "windows-updates"]
VARIABLES = {
    "ansible_connection": "mailops.exchange.winrm",
    "ansible_user": "exadmin@CONTOSO.EXAMPLE",
    "mailops_exchange_update": "exchange-newest-su",
    "mailops_exchange_catalogue": ["packages"],
}


class Site:
    """A folder as ``begin`` leaves it, with a host that is no Exchange server."""

    def __init__(self, home, relay):
        self.home = home
        self.relay = relay
        self.folder = home / "exchange"
        (self.folder / "packages").mkdir(parents=True)
        (self.folder / "ansible.cfg").write_text(CONFIGURATION_WITH_INVENTORY, encoding="utf-8")
        self.write_inventory()
        self.environment = {name: value for name, value in os.environ.items() if not name.startswith("ANSIBLE_")}
        self.environment |= {"ANSIBLE_COLLECTIONS_PATH": str(ROOT / ".cache/tree"), "ANSIBLE_HOME": str(home / "home")}

    def write_inventory(self, **variables):
        servers = {"hosts": {"ex1": None, "ex2": None}, "vars": {**VARIABLES, **variables}}
        write(self.folder, "inventory.yml", {"exchange_servers": servers, "others": {"hosts": {"web1": None}}})

    def run(self, program, *arguments):
        done = subprocess.run(
            [TOOLS / program, *arguments],
            cwd=self.folder,
            env=self.environment,
            stdin=subprocess.DEVNULL,
            capture_output=True,
            text=True,
            timeout=LIMIT,
            check=False,
        )
        return done.returncode, done.stdout, done.stderr

    def timer(self, *arguments, password=None, fails=False, **answers):
        """Run the playbook, and return its output as one line."""
        if password:
            (self.home / "password").write_text(password, encoding="utf-8")
            arguments += ("--connection-password-file", str(self.home / "password"))
        variables = json.dumps({f"timer_{name}": value for name, value in answers.items()})
        status, *output = self.run("ansible-playbook", "mailops.exchange.timer", "-e", variables, *arguments)
        said = " ".join("".join(output).split())
        assert (status != 0) == fails, said
        assert "s3cret" not in said, said
        return said

    def set_up(self, *arguments, **changes):
        usual = {"start": "Saturday 22:00 Europe/Berlin", "recipient": "oncall@contoso.example"}
        return self.timer(*arguments, **{**usual, "relay": self.relay.address, "password": PASSWORD, **changes})

    def variables(self):
        """Return the variables of each host, as a command without options gets them."""
        # On the terminal, Ansible hides the password.
        listing = self.home / "variables.json"
        status, _output, errors = self.run("ansible-inventory", "--list", "--output", listing)
        assert status == 0, errors
        output = listing.read_text(encoding="utf-8")
        return json.loads(output, object_hook=lambda each: each.get("__ansible_unsafe", each))["_meta"]["hostvars"]

    def files(self):
        files = (path for path in self.folder.rglob("*") if path.is_file())
        return {str(path.relative_to(self.folder)): path.read_bytes() for path in files}

    def changed_since(self, before):
        return {name for name, _content in before.items() ^ self.files().items()}


@pytest.fixture
def site(tmp_path):
    with Relay() as relay:
        yield Site(tmp_path, relay)


def test_a_rerun_changes_only_what_it_is_told_and_the_removal_leaves_the_users_files(site):
    write(site.folder / "group_vars", "exchange_servers.yml", {"mailops_exchange_overrides": [OWN_OVERRIDE], "a": 1})
    own = site.files()
    answers = {"catalogue": True, "override_reason": "Monitored, nightly: #1", "updates": UPDATES}
    assert "Would be written" in site.set_up("--check", **answers)
    assert site.files() == own
    assert not site.relay.mails

    assert "sudo sh -c" in site.set_up("-vvv", "--diff", **answers)
    assert "22:00  apply" in body_of(site.relay.mails[0])
    first = site.files()
    assert site.changed_since(own) & set(own) == {"ansible.cfg"}
    assert not any(b"s3cret" in content for content in first.values())
    assert first[".gitignore"] == b"/.vault-password\n"
    assert (site.folder / ".vault-password").stat().st_mode & 0o077 == 0
    variables = site.variables()
    assert "web1" not in variables
    assert variables["ex2"] == {
        **VARIABLES,
        "a": 1,
        "ansible_password": PASSWORD,
        "mailops_exchange_start_after": "Saturday 22:00 Europe/Berlin",
        "mailops_exchange_stop_after": "+6h",
        "mailops_exchange_update": UPDATES,
        "mailops_exchange_catalogue": ["packages", "microsoft-builds.yml"],
        "mailops_exchange_overrides": [
            OWN_OVERRIDE,
            {"gate": "backup_system_state", "reason": "Monitored, nightly: #1"},
        ],
    }

    assert "has to change" in site.timer(password=PASSWORD)
    assert site.files() == first
    site.timer(password="0123")
    assert site.changed_since(first) == {f"{GROUP}/timer_vault.yml"}
    assert site.variables()["ex1"]["ansible_password"] == "0123"
    second = site.files()
    site.timer(start="Sunday 01:00 Europe/Berlin")
    assert site.changed_since(second) == {
        f"{GROUP}/timer.yml",
        "timer/answers.json",
        "timer/as-root.sh",
        "timer/units/mailops-exchange@apply.timer",
        "timer/units/mailops-exchange@verify.timer",
    }
    assert len(site.relay.mails) == 1

    site.timer(state="absent")
    kept = {"ansible.cfg", ".gitignore", ".vault-password", "microsoft-builds.yml", f"{GROUP}/linked.yml"}
    assert site.changed_since(own) == kept
    assert site.variables()["ex1"] == {**VARIABLES, "a": 1, "mailops_exchange_overrides": [OWN_OVERRIDE]}


def test_a_later_change_of_a_hidden_setting_is_reported_and_taken_over(site):
    site.write_inventory(mailops_exchange_update="pending-restart")
    assert "backup_system_state stays in force" in site.set_up(updates="exchange-newest-su")
    assert "mailops_exchange_overrides" not in site.variables()["ex1"]
    task = {"ansible.builtin.import_role": {"name": "mailops.exchange.exchange_roll", "tasks_from": "settings"}}
    write(site.home, "check.yml", [{"hosts": "exchange_servers", "gather_facts": False, "tasks": [task]}])
    site.write_inventory(mailops_exchange_update="exchange-2026-12-su")
    _status, output, errors = site.run("ansible-playbook", str(site.home / "check.yml"))
    assert "has changed, but does not count" in " ".join(output.split()), output + errors
    site.timer()
    assert site.variables()["ex1"]["mailops_exchange_update"] == "exchange-2026-12-su"


@pytest.mark.parametrize(
    ("files", "arguments", "answers", "message"),
    [
        ({}, (), {"recipient": "nobody@contoso.example"}, "550 5.1.1 User unknown"),
        ({}, (), {"password": None}, "Add -k"),
        ({}, (), {"updates": "windows-updatse"}, "windows-updates"),
        ({}, (), {"recipent": "a@contoso.example"}, "Did you mean timer_recipient?"),
        ({}, ("-i", "ex9,"), {}, "leave out -i"),
        ({f"{GROUP}/timer.yml": {"mine": 1}}, (), {}, "written or edited by hand"),
        ({f"{GROUP}/vars.yml": {"mailops_exchange_start_after": "Friday 20:00"}}, (), {}, "vars.yml, line 1 has prio"),
        ({"host_vars/ex2.yml": {"mailops_exchange_stop_after": "+1h"}}, (), {"end": "+2h"}, "ex2.yml, line 1 has prio"),
        ({"group_vars/all.yml": {"ansible_password": "old"}}, (), {}, "has priority over the password of -k"),
    ],
)
def test_a_mistake_changes_nothing(site, files, arguments, answers, message):
    for name, content in files.items():
        write((site.folder / name).parent, (site.folder / name).name, content)
    before = site.files()
    assert message in site.set_up(*arguments, fails=True, **answers)
    assert site.files() == before
    assert not site.relay.mails


# The relay has a thread, but the child only starts the program.
@pytest.mark.filterwarnings("ignore:.*forkpty:DeprecationWarning")
def test_on_a_terminal_it_asks_for_everything_and_shows_no_password(site):
    dialogue = [
        ("window begin?", "third Friday 21:00"),
        ("With a delay of one week", "Fri 9pm America/Chicago"),
        ("[+6h]", "+6 hours"),
        ("by one week?", "yes"),
        ("[exchange-newest-su]", ""),
        ("without a confirmed backup of the system state?", "y"),
        ("Why?", f"Veeam's jb is monitored.{LEFT * 15}o"),
        ("of the databases?", "no"),
        ("internet access", "yes"),
        ("Exchange is down", "Anna Rossi <a@contoso.example>, b@contoso.example"),
        ("[sendmail]", site.relay.address),
        ("not shown", PASSWORD),
    ]
    program = str(TOOLS / "ansible-playbook")
    place = {"cwd": site.folder, "env": site.environment, "dimensions": (50, 400)}
    with pexpect.spawn(program, ["mailops.exchange.timer"], LIMIT, **place) as terminal:
        terminal.logfile_read = shown = BytesIO()
        # Ansible discards what is typed right after its question.
        terminal.delaybeforesend = 1.5
        for question, answer in dialogue:
            terminal.expect_exact(question)
            terminal.send(f"{answer}\r".encode())
        terminal.expect(pexpect.EOF)

    assert terminal.exitstatus == 0
    assert b"s3cret" not in shown.getvalue()
    assert site.relay.recipients == [["a@contoso.example", "b@contoso.example"]]
    variables = site.variables()["ex1"]
    assert variables["ansible_password"] == PASSWORD
    assert variables["mailops_exchange_start_after"] == "Fri 21:00 America/Chicago"
    assert b"Fri *-*-18..24 21:00" in site.files()["timer/units/mailops-exchange@apply.timer"]
    assert variables["mailops_exchange_overrides"][0]["reason"] == "Veeam's job is monitored."
    assert (site.folder / "timer/units/mailops-exchange@ready.service.d/catalogue.conf").exists()


@pytest.mark.filterwarnings("ignore:.*forkpty:DeprecationWarning")
def test_ctrl_c_at_a_question_changes_nothing_and_restores_the_terminal(site):
    before = site.files()
    command = f"trap : INT; {TOOLS}/ansible-playbook mailops.exchange.timer; echo status $?; sleep 1; stty -a"
    with pexpect.spawn("sh", ["-c", command], LIMIT, cwd=site.folder, env=site.environment) as terminal:
        terminal.expect(r"Europe/Berlin: ")
        terminal.sendintr()
        terminal.expect(pexpect.EOF)
    assert b"status 0" not in terminal.before
    assert {b"icanon", b"echo"} <= set(terminal.before.split())
    assert site.files() == before


def test_a_rerun_in_a_folder_of_release_1_4_0_keeps_the_key_and_warns_if_git_has_it(site):
    site.set_up()
    (site.folder / ".gitignore").write_bytes(b"*.log")
    subprocess.run("git init -q && git add .vault-password", shell=True, cwd=site.folder, check=True)
    before = site.files()
    assert "Git already has" in site.timer()
    assert site.changed_since(before) == {".gitignore"}
    assert site.files()[".gitignore"] == b"*.log\n/.vault-password\n"
