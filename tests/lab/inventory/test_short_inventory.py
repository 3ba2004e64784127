# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""An inventory can be a few lines that read the directory, and hosts can have different accounts."""

import json
import os
import re
import subprocess
import sys
from pathlib import Path
from typing import Any

from ansible_collections.mailops.exchange.lab.estate.loader import complete
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import Bench, bench
from ansible_collections.mailops.exchange.tests.support.playbooks.rehearsal import ROOT

GROUP: dict[str, Any] = {
    "update": "exchange-2026-10-su",
    "speed": 0,
    "hosts": {"ex1": {"product": "2019"}, "ex2": {"product": "2019"}},
    "dags": {"DAG1": {"members": ["ex1", "ex2"], "databases": {"DB01": {"copies": ["ex1", "ex2"]}}}},
}
#: Settings that differ in the lab: addresses, the speed of time, and the missing Kerberos.
ONLY_HERE = re.compile(
    r"ansible_(host|port)|mailops_exchange_(share|time_scale|poll|web_port|shell|catalogue|statements|update).*"
)


def written(lab: Bench, folder: Path) -> dict[str, Any]:
    """Return the guide's inventory, with the lab's domain controller, as ansible-inventory lists it."""
    guide = (ROOT / "docs" / "inventory.md").read_text(encoding="utf-8")
    (text,) = re.findall(r"```yaml\n(# estate\.exchange_directory\.yml\n.*?)```", guide, re.DOTALL)
    assert len([line for line in text.splitlines() if not line.startswith("#")]) <= 12
    there = {"ldap://dc1.contoso.example": f"ldap://{lab.lab.controller_address}:{lab.lab.ldap_port}"}
    there["exadmin@CONTOSO.EXAMPLE"] = "exsetup@contoso.example"
    for guide_has, lab_has in there.items():
        text = text.replace(guide_has, lab_has)
    path = folder / "estate.exchange_directory.yml"
    path.write_text(text, encoding="utf-8")
    command = [str(Path(sys.executable).parent / "ansible-inventory"), "-i", str(path), "--list"]
    password = lab.lab.password("exsetup")
    given = os.environ | {"EXADMIN_PASSWORD": password}
    done = subprocess.run(command, capture_output=True, text=True, env=given, timeout=120, check=True)
    # ansible-inventory does not evaluate templates, and marks texts that must never be taken for one.
    listed = re.sub(r"\{\{ lookup\(.*?\) \}\}", password, done.stdout)
    return dict(json.loads(listed, object_hook=lambda each: each.get("__ansible_unsafe", each)))


def test_the_few_lines_of_the_guide_update_an_availability_group(tmp_path: Path) -> None:
    with bench(complete(GROUP), tmp_path) as lab:
        listed = written(lab, tmp_path)
        assert listed["exchange_dag_dag1"]["hosts"] == ["ex1", "ex2"]
        usual = lab._inventory["all"]["children"]["exchange_servers"]
        hosts = {}
        for name, own in listed["_meta"]["hostvars"].items():
            here = {**usual["vars"], **usual["hosts"][name]}
            hosts[name] = own | {key: value for key, value in here.items() if ONLY_HERE.fullmatch(key)}
            # The guide's user, name@REALM, means Kerberos.
            hosts[name]["mailops_exchange_transport"] = "ntlm"
        groups = {"exchange_servers": {"hosts": hosts}, "exchange_controllers": {"hosts": {}}}
        lab._inventory = {"all": {"children": groups}}
        run = lab.run()
        assert run.outcome == "done", run.record["problems"]
        assert lab.world.referee.report()["violations"] == [], run.record["problems"]
        assert {host.exchange_build for host in lab.world.hosts.values()} == {"15.2.1748.55"}


def test_the_cmdlets_are_asked_with_an_account_of_a_server_that_has_them(tmp_path: Path) -> None:
    """The first server sends requests that concern all servers, but has an older Exchange and another account."""
    mixed = {**GROUP, "hosts": {"a1": {"service_pack": 2}, **GROUP["hosts"]}}
    mixed["update"] = ["exchange2003-sp2", GROUP["update"]]
    with bench(complete(mixed), tmp_path) as lab:
        servers = lab._inventory["all"]["children"]["exchange_servers"]
        shell = servers["vars"].pop("mailops_exchange_shell")
        way = {key: value for key, value in shell.items() if key not in ("user", "password")}
        for name, host in servers["hosts"].items():
            host["mailops_exchange_shell"] = way
            if name != "a1":
                host |= {"ansible_user": shell["user"], "ansible_password": shell["password"]}
        run = lab.run(check=True)
        assert run.outcome == "planned", run.record["problems"]
        assert set(run.plan["turns"]) == {"ex1", "ex2"}


def test_the_local_shell_of_the_first_server_is_not_started_on_another(tmp_path: Path) -> None:
    """The first server has no cmdlets, so another one is asked for the whole organization."""
    mixed = {**GROUP, "weather": "calm", "hosts": {"a1": {"product": "2019", "role": "edge"}, **GROUP["hosts"]}}
    with bench(complete(mixed), tmp_path) as lab:
        lab._inventory["all"]["children"]["exchange_servers"]["hosts"]["a1"]["mailops_exchange_cmdlets"] = "local"
        run = lab.run("preflight")
    assert run.record["gates"], run.record["problems"]
    assert "exchange_cmdlets.ps1" not in str(run.calls)
