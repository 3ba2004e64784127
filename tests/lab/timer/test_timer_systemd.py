# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The timer under a real systemd, with a real SMTP server: from the first mail to the removal, and the old units."""

import os
import re
import shutil
import sys
from datetime import UTC, date, datetime, timedelta

import pytest
import yaml

from ansible_collections.mailops.exchange.plugins.plugin_utils.settings.first_inventory import (
    CONFIGURATION_WITH_INVENTORY,
)
from ansible_collections.mailops.exchange.tests.lab.timer.container import ACCOUNT, CAN_BOOT, booted, wait_until
from ansible_collections.mailops.exchange.tests.support.playbooks.rehearsal import ROOT, serving, write
from ansible_collections.mailops.exchange.tests.support.services.mail_relay import Relay, attachments_of, body_of

pytestmark = pytest.mark.skipif(not CAN_BOOT, reason="systemd-nspawn boots systemd, and needs root")

ESTATE = {"speed": 0, "logon": "typed", "update": "exchange-newest-su", "hosts": {"ex1": {"product": "se"}}}
MANUALS = ROOT / "tests/lab/timer"
NAME = "mailops-exchange"
TIMERS = {f"{NAME}@{playbook}.timer" for playbook in ("ready", "apply", "verify")}
DAY = f"{datetime.now(UTC) + timedelta(days=3):%A}"
"""A day whose window is not open while the test runs."""


class Site:
    """The folder /opt/exchange after a first update, in a container, with a lab and a mail relay."""

    def __init__(self, container, lab, relay):
        self.container = container
        self.relay = relay
        self.folder = container.root / "opt/exchange"
        self.password = (lab.out / "connection-password").read_text(encoding="utf-8").strip()
        self.inventory = yaml.safe_load(lab.inventory.read_text(encoding="utf-8"))
        self.variables = self.inventory["all"]["children"]["exchange_servers"]["vars"]
        write(self.folder, "inventory.yml", self.inventory)
        (self.folder / "ansible.cfg").write_text(CONFIGURATION_WITH_INVENTORY, encoding="utf-8")
        (self.folder / "venv").symlink_to(sys.prefix)
        container.hand_over(self.folder)

    def as_account(self, command):
        return self.container.output(f"cd /opt/exchange && {command}", account=ACCOUNT)

    def timer(self, options):
        """Run the playbook. Return its output, and its command for root without sudo."""
        output = self.as_account(f"venv/bin/ansible-playbook mailops.exchange.timer {options}")
        return output, output.partition("\n  sudo ")[2]

    def wait_for_end(self, playbook):
        unit = f"{NAME}@{playbook}.service"
        wait_until(lambda: not self.container.show(unit, "Job"), f"the end of {unit}")


@pytest.fixture
def site(tmp_path, tmp_path_factory):
    names = [name for name in os.environ if name.startswith(("PYTHON", "TESTS_"))]
    environment = {name: os.environ[name] for name in names} | {"ANSIBLE_COLLECTIONS_PATH": str(ROOT / ".cache/tree")}
    environment["PYTHONPYCACHEPREFIX"] = "/var/cache"
    cache = tmp_path_factory.getbasetemp() / "container-cache"
    with (
        serving(tmp_path, ESTATE) as lab,
        Relay() as relay,
        booted(tmp_path / "root", lab.out, cache, environment) as container,
    ):
        yield Site(container, lab, relay)


def next_apply(output):
    """Return the date of apply in the playbook's output, as systemd shows it."""
    return re.search(r"(\w+ [\d-]+ [\d:]+)  apply", output)[1] + ":00 UTC"


def day_of_apply(output):
    """Return that date as a subject has it."""
    day = date.fromisoformat(next_apply(output).split()[1])
    return f"{day:%a} {day.day} {day:%b}"


def test_from_the_first_mail_to_the_removal(site):
    container, mails = site.container, site.relay.mails
    (container.root / "srv/password").write_text(site.password, encoding="utf-8")
    # An empty folder makes the reading of Microsoft's list fail, without any download.
    site.as_account("mkdir -p saved group_vars && echo 'catalogue_source: saved' > group_vars/all.yml")
    output, as_root = site.timer(
        f"""--connection-password-file /srv/password -e "timer_start='{DAY} 22:00 UTC' timer_catalogue=yes"""
        f""" timer_recipient=oncall@contoso.example timer_relay={site.relay.address} timer_override_reason=Seen" """
    )
    assert [mail["Subject"][:9] for mail in mails] == ["Test mail"]

    # Root installs nothing that the account has changed since.
    for file in (f"units/{NAME}@.service", "as-root.sh"):
        site.as_account(f"cp timer/{file} kept && echo '# changed' >> timer/{file}")
        status, said = container.run(as_root)
        assert status != 0
        assert "FAILED" in said
        assert not list(container.units.glob("mailops*"))
        site.as_account(f"mv kept timer/{file}")

    container.output(as_root)
    assert container.timers() == TIMERS
    assert container.show(f"{NAME}@apply.timer", "NextElapseUSecRealtime") == next_apply(output)
    assert all(file.stat().st_uid == 0 and not file.is_symlink() for file in container.units.glob("mailops*"))
    site.wait_for_end("ready")
    _test_mail, catalogue, ready = mails
    assert "microsoft-builds.yml was not written" in " ".join(body_of(catalogue).split()), body_of(catalogue)
    assert ready["Subject"].startswith(f"Ready for {day_of_apply(output)}: Security update"), body_of(ready)
    assert site.password not in body_of(ready) + "".join(attachments_of(ready).values())
    assert site.password not in container.output("journalctl --no-pager; cat /etc/systemd/system/mailops*.service")

    # A killed run sends its mail, and while it runs, the timer cannot be removed.
    container.output(f"systemctl start --no-block {NAME}@apply")
    run_output = f"/run/{NAME}-apply/output.txt"
    wait_until(lambda: container.run(f"grep -q 'window begins' {run_output}")[0] == 0, "the run's wait")
    _output, removal = site.timer("-e timer_state=absent")
    status, said = container.run(removal)
    assert status != 0
    assert "apply.service is running" in said
    assert container.timers() == TIMERS
    container.output(f"systemctl kill --signal=KILL {NAME}@apply")
    site.wait_for_end("apply")
    assert len(mails) == 4, body_of(mails[-1])
    assert "killed" in mails[-1]["Subject"], body_of(mails[-1])

    # So does a run that cannot start.
    container.output("mv /opt/exchange /opt/moved")
    assert container.run(f"systemctl start {NAME}@verify")[0] != 0
    container.output("mv /opt/moved /opt/exchange")
    assert len(mails) == 5
    assert "could not start" in mails[-1]["Subject"]
    assert "/opt/exchange" in body_of(mails[-1])

    container.output(removal)
    assert container.timers() == set()
    assert not list(container.units.rglob("mailops*.timer"))
    assert [path.name for path in site.folder.glob("group_vars/*")] == ["all.yml"]
    assert not (site.folder / "timer").exists()


def test_the_units_of_earlier_manuals_work_until_they_are_replaced(site):
    container = site.container
    (container.root / "srv/exchange").symlink_to("/opt/exchange")
    manual = {file.name: file.read_bytes() for file in MANUALS.glob("manual-1.3.0/exchange@*")}
    # Both manuals have the same names.
    manual |= {f"older-{file.name}": file.read_bytes() for file in MANUALS.glob("manual-1.2.0/*")}
    for name, content in manual.items():
        (container.units / name).write_bytes(content)
    old_timers = {name for name in manual if name.endswith(".timer")}
    container.output(f"systemctl daemon-reload && systemctl enable --now {' '.join(old_timers)}")
    # Stands in for the program mail.
    (container.root / "programs/mail").write_text('#!/bin/sh\n{ echo "$2"; cat; } > /tmp/mail\n', encoding="utf-8")
    (container.root / "programs/mail").chmod(0o755)
    settings = yaml.safe_load((MANUALS / "manual-1.3.0/settings.yml").read_text(encoding="utf-8"))
    # The lab's servers have no Windows Update.
    site.variables |= {**settings, "mailops_exchange_update": "exchange-newest-su"}
    write(site.folder, "inventory.yml", site.inventory)
    write(site.folder / "group_vars/all", "vault.yml", {"vault_exadmin_password": site.password})
    container.hand_over(site.folder)
    vault = "--vault-password-file .vault-password"
    site.as_account(
        f"(umask 077 && echo by-hand > .vault-password) && venv/bin/ansible-vault encrypt {vault} group_vars/all/*"
    )

    def assert_works(old_service):
        container.run(f"rm -f /tmp/mail; systemctl start {old_service}@plan")
        mail = container.output("cat /tmp/mail")
        assert mail.startswith("Exchange plan: success\n"), mail
        assert "Europe/Berlin" in mail, mail

    assert_works("older-exchange")
    output, as_root = site.timer(
        f"{vault} -e 'timer_recipient=oncall@contoso.example timer_relay={site.relay.address}'"
    )
    assert "Window: Saturday 22:00 Europe/Berlin to +6h" in output
    assert not (site.folder / "group_vars/exchange_servers").exists()
    assert_works("exchange")

    container.output(as_root)
    assert container.timers() == TIMERS == {link.name for link in container.units.glob("*.wants/*.timer")}
    assert {name: (container.units / name).read_bytes() for name in manual} == manual
    site.wait_for_end("ready")
    assert site.relay.mails[-1]["Subject"].startswith(f"Ready for {day_of_apply(output)}: Security update")

    # Another window takes effect with root's command, and starts no run.
    output, as_root = site.timer(f"""-e "timer_start='{DAY} 01:30 UTC'" """)
    container.output(as_root)
    assert container.show(f"{NAME}@apply.timer", "NextElapseUSecRealtime") == next_apply(output)
    assert not container.output("systemctl list-jobs --no-legend")
    assert len(site.relay.mails) == 2


def test_the_units_of_release_1_4_0_keep_their_dates_and_a_rerun_brings_them_up_to_date(site):
    container, mails = site.container, site.relay.mails
    shutil.copytree(MANUALS / "release-1.4.0", site.folder, dirs_exist_ok=True)
    shutil.copytree(site.folder / "timer/units", container.units, dirs_exist_ok=True)
    mail_file = site.folder / "timer/mail.json"
    mail_file.write_text(mail_file.read_text().replace("relay.contoso.example:25", site.relay.address))
    write(site.folder / "group_vars/exchange_servers", "password.yml", {"ansible_password": site.password})
    container.hand_over(site.folder)
    container.output(f"systemctl daemon-reload && systemctl enable --now {' '.join(TIMERS)}")

    def next_update():
        """Return the date that systemd has. Berlin's 22:00 is on the same day in UTC."""
        day = date.fromisoformat(container.show(f"{NAME}@apply.timer", "NextElapseUSecRealtime").split()[1])
        return f"{day:%a} {day.day} {day:%b}"

    # The old units get the right date, and another attempt at a busy relay.
    before = next_update()
    site.relay.busy["DATA"] = 1
    container.run(f"systemctl start {NAME}@ready")
    (ready,) = mails
    assert ready["Subject"].startswith(f"Ready for {before}: Security update"), body_of(ready)

    output, as_root = site.timer("")
    assert "keep their old dates" in output
    assert len(mails) == 1
    container.output(as_root)
    assert next_update() == before
    restrictions = [container.show(f"{NAME}@ready", name) for name in ("PrivateTmp", "LimitCORE", "NoNewPrivileges")]
    assert restrictions == ["yes", "0", "no"]

    # Stands in for a sendmail that returns at once, and delivers in the background.
    sendmail = container.root / "programs/sendmail"
    deliver = "sleep 3; mv /opt/exchange/queued /opt/exchange/sent"
    sendmail.write_text(f"#!/bin/sh\ncat >/opt/exchange/queued\nsetsid sh -c '{deliver}' <&- >&- 2>&- &\n")
    sendmail.chmod(0o755)
    output, as_root = site.timer("-e 'timer_delay=yes timer_relay=sendmail'")
    container.output(as_root)
    assert next_update() == day_of_apply(output) != before
    wait_until((site.folder / "sent").exists, "the test mail")
    container.run(f"systemctl start {NAME}@ready")
    assert f"Subject: Ready for {next_update()}: Security update" in (site.folder / "sent").read_text()
