# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Each playbook does no more on a server than docs/security.md says."""

import re
import socket
from base64 import b64encode
from ipaddress import ip_address
from pathlib import Path
from typing import Any

import pytest

from ansible_collections.mailops.exchange.lab.estate.loader import complete
from ansible_collections.mailops.exchange.lab.rehearsal.simulation import Lab
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.directory import controller, ldap_connection
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.directory.ldap_errors import DirectoryError
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.installer.shares import why_share_is_unreadable
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts import sockets
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.errors import Unreadable
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.winrm import session as winrm_session
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.winrm.wmi import requests
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.winrm.wmi.session import WindowsSession
from ansible_collections.mailops.exchange.tests.lab.security.kept_files import kept
from ansible_collections.mailops.exchange.tests.support.estates.forest import forest
from ansible_collections.mailops.exchange.tests.support.faults import administrator
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import Bench, bench
from ansible_collections.mailops.exchange.tests.support.playbooks.rehearsal import ROOT, serving
from ansible_collections.mailops.exchange.tests.support.sessions.action_runner import StandingClock
from ansible_collections.mailops.exchange.tests.support.sessions.winrm_lab import TODAY, begin, opened

ESTATE = {"speed": 0, "weather": "calm", "update": "exchange-2026-10-su", "hosts": {"ex1": {"product": "se"}}}
POWERSHELL = "powershell.exe"
PAGE = " ".join((ROOT / "docs/security.md").read_text(encoding="utf-8").split())


def installed(lab: Bench) -> set[str]:
    """Return the server's scheduled tasks and services, without those that Windows creates for each logon."""
    host = lab.world.hosts["ex1"]
    return {*host.tasks, *(name for name in host.services if "_" not in name)}


def watch(lab: Bench) -> set[str]:
    """Return a set that receives each task, service and program that appears on the server from now on.

    The journal does not count temporary tasks as changes.
    """
    host, seen = lab.world.hosts["ex1"], set[str]()

    def present() -> set[str]:
        return installed(lab) | {each.image.lower() for each in host.processes}

    before = present()
    lab.world.observers.append(lambda *unused: seen.update(present() - before))
    return seen


def tasks_in(seen: set[str]) -> list[str]:
    return [name for name in seen if "mailops-" in name]


def test_the_read_only_playbooks_change_nothing(tmp_path: Path) -> None:
    with bench(complete(ESTATE), tmp_path) as lab:
        seen = watch(lab)
        for playbook in ("preflight", "plan", "verify", "apply", "doctor", "maintenance"):
            run = lab.run(playbook, check=playbook in ("apply", "doctor", "maintenance"), limit=["ex1"])
            # The update is missing, which fails `verify`.
            assert run.status == (2 if playbook == "verify" else 0), (playbook, run.said)
            assert run.calls, (playbook, run.said)
            assert [entry["call"] for entry in run.calls if entry["changes"]] == [], playbook
            assert tasks_in(seen) == [], playbook
            assert POWERSHELL not in seen, playbook


@pytest.mark.parametrize("playbook", ["doctor", "apply"])
def test_no_task_or_service_stays_and_powershell_is_not_started(tmp_path: Path, playbook: str) -> None:
    with bench(complete(ESTATE), tmp_path) as lab:
        before, seen = installed(lab), watch(lab)
        assert lab.run(playbook).status == 0
        assert tasks_in(seen)
        assert POWERSHELL not in seen
        assert installed(lab) == before
        assert playbook == "apply" or kept(lab) == set()


def test_with_local_cmdlets_preflight_starts_powershell_and_leaves_no_task(tmp_path: Path) -> None:
    with bench(complete(ESTATE), tmp_path, extra={"mailops_exchange_cmdlets": "local"}) as lab:
        before, seen, commands = installed(lab), watch(lab), set[str]()
        tasks = lab.world.hosts["ex1"].tasks
        lab.world.observers.append(lambda *unused: commands.update(task.command for task in tasks.values()))
        assert lab.run("preflight").status == 0
        (command,) = {re.sub(r"C:\\Windows\\mailops\\cmdlets\\\w+", "FOLDER", each) for each in commands}
        assert f"{command[command.index(POWERSHELL) :]} ```" in PAGE
        # The bench does not close its last connection, so the shell has to end by itself.
        lab.world.clock.sleep(1000)
        assert tasks_in(seen)
        assert POWERSHELL in seen
        assert installed(lab) == before


def test_a_task_that_stores_a_password_is_reported(tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    with bench(complete(ESTATE), tmp_path) as lab:
        host = lab.world.hosts["ex1"]

        def crash(kind: str, unused: object) -> None:
            if kind == "call" and any("mailops-cmdlets" in task.name for task in host.tasks.values()):
                lab.world.clock.after(0, lambda: (administrator.kill(lab), host.up and host.crash()))

        lab.world.observers.append(crash)
        assert lab.run("preflight", extra={"mailops_exchange_cmdlets": "local"}).killed
        lab.world.observers.remove(crash)
        lab.settle()
        for playbook in ("preflight", "plan", "verify"):
            lab.run(playbook)
            assert "which stores a password" in " ".join(capsys.readouterr().out.split()), playbook


def record(monkeypatch: pytest.MonkeyPatch, *methods: str) -> list[Any]:
    """Return a list that receives the first argument of these methods, from each socket of this process."""
    arguments = []

    def recording(method: Any) -> Any:
        return lambda self, first, *more: (arguments.append(first), method(self, first, *more))[1]

    for name in methods:
        monkeypatch.setattr(socket.socket, name, recording(getattr(socket.socket, name)))
    return arguments


def test_a_run_connects_only_to_the_servers_and_sends_no_readable_password(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """The lab is in this process too, and has to listen on loopback addresses."""
    bound = record(monkeypatch, "bind")
    with bench(complete(ESTATE), tmp_path, wire=True) as lab:
        listening = set(bound)
        connected, sent = record(monkeypatch, "connect", "connect_ex"), record(monkeypatch, "send", "sendall")
        run = lab.run()
        assert run.status == 0, run.said
        accounts = {name: lab.lab.password(name) for name in ("exadmin", "exsetup", "updshare")}
    assert all(ip_address(address).is_loopback for address, _port in listening)
    assert set(bound) == listening, "the run itself opens no port"
    assert connected
    assert set(connected) <= listening
    assert [each["call"] for each in run.calls if re.search(r"https?://(?!schemas\.)", each["call"])] == []
    traffic = b"".join(map(bytes, sent))
    assert b"HTTP-SPNEGO-session-encrypted" in traffic
    assert b"schtasks" not in traffic
    for name, password in accounts.items():
        forms = password.encode(), password.encode("utf-16-le"), b64encode(f"CONTOSO\\{name}:{password}".encode())
        assert [form for form in forms if form in traffic] == [], name


def test_no_password_is_in_the_most_verbose_output_or_in_a_file_of_the_run(tmp_path: Path) -> None:
    with serving(tmp_path, ESTATE) as lab:
        passwords = set(re.findall(r"password: '?([^\s']+)", lab.inventory.read_text(encoding="utf-8")))
        run = lab.play("apply", "-vvvv")
    files = [each.read_text(encoding="utf-8") for each in (lab.out / "record").iterdir() if each.is_file()]
    assert run.status == 0, run.output[-3000:]
    assert len(passwords) > 1, run.output[-3000:]
    assert len(files) > 3, run.output[-3000:]
    assert [each for each in passwords if each in "".join([run.output, *files])] == []


def test_the_cmdlets_use_kerberos_although_the_connection_uses_ntlm(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """This lab has no KDC, and would accept NTLM."""
    (tmp_path / "krb5.conf").write_text("[libdefaults]\ndns_lookup_kdc = false\nrdns = false\n", encoding="utf-8")
    monkeypatch.setenv("KRB5_CONFIG", str(tmp_path / "krb5.conf"))
    with bench(complete(ESTATE), tmp_path, wire=True) as lab:
        shell = {"servers": [lab.world.hosts["ex1"].address], "port": lab.lab.exchange_port}
        run = lab.run("preflight", extra={"mailops_exchange_shell": shell})
        assert run.status == 2
        assert "kerberos" in str(run.record["problems"]).lower()
        assert [each for each in run.calls if each["channel"] == "shell"] == []


def test_without_wmi_the_password_of_a_share_is_on_no_command_line(tmp_path: Path) -> None:
    lab = begin(tmp_path, system=TODAY)
    host, account = lab.world.hosts["n1"], (r"CONTOSO\updshare", lab.password("updshare"))
    try:
        with opened(lab, WindowsSession) as session:
            assert why_share_is_unreadable(session, r"\\dc1\updates", *account) == ""
            host.service_manager.set_at_once("winmgmt", "stopped", "command")
            host.services["winmgmt"].start_type = "disabled"
            assert "cannot be opened" in why_share_is_unreadable(session, r"\\dc1\updates", *account)
    finally:
        lab.stop()
    assert not any("/user:" in entry["call"] for entry in lab.world.journal.entries)


def test_the_page_has_the_limits_of_responses() -> None:
    assert sockets._MAX_RESPONSE_BYTES == winrm_session._MAX_OUTPUT_BYTES
    assert sockets._TIMEOUT_FACTOR == 10
    assert (
        f"{sockets._MAX_RESPONSE_BYTES >> 20} MB ({ldap_connection._MAX_SEARCH_BYTES >> 20} MB for an Active "
        f"Directory search) and {requests._MAX_OBJECTS:,} WMI objects, and must finish within ten times"
    ) in PAGE


def test_a_response_beyond_the_limit_is_given_up(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(sockets, "_MAX_RESPONSE_BYTES", 100)
    server, client = socket.socketpair()
    with server, sockets.limit_responses(client) as connection, connection.makefile("rb", buffering=0) as response:
        server.sendall(b"." * 101)
        assert len(response.read(100)) == 100
        with pytest.raises(TimeoutError, match="does not end"):
            response.read(1)


def test_output_of_a_command_beyond_the_limit_is_given_up(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    lab = begin(tmp_path, system=TODAY)
    try:
        with opened(lab, WindowsSession) as session:
            assert session.run("ver", changes=False).exit_code == 0
            monkeypatch.setattr(winrm_session, "_MAX_OUTPUT_BYTES", 10)
            with pytest.raises(Unreadable, match="prints more than"):
                session.run("ver", changes=False)
    finally:
        lab.stop()


def test_a_directory_search_beyond_the_limit_is_given_up(monkeypatch: pytest.MonkeyPatch) -> None:
    with Lab(complete(ESTATE)) as lab:
        assert forest(lab).servers()
        monkeypatch.setattr(ldap_connection, "_MAX_SEARCH_BYTES", 100)
        monkeypatch.setattr(controller, "Clock", StandingClock)
        with pytest.raises(DirectoryError, match="the response is too long"):
            forest(lab).servers()
