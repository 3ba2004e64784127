# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""One inventory, written for ansible.windows with Kerberos and become, serves that collection and this one.

Real are Ansible's connections, both collections, the KDC and PowerShell 7. What needs Windows itself cannot run here.
"""

import json
import os
import subprocess
from collections.abc import Iterator
from dataclasses import dataclass
from datetime import datetime
from pathlib import Path
from typing import Any

import pytest

from ansible_collections.mailops.exchange.lab.estate.loader import complete
from ansible_collections.mailops.exchange.lab.rehearsal.inventory import AUTHORITY, inventory, write_files
from ansible_collections.mailops.exchange.lab.rehearsal.simulation import Lab

from ...support.playbooks.rehearsal import LIMIT, ROOT, write
from ...support.services import kdc
from ...support.services.powershell_engine import program
from ...support.services.powershell_windows import with_powershell

for library in ("gssapi", "krb5", "kerberos"):
    pytest.importorskip(library, reason="Kerberos' libraries are not there (make kerberos)")
pytestmark = [
    pytest.mark.skipif(bool(kdc.missing()) or not kdc.program("kinit"), reason="no KDC (Debian: krb5-kdc, krb5-user)"),
    pytest.mark.skipif(program() is None, reason="no pwsh (make powershell, or PowerShell 7 on the PATH)"),
    pytest.mark.skipif(
        not (ROOT / ".cache/tree/ansible_collections/ansible/windows").is_dir(),
        reason="no ansible.windows (make setup)",
    ),
]

USER = "exsetup@CONTOSO.EXAMPLE"
BECOME = {"ansible_become": True, "ansible_become_method": "runas", "ansible_become_user": "SYSTEM"}
ESTATE: dict[str, Any] = {
    "speed": 0,
    "weather": "calm",
    "logon": "typed",
    "update": "exchange-2026-10-su",
    "hosts": {"ex1": {"product": "se"}, "ex2": {"product": "se"}},
    "dags": {"DAG1": {"members": ["ex1", "ex2"], "witness": "fs1", "databases": {"DB01": {"copies": ["ex1", "ex2"]}}}},
}
# runas needs the API of Windows.
AS_IT_IS = {"vars": {"ansible_become": False}}
TASKS = [
    {"ansible.windows.win_ping": {"data": "{{ inventory_hostname }}"}, "register": "ping", **AS_IT_IS},
    {"ansible.builtin.assert": {"that": "ping.ping == inventory_hostname"}},
]
#: These end in PowerShell, at the first thing that only Windows has.
BEYOND_LINUX = [
    {"ansible.windows.win_ping": {}, "ignore_errors": True},
    {"microsoft.ad.object_info": {"identity": "CN=x"}, "ignore_errors": True, **AS_IT_IS},
]


@dataclass
class Site:
    """A company's folder, and the lab behind its inventory."""

    lab: Lab
    folder: Path

    def play(self, *arguments: str, password: str | None = "") -> tuple[int, str]:
        """Run a playbook with a typed password, by default the right one. None: without one."""
        (self.folder / "typed").write_text(password or self.lab.password("exsetup"), encoding="utf-8")
        typed = [] if password is None else ["--connection-password-file", "typed"]
        environment = {"ANSIBLE_HOME": str(self.folder / "home"), "no_proxy": "*", "PWD": str(self.folder)}
        done = subprocess.run(
            ["ansible-playbook", "-i", "inventory.yml", *typed, *arguments],
            cwd=self.folder,
            env={**os.environ, **environment, "ANSIBLE_CALLBACKS_ENABLED": "mailops.exchange.change_record"},
            stdin=subprocess.DEVNULL,
            capture_output=True,
            text=True,
            timeout=LIMIT,
        )
        return done.returncode, done.stdout + done.stderr


@pytest.fixture(params=["psrp", "winrm"])
def site(request: pytest.FixtureRequest, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Iterator[Site]:
    with Lab(complete(ESTATE)) as lab:
        write_files(lab, tmp_path / "lab")
        ours = inventory(lab, tmp_path / "lab")["all"]["children"]["exchange_servers"]
        hosts = {name: {"ansible_host": host.address} for name, host in lab.world.hosts.items()}
        authority = str(tmp_path / "lab" / AUTHORITY)

        connection = {
            "psrp": {"ansible_psrp_auth": "kerberos", "ansible_psrp_ca_cert": authority},
            "winrm": {
                "ansible_winrm_transport": "kerberos",
                "ansible_winrm_ca_trust_path": authority,
                "ansible_winrm_kinit_env_vars": ["KRB5_CONFIG"],
                # The lab answers only when PowerShell has ended, which takes over 30 seconds on a busy machine.
                "ansible_winrm_read_timeout_sec": LIMIT,
            },
        }[request.param]
        company = {"ansible_connection": request.param, "ansible_port": lab.https_port, "ansible_user": USER}
        write(
            tmp_path,
            "inventory.yml",
            {"windows": {"hosts": hosts}, "exchange_servers": {"hosts": dict.fromkeys(hosts)}},
        )
        write(tmp_path / "group_vars", "windows.yml", company | connection)
        write(tmp_path / "group_vars", "all.yml", BECOME)

        # The update, and what leads to the lab's ports, clock and packages.
        added = {name: value for name, value in ours["vars"].items() if name.startswith("mailops_")}
        added["mailops_exchange_shell"] = {**added["mailops_exchange_shell"], "transport": "kerberos"}
        write(tmp_path / "group_vars", "exchange_servers.yml", added | {"mailops_exchange_smb_port": lab.smb_port})
        addresses = [lab.controller_address, *(host.address for host in lab.world.hosts.values())]
        services = [f"{kind}/{each}" for kind in ("HTTP", "host", "WSMAN", "ldap", "cifs") for each in addresses]
        (tmp_path / "kdc").mkdir()
        with (
            kdc.realm(tmp_path / "kdc", "CONTOSO.EXAMPLE", {"exsetup": lab.password("exsetup")}, services) as realm,
            with_powershell(lab, tmp_path / "pwsh"),
        ):
            for name, value in realm.environment.items():
                monkeypatch.setenv(name, value)
            yield Site(lab, tmp_path)

        assert lab.trouble == []


@pytest.mark.explore(release=["psrp"])
def test_the_inventory_works_with_an_ansible_windows_playbook(site: Site) -> None:
    write(site.folder, "site.yml", [{"hosts": "ex1", "gather_facts": False, "tasks": TASKS + BEYOND_LINUX}])
    status, said = site.play("site.yml")
    assert status == 0, said
    assert "CreateProcessAsUser" in said, said
    assert "The ActiveDirectory module failed to load" in said, said


@pytest.mark.explore(release=["winrm"])
def test_the_inventory_works_with_ansible_windows_in_a_hook_of_apply(site: Site) -> None:
    write(site.folder, "hook.yml", TASKS)
    hooks = {"mailops_exchange_hooks": {"after_installation": str(site.folder / "hook.yml")}}
    # The wait for the window runs a module on the control node, where become of group_vars/all must not count.
    wait = "{{ 0 if exchange_roll_current.turns is defined else 1 }}"
    window = {"mailops_exchange_start_after": f"{datetime.now():%Y-%m-%d %H:%M}", "exchange_roll_wait": wait}
    status, said = site.play("mailops.exchange.apply", "-e", json.dumps(hooks | window))
    assert status == 0, said[-5000:]
    assert said.count("All assertions passed") == 2
    assert "ok: [ex1 -> localhost] => (item=0)" in said
    referee = site.lab.world.referee.report()
    assert referee["violations"] == []
    assert referee["installations"] == {"ex1": 1, "ex2": 1}


@pytest.mark.parametrize("site", ["psrp"], indirect=True)
def test_a_missing_or_wrong_password_is_said_at_once_after_a_run(site: Site) -> None:
    changed = site.folder / "home/mailops.exchange/changed-hosts"
    changed.mkdir(parents=True)
    for host in site.lab.world.hosts.values():
        (changed / host.address).touch()
    begun = site.lab.world.clock.now()
    for password, logon, words in (
        (None, "kerberos", "Add -k"),
        ("mistyped", "kerberos", "the password is wrong"),
        ("mistyped", "ntlm", "does not accept user"),
    ):
        status, said = site.play("mailops.exchange.verify", "-e", f"ansible_psrp_auth={logon}", password=password)
        assert status, said
        assert words in " ".join(said.split()), said
    assert site.lab.world.clock.now() - begun < 20
