# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Queries over SMB and RPC: recorded in the lab, written without names, and answered again from the file."""

import json
import re
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any

import pytest
import yaml

from ansible_collections.mailops.exchange.lab.errors import EstateError
from ansible_collections.mailops.exchange.lab.estate.loader import complete
from ansible_collections.mailops.exchange.lab.rehearsal.replay import Replay
from ansible_collections.mailops.exchange.lab.rehearsal.replay_book import read
from ansible_collections.mailops.exchange.lab.rehearsal.simulation import Lab
from ansible_collections.mailops.exchange.plugins.plugin_utils.actions.capture import CaptureBuffer
from ansible_collections.mailops.exchange.plugins.plugin_utils.capture.document import write
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.servers.exchange_info import read_version_facts
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts import recording
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.clock import SteppedClock
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.errors import HostError
from ansible_collections.mailops.exchange.plugins.plugin_utils.up_to_2003.cluster.state_reader import read_cluster
from ansible_collections.mailops.exchange.plugins.plugin_utils.up_to_2003.hosts.rpc.session import Endpoint, RpcSession
from ansible_collections.mailops.exchange.tests.support.estates.aged import aged_cluster
from ansible_collections.mailops.exchange.tests.support.sessions.rpc_lab import lab_with_one_host, opened

pytestmark = pytest.mark.ci

WINDOWS = r"HKLM\SOFTWARE\Microsoft\Windows NT\CurrentVersion"
UPDATES = r"HKLM\SOFTWARE\Microsoft\Updates"
CONTROL = r"HKLM\SYSTEM\CurrentControlSet\Control"
STORE = r"C:\Program Files\Exchsrvr\bin\store.exe"
STATE_FILE = r"C:\Site\roll\services.json"
JOB = r"C:\Site\exchange2000-sp3"

QUESTIONS: dict[str, Callable[[RpcSession], Any]] = {
    "values": lambda session: session.registry_values(f"{CONTROL}\\Nls\\CodePage"),
    "no such key": lambda session: session.registry_values(f"{CONTROL}\\CurrentVersion"),
    "tree": lambda session: session.registry_read(trees=[f"{CONTROL}\\Session Manager"]).trees,
    "some services": lambda session: session.services(["MSExchangeIS", "W3SVC", "ClusSvc"]),
    "processes": lambda session: {name for name, _number in session.processes()} >= {"store.exe", "mad.exe"},
    "events": lambda session: session.events("System", source="EventLog"),
    "version": lambda session: session.file_version(STORE),
    "text": lambda session: session.read_text(STATE_FILE),
    "no text": lambda session: session.read_text(r"C:\Site\roll\exchange.json"),
    "size": lambda session: session.file_size(f"{JOB}\\setup.exe"),
    "names": lambda session: session.file_names(r"C:\Site\roll"),
    "no drive": lambda session: session.free_space("X:"),
    "drive": lambda session: session.free_space("C:"),
    "start": lambda session: session.boot_time()[:14],
    "clock": lambda session: round((session.local_time() - session.clock.now()) / 10),
    "rights": lambda session: session.is_administrator(),
    "one line": lambda session: session.run("fciv -? >nul 2>nul", changes=False).exit_code,
    "lines": lambda session: [each.exit_code for each in session.run_all(["fciv -? 2>nul", "net /? >nul"])],
    "job": lambda session: session.starter(JOB, "job").read_status(),
}

#: A capture that was edited by hand.
WRITTEN = """
capture: 1
servers: {server1: {}}
answers:
- {server: server1, asked: registry, of: 'HKLM\\SAM\\SAM', fault: 5}
- {server: server1, asked: registry, of: 'HKLM\\SOFTWARE\\Odd', answer: {values: [%s]}}
- {server: server1, asked: services, answer: [{name: Fax, state: paused}]}
- server: server1
  asked: administrators
  answer: ['SERVER1\\Administrator', 'SERVER1\\name1', 'REPLAY\\Domain Admins', 'REPLAY\\name2', 'REPLAY\\replay']
"""


@pytest.fixture
def notebook() -> Iterator[CaptureBuffer]:
    """Record queries as long as the test runs."""
    recording.recorder = found = CaptureBuffer()
    yield found
    recording.recorder = None


@contextmanager
def replayed(path: Path, *, read_only: bool = False) -> Iterator[tuple[RpcSession, Replay]]:
    """Open a session to the only server of a capture."""
    with Replay(read(path)) as running:
        (row,) = running.inventory(path.parent)["all"]["children"]["exchange_servers"]["hosts"].values()
        assert row["ansible_connection"] == "mailops.exchange.rpc"
        name = row["mailops_exchange_netbios_name"]
        account = {"user": running.user, "password": running.password, "port": row["ansible_port"]}
        endpoint = Endpoint(row["ansible_host"], netbios_name=name, signing="when_possible", **account)
        with RpcSession(endpoint, clock=SteppedClock(), read_only=read_only) as session:
            yield session, running
    assert running.trouble == []


@pytest.mark.parametrize("system", ["nt4", "2000", "server2003"])
def test_a_server_answers_out_of_the_file_as_it_did(tmp_path: Path, notebook: CaptureBuffer, system: str) -> None:
    with lab_with_one_host(tmp_path, system, speed=0) as lab:
        host = lab.world.hosts["n1"]
        host.clock_skew = 90
        host.files.make_dirs(r"C:\Site\roll")
        host.files.write(STATE_FILE, "W3SVC läuft auf N1\r\n".encode("cp437"))
        host.files.write_virtual(f"{JOB}\\setup.exe", 70000)
        with opened(lab) as session:
            session.registry_values(WINDOWS)
            told = {name: ask(session) for name, ask in QUESTIONS.items()}
    recording.recorder = None
    found = write(notebook.read(), hosts={"n1": [host.address]}, names=["CONTOSO\\exadmin"])
    path = tmp_path / "n1.capture"
    path.write_text(found.text, encoding="utf-8")
    assert "contoso" not in found.text.casefold()
    told["text"] = told["text"].replace("läuft auf N1", "name2 name3 SERVER1")
    with replayed(path) as (session, running):
        assert {name: ask(session) for name, ask in QUESTIONS.items()} == told
        assert running.book.unanswered == {}


def test_what_only_later_releases_ask_for_is_not_there(tmp_path: Path, notebook: CaptureBuffer) -> None:
    with lab_with_one_host(tmp_path, "2000", speed=0) as lab, opened(lab) as session:
        session.make_dir(session.run_path("roll"))
        session.write_text(session.run_path(r"roll\services.json"), ["{}"])
        session.read_text(session.run_path(r"roll\services.json"))
    recording.recorder = None
    path = tmp_path / "n1.capture"
    path.write_text(write(notebook.read(), hosts={"n1": []}).text, encoding="utf-8")
    with replayed(path) as (session, running):
        # Before the session reads from the folder, it checks that only administrators can write there.
        assert str(session.read_text(session.run_path(r"roll\services.json"))).strip() == "{}"
        assert running.book.unanswered == {}
        assert session.read_text(session.run_path(r"roll\later.json")) is None
        assert session.registry_values(r"HKLM\SOFTWARE\Microsoft\Rpc") is None
        assert {text.rpartition("\\")[2] for text in running.book.unanswered} >= {"later.json", "Rpc"}


def test_what_the_file_does_not_have_is_told_and_nothing_is_changed(tmp_path: Path, notebook: CaptureBuffer) -> None:
    with lab_with_one_host(tmp_path, "2000", speed=0) as lab, opened(lab) as session:
        session.registry_values(WINDOWS)
        session.services(["MSExchangeIS"])
        session.file_version(STORE)

    recording.recorder = None
    path = tmp_path / "n1.capture"
    path.write_text(write(notebook.read(), hosts={"n1": []}).text, encoding="utf-8")
    missing: dict[str, Callable[[RpcSession], Any]] = {
        "winreg read HKEY_LOCAL_MACHINE\\SOFTWARE\\Microsoft": lambda it: it.registry_values(
            r"HKLM\SOFTWARE\Microsoft"
        ),
        "winreg read HKEY_LOCAL_MACHINE\\SOFTWARE\\Missing": lambda it: it.registry_values(r"HKLM\SOFTWARE\Missing"),
        "service W3SVC": lambda it: it.services(["W3SVC"]),
        "svcctl EnumServicesStatus": lambda it: it.all_services(),
        "winreg read HKEY_PERFORMANCE_DATA 230": lambda it: it.processes(),
        "eventlog NumberOfRecords System": lambda it: it.events("System"),
        "smb query C:\\boot.ini": lambda it: it.file_size(r"C:\boot.ini"),
        "smb query C:\\missing\\text.txt": lambda it: it.read_text(r"C:\missing\text.txt"),
        "smb list C:\\WINNT\\*": lambda it: it.file_names(r"C:\WINNT"),
        "srvsvc NetrRemoteTOD": lambda it: it.local_time(),
    }
    changes: list[Callable[[RpcSession], Any]] = [
        lambda it: it.write_text(r"C:\new.txt", ["new"]),
        lambda it: it.registry_set(WINDOWS, "New", 1),
        lambda it: it.set_start_type("MSExchangeIS", "disabled"),
        lambda it: it.restart(0, "no reason"),
    ]

    with replayed(path) as (session, running):
        for ask in missing.values():
            with pytest.raises(HostError):
                ask(session)
        assert session.run("nlb query", changes=False).stderr == "The capture has no answer to this question.\n"
        assert set(running.book.unanswered) == {f"server1: {question}" for question in (*missing, "nlb query")}
        for change in changes:
            with pytest.raises(HostError, match="denied"):
                change(session)
        assert session.services(["MSExchangeIS"])["MSExchangeIS"].start_type == "auto"


def test_values_of_every_type_and_a_refused_key_come_back(tmp_path: Path) -> None:
    values = [
        "{name: Long, type: REG_QWORD, data: 8589934593}",
        "{name: Big, type: REG_DWORD_BIG_ENDIAN, data: 258}",
        "{name: Bytes, type: REG_BINARY, data: {is: bytes, count: 3}}",
        "{name: List, type: REG_MULTI_SZ, data: [one, two]}",
    ]
    path = tmp_path / "written.capture"
    path.write_text(WRITTEN % ", ".join(values), encoding="utf-8")

    with replayed(path) as (session, running):
        assert session.registry_values(r"HKLM\SOFTWARE\Odd") == {
            "Long": ("REG_QWORD", 8589934593),
            "Big": ("REG_DWORD_BIG_ENDIAN", 258),
            "Bytes": ("REG_BINARY", "000000"),
            "List": ("REG_MULTI_SZ", ["one", "two"]),
        }
        assert session.all_services()["Fax"].state == "paused"
        members = yaml.safe_load(WRITTEN % "")["answers"][-1]["answer"]
        assert session.administrators() == members
        with pytest.raises(HostError, match="access is denied"):
            session.registry_values(r"HKLM\SAM\SAM")
        assert running.book.unanswered == {}


def test_an_answer_in_another_form_is_named(tmp_path: Path) -> None:
    path = tmp_path / "broken.capture"
    path.write_text(WRITTEN % "{name: Long, data: 1}", encoding="utf-8")
    with pytest.raises(EstateError, match=r"an answer of server1 cannot be read .*'type'"), Replay(read(path)):
        pass


@pytest.mark.parametrize(("system", "product", "service_pack"), [("nt4", "5.5", 4), ("2000", "2000", 3)])
def test_a_cluster_is_read_out_of_the_file(
    tmp_path: Path, notebook: CaptureBuffer, system: str, product: str, service_pack: int
) -> None:
    node = {"os": system, "product": product, "service_pack": service_pack, "cluster": "mail"}
    server = {"owner": "n1", "preferred_owners": ["n1"]}
    clusters = {"mail": {"virtual_servers": {"EVS1": server}}}
    with Lab(complete({"speed": 0, "update": [], "hosts": {"n1": node, "n2": node}, "clusters": clusters})) as lab:
        account = {"user": f"{lab.world.prefix}\\exadmin", "password": lab.password("exadmin"), "port": lab.smb_port}
        endpoint = Endpoint(lab.world.hosts["n1"].address, **account, signing="when_possible")
        with RpcSession(endpoint, host="n1", clock=SteppedClock()) as session:
            found = read_cluster(session).to_dict()
    recording.recorder = None
    path = tmp_path / "n1.capture"
    path.write_text(write(notebook.read(), hosts={"n1": [], "n2": []}).text, encoding="utf-8")
    with replayed(path) as (session, running):
        again = read_cluster(session).to_dict()
        assert running.book.unanswered == {}
    told = re.sub(r"\bN(\d)\b", r"SERVER\1", json.dumps(found)).replace("EVS1", "NAME1")
    assert again == json.loads(told)
    assert [name for name, group in again["groups"].items() if group["virtual_server"]] == ["NAME1"]


def test_a_capture_of_whole_trees_answers_the_smaller_readings(tmp_path: Path, notebook: CaptureBuffer) -> None:
    with Lab(aged_cluster(0.01)) as lab, opened(lab, read_only=True) as session:
        lab.world.hosts["n1"].registry.create(rf"{UPDATES}\Windows Server 2003\SP3\KB925902-v2")
        # Releases up to 1.12.0 have read so.
        session.ask(
            ["cluster node", "cluster group", "cluster res"],
            values=[WINDOWS, r"HKLM\SOFTWARE\Microsoft\Exchange\Setup"],
            trees=[UPDATES, r"HKLM\Cluster"],
            subkeys=[rf"{WINDOWS}\HotFix", r"HKLM\SOFTWARE\Microsoft\Windows\CurrentVersion\Uninstall"],
            services=["ClusSvc"],
        )
    recording.recorder = None
    path = tmp_path / "n1.capture"
    path.write_text(write(notebook.read(), hosts={"n1": [], "n2": []}).text, encoding="utf-8")
    with replayed(path, read_only=True) as (session, running):
        assert read_version_facts(session)["hotfixes"] == ["KB831464", "KB925902", "KB950000", "KB950001"]
        assert read_cluster(session).groups["NAME1"].state == "online"
        assert running.book.unanswered == {}
