# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The generated service runs real playbooks, and its mail says how each has ended."""

import os
import signal
import subprocess
from datetime import UTC, datetime, timedelta

import pytest

from ansible_collections.mailops.exchange.lab.estate.loader import complete
from ansible_collections.mailops.exchange.lab.rehearsal.inventory import write_files
from ansible_collections.mailops.exchange.lab.rehearsal.simulation import Lab
from ansible_collections.mailops.exchange.plugins.plugin_utils.timer.mail_settings import MAIL_FILE
from ansible_collections.mailops.exchange.tests.support.playbooks.timer_site import Site
from ansible_collections.mailops.exchange.tests.support.services.mail_relay import Relay

ESTATE = {"speed": 0, "weather": "calm", "update": "exchange-2026-10-su", "hosts": {"ex1": {"product": "se"}}}
RERUN = "systemctl start --no-block exchange@apply\n"


@pytest.fixture
def site(tmp_path):
    with Relay() as relay:
        yield Site(tmp_path, relay)


@pytest.fixture
def lab(site):
    with Lab(complete(ESTATE)) as running:
        write_files(running, site.home / "lab")
        yield running


def unit_for_lab(site, *arguments):
    return site.unit("-i", str(site.home / "lab/inventory.yml"), *arguments)


def write(site, name, text):
    (site.folder / name).parent.mkdir(exist_ok=True)
    (site.folder / name).write_text(text, encoding="utf-8")


def test_a_failed_installer_a_kill_and_the_rerun(site, lab):
    unit = unit_for_lab(site)
    lab.world.faults.load([{"host": "ex1", "on": "install", "do": "exit", "code": 1603}])
    failed = site.run("apply", unit)
    assert "apply failed on ex1" in failed.subject
    assert "1603" in failed.subject
    assert "1603" in "".join(failed.body.splitlines()[:3])
    assert RERUN in failed.body
    assert "1603" in failed.attachments["record.html"]
    assert "CHANGE RECORD" in failed.attachments["output.txt"]
    assert failed.status == 2
    assert failed.mailer.returncode == 0

    service = site.service("apply", unit)
    process = service.start(subprocess.PIPE)
    lab.world.observers.append(
        lambda kind, facts: kind == "installer_started" and os.killpg(process.pid, signal.SIGKILL)
    )
    killed = site.finish(service, process)
    lab.world.observers.pop()
    assert "ex1 is OUT OF SERVICE" in killed.subject
    assert killed.subject.endswith("apply was killed")
    assert "1603" not in killed.body
    assert RERUN in killed.body

    unstarted = site.run("apply", unit_for_lab(site, "--vault-password-file", "missing"))
    assert unstarted.subject.startswith("Action needed: apply could not start: The vault password file")
    assert list(unstarted.attachments) == ["output.txt"]

    write(site, MAIL_FILE, "{")
    done = site.run("apply", unit)
    assert done.status == 0
    assert done.mailer.returncode == os.EX_TEMPFAIL
    assert done.subject.startswith("1 of 1 server updated: Security")
    assert "mail.json cannot be read" in done.body


def test_a_shutdown_ends_the_wait_for_the_window(site, lab):
    opens = datetime.now(UTC) + timedelta(days=2)
    window = f"mailops_exchange_start_after='{opens:%Y-%m-%d} 22:00 Asia/Tokyo' mailops_exchange_stop_after=+6h"
    service = site.service("apply", unit_for_lab(site, "-e", window))
    process = service.start(subprocess.PIPE)
    assert any(b"The run waits until then" in line for line in process.stdout)
    os.killpg(process.pid, signal.SIGTERM)
    result = site.finish(service, process)
    assert result.subject == "Action needed: apply was stopped before its maintenance window, and will not update"
    assert "22:00 Asia/Tokyo" in result.body
    assert "The run waits" not in result.body
    assert RERUN in result.body


def test_a_changed_password_is_named_as_the_cause_and_is_not_shown(site, lab):
    write(site, "password.yml", "ansible_password: hunter2\n")
    result = site.run("verify", unit_for_lab(site, "-e", "@password.yml"))
    assert result.subject.startswith("ex1 is UNREACHABLE; verify failed: ex1 does not accept user ")
    assert "hunter2" not in result.body + "".join(result.attachments.values())


@pytest.mark.parametrize(
    "content",
    ["$ANSIBLE_VAULT;1.1;AES256\n3132\n", "exadmin_pw: 'hunter2\nother: [\n", "exadmin_pw: !hunter2\n"],
    ids=["vault", "yaml", "tag"],
)
def test_variables_that_cannot_be_read(site, content):
    write(site, "inventory.yml", "exchange_servers: {hosts: {ex1: {ansible_host: 127.0.0.1}}}\n")
    write(site, "group_vars/all.yml", content)
    result = site.run("apply", site.unit())
    assert result.subject.startswith("Action needed: apply could not start: ")
    assert RERUN in result.body
    assert "hunter2" not in result.subject + result.body + result.attachments["output.txt"]


def test_a_broken_inventory_is_not_quoted(site):
    write(site, "inventory.yml", "exchange_servers:\n  vars:\n    exadmin_pw: hunter2\n   hosts: [\n")
    result = site.run("apply", site.unit())
    assert result.subject.startswith("Action needed: ")
    assert "inventory.yml, line 4" in result.body
    assert "hunter2" not in result.subject + result.body + "".join(result.attachments.values())


def test_the_list_of_builds_cannot_be_read(site):
    (site.folder / "documents").mkdir()
    result = site.run("catalogue", site.unit("-e", "catalogue_source=documents"))
    assert result.subject.startswith("Action needed: catalogue failed: ")
    assert "exchange@catalogue\n" in result.body
