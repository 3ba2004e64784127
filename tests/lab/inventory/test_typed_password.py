# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A run also works if the password is typed or comes from a Machine credential of AWX, and is in no variable."""

import json
from pathlib import Path
from typing import Any

import pytest
import yaml

from ansible_collections.mailops.exchange.tests.support.playbooks.awx_jobs import Jobs
from ansible_collections.mailops.exchange.tests.support.playbooks.rehearsal import Run, rehearse, serving

# The Edge Transport server comes first. It sends the requests that concern all servers, but belongs to no domain.
MIXED: dict[str, Any] = {
    "update": ["exchange2003-sp2", "exchange-2026-10-su"],
    "speed": 0,
    "logon": "typed",
    "hosts": {
        "a1": {"product": "se", "role": "edge"},
        "mbx1": {"channel": "rpc"},
        "ex1": {"product": "se"},
        "ex2": {"product": "se"},
    },
    "dags": {"DAG1": {"members": ["ex1", "ex2"], "databases": {"DB01": {"copies": ["ex1", "ex2"]}}}},
}


def test_one_account_does_everything_on_servers_of_several_versions(tmp_path: Path, monkeypatch: Any) -> None:
    # With any argument, a rehearsal would put the password into a variable.
    monkeypatch.setenv("ANSIBLE_VERBOSITY", "3")
    run = rehearse(tmp_path, MIXED)
    assert run.status == 0, run.output[-3000:]
    assert run.record["outcome"] == "done", run.output[-3000:]
    assert run.referee["violations"] == [], run.output[-3000:]
    inventory = yaml.safe_load((tmp_path / "run/inventory.yml").read_text(encoding="utf-8"))["all"]["children"]
    assert "password" not in json.dumps([group["vars"] for group in inventory.values()])
    assert not (tmp_path / "run/connection-password").exists()


def test_a_machine_credential_gives_it_as_awx_does(tmp_path: Path) -> None:
    estate = {"update": "exchange-2026-10-su", "speed": 0, "logon": "typed", "hosts": {"ex1": {"product": "se"}}}
    with serving(tmp_path, estate) as lab:
        typed = (lab.out / "connection-password").read_text(encoding="utf-8")
        found = yaml.safe_load(lab.inventory.read_text(encoding="utf-8"))
        for group in found["all"]["children"].values():
            group["vars"].pop("ansible_user", None)
        lab.inventory.write_text(yaml.safe_dump(found), encoding="utf-8")
        (lab.out / "connection-password").unlink()
        job = Jobs(lab, tmp_path).run("apply", {}, credential=(r"CONTOSO\exsetup", typed))
    assert job.status == "successful", job.output
    assert "Security update of October 2026: done" in job.output, job.output
    assert typed not in json.dumps(job.events)


def test_maintenance_tries_the_password_of_a_credential_for_no_other_account(tmp_path: Path) -> None:
    """This includes a server that only answers requests for the one in maintenance."""
    with serving(tmp_path, {"speed": 0, "logon": "typed", "hosts": {"ex1": {"product": "se"}}}) as lab:
        found = yaml.safe_load(lab.inventory.read_text(encoding="utf-8"))
        user = r"CONTOSO\exsetup"
        found["all"]["children"]["exchange_servers"]["hosts"]["ex2"] = {"ansible_user": r"CONTOSO\exother"}
        lab.inventory.write_text(yaml.safe_dump(found), encoding="utf-8")
        job = Jobs(lab, tmp_path).run("maintenance", {"maintenance_server": "ex1"}, credential=(user, "Zirkel-17"))
        assert job.status == "failed"
        assert lab.calls == []
    said = " ".join(job.output.split())
    assert rf"the inventory specifies CONTOSO\exother for ex2, but AWX has the password of {user}" in said, job.output


def test_a_mistake_in_the_settings_keeps_no_server_out_of_service(tmp_path: Path) -> None:
    with serving(tmp_path, {"speed": 0, "hosts": {"ex1": {"product": "se"}, "ex2": {"product": "se"}}}) as lab:

        def maintain(state: str) -> Run:
            return lab.play("maintenance", "--limit", "ex1", "-e", f"maintenance={state}")

        assert maintain("entered").status == 0
        found = yaml.safe_load(lab.inventory.read_text(encoding="utf-8"))
        hosts = found["all"]["children"]["exchange_servers"]["hosts"]
        hosts["ex1"]["mailops_exchange_home"], hosts["ex2"]["mailops_exchange_queue_timeout"] = "west", "ten"
        lab.inventory.write_text(yaml.safe_dump(found), encoding="utf-8")
        assert maintain("left").status == 0
        refused = maintain("entered")
        assert refused.status != 0
        assert "mailops_exchange_home is 'west'" in " ".join(refused.output.split())


@pytest.mark.parametrize(
    ("hosts", "user", "refused"),
    [
        pytest.param(
            {"a1": {"product": "se"}, "a2": {"channel": "rpc"}},
            "exsetup@contoso.example",
            "",
        ),
        ({"a2": {"channel": "rpc"}}, "exsetup", "no domain"),
    ],
)
def test_a_name_in_another_form(tmp_path: Path, hosts: dict[str, Any], user: str, refused: str) -> None:
    estate = {
        "update": [*(["exchange-2026-10-su"] if "a1" in hosts else []), "exchange2003-sp2"],
        "speed": 0,
        "logon": "typed",
        "controllers": {"dc1": {"channel": "rpc"}},
        "hosts": hosts,
    }
    # In a rehearsal, the lab's account would outrank this one.
    with serving(tmp_path, estate) as lab:
        password_file = str(lab.out / "connection-password")
        run = lab.play("apply", "-e", f"ansible_user={user}", "--connection-password-file", password_file)
    problems = [each["what"] for each in run.record.get("problems", [])]
    assert (run.record["outcome"], len(problems)) == (("refused", 1) if refused else ("done", 0)), run.output[-3000:]
    assert refused in "".join(problems)
