# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""At most two hosts try a wrong password, whatever its account is used for."""

import json
import os
import re
import subprocess
import sys
import time
from concurrent.futures import ThreadPoolExecutor
from functools import partial
from hashlib import sha256
from pathlib import Path
from threading import Barrier
from typing import Any
from unittest.mock import Mock

import pytest
from requests import Request

from ansible.playbook.play_context import PlayContext
from ansible.plugins.loader import connection_loader
from ansible_collections.mailops.exchange.lab.estate.loader import complete
from ansible_collections.mailops.exchange.lab.protocols.ntlm import Accounts, SpnegoError
from ansible_collections.mailops.exchange.lab.rehearsal.inventory import cmdlets
from ansible_collections.mailops.exchange.lab.rehearsal.simulation import Lab
from ansible_collections.mailops.exchange.plugins.plugin_utils.actions.logon import lockout_guard
from ansible_collections.mailops.exchange.plugins.plugin_utils.actions.logon.lockout_guard import try_on_one_host_first
from ansible_collections.mailops.exchange.plugins.plugin_utils.actions.waiting import reachability
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.errors import (
    NotTried,
    PasswordRefused,
    Unreachable,
)
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.smb.errors import SmbStatus
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.winrm import copying, logon
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.winrm.copying import CopyingSession
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.winrm.transport import Endpoint

pytestmark = pytest.mark.ci

USER = "CONTOSO\\exadmin"
WRONG = "s3cret-wrong"


class WrongTicket(Exception):
    """The error of the Kerberos library for a password that the domain refuses."""

    err_code = -1765328360


def log_on(run: Path, host: str, error: Exception | None = None, password: str = WRONG, user: str = USER) -> str:
    """Return the result of a logon that ends with this error."""
    try:
        with try_on_one_host_first(run, user, password, host):
            if error:
                raise error
    except Unreachable as left_out:
        return left_out.message
    except Exception as seen:
        return type(seen).__name__
    return "let in"


def test_a_password_that_two_hosts_refuse_is_not_tried_on_others(tmp_path: Path) -> None:
    assert log_on(tmp_path, "ex0", TimeoutError()) == "TimeoutError"
    for host in ("ex1", "ex2"):
        assert log_on(tmp_path, host, PasswordRefused()) == "PasswordRefused"
    assert log_on(tmp_path, "ex3").startswith(f"user {USER} was not tried here after ex1 and ex2 had refused it")
    assert "was not tried" in log_on(tmp_path, "ex3", user="exadmin@contoso.example"), "it is the same account"
    # Other passwords do not count, and neither do accounts of another domain or of a server.
    others = [{"password": "other"}, {"user": "OTHER\\exadmin"}, {"user": ".\\exadmin"}]
    assert [log_on(tmp_path, "ex3", **other) for other in others] == ["let in"] * 3
    left = " ".join(f"{note.name} {note.read_text()}" for note in tmp_path.iterdir())
    assert not any(secret in left for secret in (WRONG, sha256(WRONG.encode()).hexdigest()))
    assert not any(note.stat().st_mode & 0o077 for note in tmp_path.iterdir()), "nobody else may read or write them"


def test_a_host_that_may_be_starting_asks_once_more_and_not_again(tmp_path: Path) -> None:
    said = [log_on(tmp_path, "ex1", PasswordRefused()) for unused in range(3)]
    assert said[:2] == ["PasswordRefused"] * 2
    assert "was not tried again after ex1 had" in said[2]


@pytest.mark.parametrize(("user", "last"), [(USER, "let in"), (".\\exadmin", "was not tried again after ex1")])
def test_a_starting_host_may_refuse_a_right_password_as_often_as_it_locks_no_account(
    tmp_path: Path, user: str, last: str
) -> None:
    """If it was changed meanwhile, a domain does not count it as wrong, but a host does for its own accounts."""
    ended = [None, PasswordRefused(), PasswordRefused(), None, *[PasswordRefused()] * 3, None]
    said = [log_on(tmp_path, "ex1", error, user=user) for error in ended]
    assert said[:-1] == ["let in", *["PasswordRefused"] * 2, "let in", *["PasswordRefused"] * 3]
    assert last in said[-1]


def test_repeated_logon_refusals_by_one_host_count_once(tmp_path: Path) -> None:
    """A domain controller may not know an account of another domain that the servers accept."""
    assert [log_on(tmp_path, "dc1", PasswordRefused()) for unused in range(2)] == ["PasswordRefused"] * 2
    assert "was not tried" in log_on(tmp_path, "dc1")
    assert log_on(tmp_path, "ex1") == "let in"


def test_the_domains_own_word_is_enough(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """With Kerberos, the domain checks the password before anything is sent to the host."""
    asked = Mock(side_effect=WrongTicket)
    monkeypatch.setattr(logon.spnego, "client", asked)
    for host, error in (("ex1", WrongTicket), ("ex2", Unreachable)):
        auth = logon.EagerNegotiate(USER, WRONG, auth_provider="kerberos")
        auth.trying = partial(try_on_one_host_first, tmp_path, USER, WRONG, host)
        with pytest.raises(error):
            auth(Request("POST", f"http://{host}:5985/wsman").prepare())
    assert asked.call_count == 1


def test_logons_do_not_wait_after_one_host_has_accepted_the_account(tmp_path: Path) -> None:
    assert log_on(tmp_path, "ex1", PasswordRefused()) == "PasswordRefused"
    assert log_on(tmp_path, "ex2") == "let in"
    together = Barrier(4, timeout=10)

    def side_by_side(host: str) -> None:
        with try_on_one_host_first(tmp_path, USER, WRONG, host):
            together.wait()

    with ThreadPoolExecutor(4) as pool:
        list(pool.map(side_by_side, ["ex3", "ex4", "ex5", "ex6"]))


def test_a_host_that_falls_silent_holds_up_nobody_for_long(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """After the timeout one more host tries the password, not all of them."""
    monkeypatch.setattr(lockout_guard, "_PATIENCE", 0.3)
    at_once, most = [0], [0]

    def refused(host: str) -> str:
        at_once[0] += 1
        most[0] = max(most[0], at_once[0])
        time.sleep(0.05)
        at_once[0] -= 1
        raise PasswordRefused

    def other(host: str) -> str:
        try:
            with try_on_one_host_first(tmp_path, USER, WRONG, host):
                return refused(host)
        except (PasswordRefused, Unreachable) as error:
            return type(error).__name__

    with try_on_one_host_first(tmp_path, USER, WRONG, "ex1"), ThreadPoolExecutor(4) as pool:
        seen = sorted(pool.map(other, ["ex2", "ex3", "ex4", "ex5"]))
    assert seen == ["NotTried"] * 2 + ["PasswordRefused"] * 2
    assert most == [1]


def test_a_nested_logon_to_the_same_host_does_not_deadlock(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    clock = Mock(wraps=time, sleep=Mock(side_effect=AssertionError("the logon waits for itself")))
    monkeypatch.setattr(f"{try_on_one_host_first.__module__}.time", clock)
    with try_on_one_host_first(tmp_path, USER, WRONG, "ex1"):
        assert log_on(tmp_path, "ex1") == "let in"


@pytest.mark.parametrize(
    ("said", "asked", "refused"),
    [(WrongTicket(), ["kerberos"], WrongTicket), (ValueError("no library"), ["kerberos", "ntlm"], ValueError)],
)
def test_a_password_that_the_domain_refuses_is_not_tried_by_ntlm_too(
    monkeypatch: pytest.MonkeyPatch, said: Exception, asked: list[str], refused: type[Exception]
) -> None:
    begun = Mock(side_effect=said)
    monkeypatch.setattr(logon.spnego, "client", begun)
    with pytest.raises(refused):
        logon.EagerNegotiate(USER, WRONG, auth_provider="negotiate")(Request("POST", "http://ex1/x").prepare())
    assert [call.kwargs["protocol"] for call in begun.call_args_list] == asked


def test_a_ticket_that_is_there_says_nothing_of_a_password() -> None:
    connection: Any = connection_loader.get("mailops.exchange.winrm", PlayContext())
    names = {"inventory_hostname": "ex1", "ansible_user": USER, "ansible_password": WRONG}
    own = {"mailops_exchange_transport": "kerberos"}
    connection.set_options(var_options=names | own)
    assert WRONG in connection._endpoint("ex1").trying.args
    connection.set_options(var_options={**names, **own, "_extras": {"ansible_winrm_kinit_mode": "manual"}})
    assert WRONG not in connection._endpoint("ex1").trying.args


def test_a_password_that_only_copying_needs_is_tried_as_seldom(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """This is the case if the connection itself logs on with a certificate."""
    asked = Mock(side_effect=SmbStatus(0xC000006D))
    monkeypatch.setattr(copying, "SmbConnection", asked)
    for host, error in (("ex1", PasswordRefused), ("ex2", PasswordRefused), ("ex3", NotTried)):
        trying = partial(try_on_one_host_first, tmp_path, USER, WRONG, host)
        way = Endpoint(host, auth="certificate", user=USER, password=WRONG, trying=trying)
        with pytest.raises(error):
            CopyingSession(way)._log_on()
    assert asked.call_count == 2


@pytest.fixture
def refused(monkeypatch: pytest.MonkeyPatch) -> list[str]:
    """Return the list of logons that the lab's domain has refused, by any method."""
    found: list[str] = []
    step, check = Accounts.step, Accounts.check

    def stepped(*arguments: Any) -> bytes | None:
        try:
            return step(*arguments)
        except SpnegoError:
            found.append("ntlm")
            raise

    def checked(*arguments: Any) -> str | None:
        account = check(*arguments)
        if account is None:
            found.append("password")
        return account

    monkeypatch.setattr(Accounts, "step", stepped)
    monkeypatch.setattr(Accounts, "check", checked)
    return found


def adhoc(lab: Lab, folder: Path, module: str, arguments: Any, password: str) -> str:
    """Return Ansible's output for a module that runs on all servers of a lab at once."""
    servers = lab.world.hosts.items()
    hosts = {name: {"ansible_host": host.address, "ansible_port": host.port} for name, host in servers}
    variables = {
        "ansible_connection": "mailops.exchange.winrm",
        "ansible_user": f"{lab.world.prefix}\\exadmin",
        "ansible_password": password,
        "mailops_exchange_poll_interval": 0.1,
    }
    inventory = folder / "inventory.json"
    inventory.write_text(json.dumps({"all": {"hosts": hosts, "vars": variables}}))
    ansible = Path(sys.executable).with_name("ansible")

    done = subprocess.run(
        [ansible, "all", "-f5", "-i", inventory, "-m", module, "-a", arguments],
        capture_output=True,
        text=True,
        timeout=120,
        check=False,
        cwd=folder,
        env={**os.environ, "HOME": str(folder)},
    )
    return done.stdout + done.stderr


def five() -> Lab:
    return Lab(complete({"speed": 0, "hosts": {f"ex{number}": {"product": "se"} for number in range(5)}}))


def directory(lab: Lab) -> str:
    """Return the doctor's arguments."""
    uri = f"ldaps://{lab.controller_address}:{lab.ldaps_port}"
    return json.dumps({"directory": {"uri": uri, "validate_certs": False}})


@pytest.mark.parametrize(
    ("module", "wrong", "bad"),
    [
        ("mailops.exchange.exchange_info", "connection", 2),
        ("mailops.exchange.exchange_info", "connection, while they may be starting", 2),
        # By default the account also reads the directory, and the domain checks it for setup.
        ("mailops.exchange.connection_doctor", "connection", 2),
        # With a module of Ansible, only the workers load this collection.
        ("ansible.builtin.raw", "connection", 2),
        ("mailops.exchange.host_status", "cmdlets", 1),
    ],
)
def test_all_servers_at_once_with_a_wrong_password(
    tmp_path: Path, refused: list[str], module: str, wrong: str, bad: int
) -> None:
    """Ansible's workers share the results of their logons."""
    with five() as lab:
        for host in lab.world.hosts.values() if "starting" in wrong else ():
            reachability.remember_change(host.address)
        shell = {**cmdlets(lab)["mailops_exchange_shell"], "password": WRONG}
        arguments = {
            "ansible.builtin.raw": "ver",
            "mailops.exchange.host_status": json.dumps({"shell": shell}),
            "mailops.exchange.connection_doctor": directory(lab),
        }
        password = lab.password("exadmin") if wrong == "cmdlets" else WRONG
        said = adhoc(lab, tmp_path, module, arguments.get(module, ""), password)
    assert len(refused) == bad, said
    assert len(re.findall(r'"(?:msg|seen)": .*was not tried', said)) >= 5 - bad, said
    assert WRONG not in said


def test_a_domain_that_has_switched_ntlm_off_is_no_wrong_password(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """The doctor checks the account in the domain first, and can therefore report this for each server."""
    monkeypatch.setattr(Accounts, "step", Mock(side_effect=SpnegoError(1)))
    with five() as lab:
        said = adhoc(lab, tmp_path, "mailops.exchange.connection_doctor", directory(lab), lab.password("exadmin"))
    assert len(re.findall('"seen": ".*the domain accepts the same name and password', said)) == 5, said
