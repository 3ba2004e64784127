# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The generated service sends a mail even if nothing of the installation works."""

import json
import shutil
import subprocess
import sys

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.timer import last_resort
from ansible_collections.mailops.exchange.tests.support.playbooks.timer_site import Site
from ansible_collections.mailops.exchange.tests.support.services.mail_relay import Relay


@pytest.fixture
def site(tmp_path):
    with Relay() as relay:
        yield Site(tmp_path, relay)


@pytest.mark.skipif(not shutil.which("systemd-analyze"), reason="systemd-analyze is not installed")
def test_systemd_accepts_the_unit(site):
    (site.home / "exchange@.service").write_text(site.unit("-e", "a=\n[Unit]\x1b"), encoding="utf-8")
    command = ["systemd-analyze", "verify", site.home / "exchange@apply.service"]
    done = subprocess.run(command, capture_output=True, text=True, check=False)
    # An unknown key is only a warning.
    assert done.returncode == 0
    assert done.stdout + done.stderr == ""


@pytest.mark.ci
@pytest.mark.parametrize("missing", [".", "venv"])
def test_a_missing_folder_or_environment_is_mailed(site, missing):
    unit = site.unit()
    (site.folder / missing).rename(site.home / "elsewhere")
    result = site.run("apply", unit)
    assert result.subject == "Action needed: exchange@apply.service could not start"
    assert "Exchange 100% $A ${B} %i" in result.body.splitlines()[0]
    assert result.body.endswith("systemctl start --no-block exchange@apply.service\n")
    assert "No such file" in result.attachments["output.txt"]
    assert result.mailer.returncode == 1


def test_an_environment_that_breaks_during_the_run_gives_no_false_result(site):
    (site.folder / "venv").unlink()
    program = site.folder / "venv/bin/ansible-playbook"
    program.parent.mkdir(parents=True)
    script = '#!/bin/sh\ntouch "$MAILOPS_EXCHANGE_RUN_FOLDER/started"; echo "ansible_password: hunter2"\n'
    program.write_text(script, encoding="utf-8")
    program.chmod(0o755)
    result = site.run("apply", site.unit())
    assert result.subject == "Result of exchange@apply.service is UNKNOWN: check the servers"
    assert "hunter2" not in result.body + result.attachments["output.txt"]
    assert result.status == 0
    assert result.mailer.returncode == 1


@pytest.mark.ci
def test_the_mailer_ends_only_after_a_sendmail_that_delivers_in_the_background(tmp_path):
    sendmail = tmp_path / "sendmail"
    script = '#!/bin/sh\ncat >"$0.queue"\nsetsid sh -c \'sleep 1; mv "$0.queue" "$0.sent"\' "$0" <&- >&- 2>&- &\n'
    sendmail.write_text(script, encoding="utf-8")
    sendmail.chmod(0o755)
    settings = json.dumps({"recipients": ["oncall@contoso.example"], "sender": "a@contoso.example", "host": ""})
    command = [sys.executable, "-I", last_resort.__file__, tmp_path, "exchange@apply.service", settings]
    subprocess.run(command, env={"PATH": f"{tmp_path}:/usr/bin:/bin"}, check=True)
    assert "could not start" in (tmp_path / "sendmail.sent").read_text(encoding="utf-8")
