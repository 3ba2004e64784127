# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A rehearsal reaches only its own lab. A second lab stands in for the site's real servers."""

import json

import pytest

from ansible_collections.mailops.exchange.lab.estate.loader import complete
from ansible_collections.mailops.exchange.lab.rehearsal.confinement import read_refusals
from ansible_collections.mailops.exchange.lab.rehearsal.inventory import inventory
from ansible_collections.mailops.exchange.lab.rehearsal.run import Request, rehearse
from ansible_collections.mailops.exchange.lab.rehearsal.simulation import Lab
from ansible_collections.mailops.exchange.tests.support.playbooks.rehearsal import write

ESTATE = {"speed": 0, "weather": "calm", "update": "exchange-2026-10-su", "hosts": {"ex1": {"product": "se"}}}
ACCOUNT = ("ansible_user", "ansible_password")
NO_CALL = "received no call"


@pytest.fixture
def real(tmp_path):
    """Yield the variables of the real ex1, and fail if any call has reached its lab."""
    with Lab(complete({**ESTATE, "seed": 77})) as lab:
        group = inventory(lab, tmp_path)["all"]["children"]["exchange_servers"]
        names = (*ACCOUNT, "mailops_exchange_shell", "mailops_exchange_directory")
        yield group["hosts"]["ex1"] | {name: group["vars"][name] for name in names}
        assert lab.world.journal.entries == []


def run(folder, tasks, *arguments, variables=None):
    """Rehearse a play, and return the exit status, the lab's last line, and the calls that it has received."""
    play = {"hosts": "exchange_servers", "gather_facts": False, "vars": variables or {}, "tasks": tasks}
    playbook = str(write(folder, "site.yml", [play]))
    request = Request(write(folder, "estate.yml", ESTATE), folder / "out", extra=arguments, own_playbook=playbook)
    lines = []
    status = rehearse(request, lines.append)
    journal = (request.out / "journal.jsonl").read_text().splitlines()
    return status, lines[-1], [json.loads(line)["call"] for line in journal]


def echo(word, **keywords):
    return {"ansible.builtin.raw": f"echo {word}", **keywords}


@pytest.mark.ci
def test_the_lab_outranks_the_site_only_for_its_own_servers(tmp_path, real):
    (tmp_path / "host_vars").mkdir()
    write(tmp_path, "host_vars/ex1.yml", real)
    monitor = {"ansible_connection": "local", "ansible_host": "localhost", "ansible_user": "nagios"}
    further = write(tmp_path, "hosts.yml", {"all": {"hosts": {"ex1": real, "monitor": monitor}}})
    address = real["ansible_host"]
    tasks = [
        echo("play"),
        {"ansible.builtin.set_fact": {"mailops_exchange_host": address}},
        echo("fact"),
        echo("delegate", delegate_to="EX1.site.invalid"),
        # The lab runs no PowerShell, so only the call counts.
        echo("own", vars={"ansible_connection": "winrm", "ansible_winrm_host": address}, failed_when=False),
        {"mailops.exchange.database_info": {"servers": ["ex1.site.invalid"]}},
        echo("{{ hostvars.monitor.ansible_user }} >" + str(tmp_path / "called"), delegate_to="monitor"),
    ]
    status, last_line, calls = run(tmp_path, tasks, "-i", str(further), variables={"ansible_host": address})
    assert status == 0
    assert NO_CALL not in last_line
    assert (tmp_path / "called").read_text() == "nagios\n"
    for word in ("echo play", "echo fact", "echo delegate", "-EncodedCommand", "Get-MailboxDatabase"):
        assert any(word in call for call in calls), word


def test_the_collection_refuses_addresses_outside_the_lab(tmp_path, real):
    other = {**real, "ansible_connection": "mailops.exchange.winrm"}
    further = write(tmp_path, "hosts.yml", {"all": {"hosts": {"other": other}}})
    tasks = [
        {"mailops.exchange.database_info": real["mailops_exchange_shell"], "ignore_errors": True},
        {"mailops.exchange.directory_info": real["mailops_exchange_directory"], "ignore_errors": True},
    ]
    tasks = [*({**task, "ignore_unreachable": True} for task in tasks), echo("other", delegate_to="other")]
    assert run(tmp_path, tasks, "-i", str(further))[0] == 2
    assert len(read_refusals(tmp_path / "out")) == len(tasks)


@pytest.mark.parametrize("group", ["exchange_controllers", "mail"])
def test_a_server_that_the_estate_lacks_is_refused_before_any_task(tmp_path, real, group, capfd):
    further = write(tmp_path, "hosts.yml", {group: {"hosts": {"ex9": real}}})
    status, last_line, calls = run(tmp_path, [echo("first")], "-i", str(further), "-e", "mailops_exchange_hosts=mail")
    assert status == 2
    assert NO_CALL in last_line
    assert calls == []
    assert "ex9" in capfd.readouterr().err


def test_a_syntax_check_succeeds_without_a_call(tmp_path):
    status, last_line, _calls = run(tmp_path, [echo("never")], "--syntax-check")
    assert status == 0
    assert NO_CALL in last_line


def test_the_metrics_and_confirmations_of_the_site_stay_as_they_are(tmp_path):
    site = tmp_path / "site"
    metrics = write(site, "exchange.prom", "real")
    (site / "mailops-exchange-confirmations.json").write_text('{"release_notes": []}')
    hosts = write(site, "hosts.yml", {"exchange_servers": {"vars": {"mailops_exchange_metrics": str(metrics)}}})
    playbook = write(
        site, "site.yml", [{"import_playbook": f"mailops.exchange.{name}"} for name in ("confirm", "verify")]
    )
    before = {path.name: path.read_bytes() for path in site.iterdir()}
    arguments = ("-i", str(hosts), "-e", "backup=system_state who=Rossi")
    request = Request(
        write(tmp_path, "estate.yml", ESTATE), tmp_path / "out", extra=arguments, own_playbook=str(playbook)
    )
    rehearse(request)
    assert {path.name: path.read_bytes() for path in site.iterdir()} == before
    assert before.keys() - {path.name for path in request.out.rglob("*")} == {hosts.name, playbook.name}
