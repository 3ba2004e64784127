# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Clients that this project did not write, with all their features, at WinRM and at Exchange's endpoint."""

import threading
import time
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager
from typing import Any
from xml.etree.ElementTree import Element, SubElement

import pytest
from pypsrp.client import Client
from pypsrp.exceptions import WinRMTransportError, WSManFaultError
from pypsrp.powershell import PowerShell, RunspacePool
from pypsrp.wsman import SelectorSet, WSMan

from ansible_collections.mailops.exchange.lab.protocols import winrm_shells
from ansible_collections.mailops.exchange.lab.rehearsal.simulation import Lab

from ...support.estates.exchange_site import ADMIN, PASSWORD, Site, served
from ...support.sessions.wire_clients import make, wsman

winrm = pytest.importorskip("winrm")
protocol = pytest.importorskip("winrm.protocol")
problems = pytest.importorskip("winrm.exceptions")

CIM = "http://schemas.dmtf.org/wbem/wscim/1/cim-schema/2"
ENUMERATION = "http://schemas.xmlsoap.org/ws/2004/09/enumeration"
TODAY = {"product": "2019", "os": "server2019", "build": "15.2.1748.24"}


@pytest.fixture(scope="module", params=["server2003", "server2019"])
def lab(request: pytest.FixtureRequest) -> Iterator[Lab]:
    """Yield a lab with a legacy host or a modern one."""
    with make(hosts={"mbx1": TODAY if request.param == "server2019" else None}) as running:
        yield running
        assert running.trouble == []


@pytest.fixture(scope="module")
def site() -> Iterator[Site]:
    with served() as running:
        yield running


def pywinrm(lab: Lab, user: str = r"CONTOSO\exadmin", **options: Any) -> Any:
    host = lab.world.hosts["mbx1"]
    settings = {"transport": "ntlm", "message_encryption": "always", "proxy": None, "ca_trust_path": None, **options}
    secret = lab.password(user.partition("\\")[2])
    return protocol.Protocol(f"http://{host.address}:{host.port}/wsman", username=user, password=secret, **settings)


def connected(site: Site) -> WSMan:
    way = {"port": site.http, "ssl": False, "auth": "ntlm", "no_proxy": True, "path": "PowerShell"}
    return WSMan(site.addresses["ex1"], username=ADMIN, password=PASSWORD, **way)


@contextmanager
def pool(site: Site, **options: Any) -> Iterator[RunspacePool]:
    with (
        connected(site) as connection,
        RunspacePool(connection, configuration_name="Microsoft.Exchange", **options) as opened,
    ):
        yield opened


def test_pywinrm_has_a_shell_as_it_wants_it(lab: Lab) -> None:
    """Environment, folder, code page, several commands, input, long output and exit codes work."""
    client = pywinrm(lab)
    folder = lab.world.hosts["mbx1"].system_root
    settings = {"working_directory": folder, "env_vars": {"GREETING": "Grüße", "OTHER": "x"}, "idle_timeout": "PT60S"}
    shell = client.open_shell(codepage=65001, noprofile=True, **settings)

    def run(line: str, *words: str, given: bytes | None = None) -> tuple[bytes, bytes, int]:
        command = client.run_command(shell, line, words, console_mode_stdin=given is None)
        if given is not None:
            client.send_command_input(shell, command, given, end=True)
        answer = client.get_command_output(shell, command)
        client.cleanup_command(shell, command)
        return answer

    assert run("echo %GREETING% & cd") == (f"Grüße \r\n{folder}\r\n".encode(), b"", 0)
    assert run("echo", "a", "b", "1>&2", "&", "exit", "7") == (b"", b"a b  \r\n", 7)
    assert run('find /c /v ""', given=b"one\r\ntwo\r\n")[0].strip() == b"2"
    with lab.world.clock.lock:
        lab.world.hosts["mbx1"].files.write("C:\\big.txt", b"0123456789\r\n" * 30_000)
    assert run("type", "C:\\big.txt")[0] == b"0123456789\r\n" * 30_000
    client.close_shell(shell)
    with pytest.raises(problems.WSManFaultError) as gone:
        run("ver")
    assert gone.value.wsman_fault_code == 2150858843


def test_pywinrm_hears_why_it_gets_no_shell(lab: Lab) -> None:
    """A user without administrator rights is refused, and so are too many shells.

    Modern Windows reports those as a WMI error.
    """
    with pytest.raises(problems.WSManFaultError) as denied:
        pywinrm(lab, r"CONTOSO\updshare").open_shell()
    assert denied.value.wsman_fault_code == 5
    client = pywinrm(lab)
    today = lab.world.hosts["mbx1"].os == "server2019"
    most = winrm_shells.MAX_SHELLS_TODAY if today else winrm_shells.MAX_SHELLS
    shells = [client.open_shell() for unused in range(most)]
    with pytest.raises(problems.WSManFaultError) as full:
        client.open_shell()
    assert (full.value.wmierror_code if today else full.value.wsman_fault_code) == 2150859173
    for each in shells:
        client.close_shell(each)
    assert client.close_shell(client.open_shell()) is None


def test_pypsrps_client_runs_a_command(lab: Lab) -> None:
    host = lab.world.hosts["mbx1"]
    way = {"port": host.port, "ssl": False, "auth": "negotiate", "no_proxy": True}
    with Client(host.address, username=r"CONTOSO\exadmin", password=lab.password("exadmin"), **way) as client:
        assert client.execute_cmd("echo %A% & exit 3", environment={"A": "b"}) == ("b \r\n", "", 3)


def test_classes_by_the_names_that_all_vendors_share() -> None:
    """DMTF's URIs contain no namespace; the responses use the same form."""
    named, nobody = SelectorSet(), SelectorSet()
    for each in (named, nobody):
        each.add_option("__cimnamespace", "root/cimv2")
    nobody.add_option("Name", "nobody")
    named.add_option("Name", "MSExchangeIS")
    service = f"{CIM}/Win32_Service"
    with make(hosts={"mbx1": TODAY}) as lab, wsman(lab) as connection:
        found = connection.get(service, selector_set=named).find(f"{{{service}}}Win32_Service")
        assert found is not None
        assert found.findtext(f"{{{service}}}State") == "Running"
        with pytest.raises(WSManFaultError):
            connection.get(service, selector_set=nobody)
        body = Element(f"{{{ENUMERATION}}}Enumerate")
        SubElement(body, "{http://schemas.dmtf.org/wbem/wsman/1/wsman.xsd}OptimizeEnumeration")
        with pytest.raises(WSManFaultError) as elsewhere:
            connection.enumerate(service, body)
        assert elsewhere.value.code == 2150858778, "without a selector it is root/hardware"


def test_what_is_no_message_is_told_so(lab: Lab) -> None:
    with wsman(lab) as connection:
        for text in (b"nonsense", b"<html><body/></html>"):
            with pytest.raises(WinRMTransportError) as told:
                connection.transport.send(text)
            assert told.value.code == 500
            assert 'Code="2150858819"' in told.value.response_text


def test_a_pool_answers_for_its_runspaces(site: Site) -> None:
    with pool(site, min_runspaces=1, max_runspaces=3) as opened:
        assert opened.get_available_runspaces() == 3
        opened.min_runspaces, opened.max_runspaces = 2, 5
        assert opened.min_runspaces == 2
        assert opened.max_runspaces == 5
        assert opened.get_available_runspaces() == 5
        opened.reset_runspace_state()
        opened.exchange_keys()
        servers, databases = (
            PowerShell(opened).add_cmdlet(f"Get-{name}") for name in ("ExchangeServer", "MailboxDatabase")
        )
        servers.begin_invoke()
        databases.begin_invoke()
        assert len(databases.end_invoke()) == 2
        assert len(servers.end_invoke()) == 3


def test_an_idle_pool_holds_the_question(site: Site, monkeypatch: pytest.MonkeyPatch) -> None:
    """The request waits until its timeout, or until the shell ends."""
    shells, waits = site.endpoints["ex1"].shells, threading.Event()
    hold = shells._hold
    monkeypatch.setattr(shells, "_hold", lambda *given: (waits.set(), hold(*given)))
    with connected(site) as other, pool(site) as opened:
        begun = time.monotonic()
        with pytest.raises(WSManFaultError) as late:
            opened.shell.receive("stdout", timeout=1)
        assert late.value.code == 2150858793
        assert time.monotonic() - begun >= 1
        waits.clear()
        with ThreadPoolExecutor(1) as thread:
            asked = thread.submit(opened.shell.receive, "stdout", timeout=25)
            assert waits.wait(600)
            other.delete(opened.shell.resource_uri, selector_set=opened.shell._selector_set)
            with pytest.raises(WSManFaultError) as ended:
                asked.result(20)
        assert ended.value.code == 995
        opened.shell.opened = False


def test_the_words_of_a_typed_line(site: Site) -> None:
    """PowerShell sends a name with its hyphen and no value, then the value without a name."""
    with pool(site) as opened:
        asked = PowerShell(opened).add_cmdlet("Get-MailboxDatabase").add_parameter("-Server", None)
        found = asked.add_argument("ex1").add_parameter("-Status", None).invoke()
    assert [(each.adapted_properties["Name"], each.adapted_properties["Mounted"]) for each in found] == [("DB01", True)]
