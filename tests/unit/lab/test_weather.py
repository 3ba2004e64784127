# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The weather of a lab: it follows from a number, is calm without one, and never changes the data of a client."""

from collections.abc import Iterator
from typing import Any

import pytest

from ansible_collections.mailops.exchange.lab.estate.loader import complete
from ansible_collections.mailops.exchange.lab.powershell.server import Endpoint as Served
from ansible_collections.mailops.exchange.lab.protocols import weather
from ansible_collections.mailops.exchange.lab.protocols.soap import Message
from ansible_collections.mailops.exchange.lab.rehearsal.simulation import Lab
from ansible_collections.mailops.exchange.plugins.plugin_utils.cmdlets.remote_shell import Endpoint, RemoteShell
from ansible_collections.mailops.exchange.plugins.plugin_utils.cmdlets.shell import ExchangeShell
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.errors import Unreachable, Unreadable
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.winrm.cookies import Cookies
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.winrm.wmi.session import WindowsSession
from ansible_collections.mailops.exchange.tests.support.sessions.winrm_lab import opened

#: Every second request; some events are rarer, so that a retry with a new shell succeeds.
OFTEN = {weather.LATE: (7, 7), weather.UNLOADED: (3, 3)}


@pytest.fixture(scope="module")
def lab() -> Iterator[Lab]:
    """Yield a lab with two modern servers."""
    estate = complete({"speed": 0, "hosts": {name: {"product": "2019"} for name in ("n1", "n2")}})
    with Lab(estate) as made:
        yield made
    assert made.trouble == []


def to_shell(lab: Lab, **options: Any) -> ExchangeShell:
    """Open Exchange's remote shell on the first server."""
    account = {"user": f"{lab.world.prefix}\\exsetup", "password": lab.password("exsetup"), "auth": "ntlm"}
    way = Endpoint(lab.world.hosts["n1"].address, port=lab.exchange_port, path="PowerShell", **account)
    return ExchangeShell(RemoteShell([way], **options))


def look(lab: Lab) -> dict[str, Any]:
    """Read from a server, its remote shell and the directory, make a change, and return the results."""
    told: dict[str, Any] = {}
    with opened(lab, WindowsSession) as session:
        told["services"] = [sorted(session.all_services()) for _each in range(2)]
        told["lines"] = [session.run(f"echo {number}", changes=False).stdout for number in range(6)]
        session.make_dir("C:\\weather")
        session.write_text("C:\\weather\\noted.txt", ["noted"])
        told["noted"] = session.read_text("C:\\weather\\noted.txt")
        told["missing"] = []
        for _each in range(2):
            with pytest.raises(Unreadable) as refused:
                session.wmi.read("SELECT Name FROM Win32_Service", namespace="root/nothing")
            told["missing"].append(str(refused.value))
            with pytest.raises(Unreadable) as refused:
                session.wmi.read("SELECT Nothing FROM Win32_Service")
            told["missing"].append(str(refused.value))
    with to_shell(lab) as shell:
        told["organisation"] = [shell.ask("Get-ExchangeServer") for _each in range(4)]
    return told


def test_the_same_number_is_the_same_weather(lab: Lab) -> None:
    def drawn(number: int | None) -> list[bool]:
        lab.world.weather = number
        one = weather.Weather(lab.world, "ex1")
        return [one.blows(weather.CLOSED) for _each in range(500)]

    assert drawn(3) == drawn(3) != drawn(4)
    assert any(drawn(3))
    assert not any(drawn(None))


def test_an_estate_says_how_it_is() -> None:
    hosts: dict[str, Any] = {"hosts": {"n1": {}}}
    assert weather.chosen(complete({**hosts, "weather": "calm"})) is None
    assert weather.chosen(complete({**hosts, "weather": 7, "seed": 5})) == 7
    assert weather.chosen(complete({**hosts, "seed": 5})) == 5
    assert weather.chosen(complete(hosts)) is not None


@pytest.mark.parametrize("kind", weather._OF_WINRM)
def test_weather_does_not_change_the_facts(lab: Lab, monkeypatch: pytest.MonkeyPatch, kind: str) -> None:
    lab.world.weather = None
    calm = look(lab)
    monkeypatch.setattr(
        weather, "_BETWEEN", {**dict.fromkeys(weather._BETWEEN, (10**6, 10**6)), kind: OFTEN.get(kind, (1, 1))}
    )
    lab.world.weather = 1
    lab.world.befell.clear()
    assert look(lab) == calm
    assert set(lab.world.befell) == {kind}


def test_a_client_without_the_cookie_finds_no_shell(lab: Lab, monkeypatch: pytest.MonkeyPatch) -> None:
    """The front-end of the first server passes the shell to the second; the next request stays on the first."""
    never = dict.fromkeys(weather._BETWEEN, (10**6, 10**6))
    monkeypatch.setattr(weather, "_BETWEEN", {**never, weather.BOUND: (0, 0)})
    lab.world.weather = 2
    first, second = (endpoint for endpoint in next(iter(lab.organizations.values())).endpoints)
    with to_shell(lab) as shell:
        shell.ask("Get-ExchangeServer")
        user = f"{lab.world.prefix}\\exsetup"
        assert first.shells.open_shells(user) == 0
        assert second.shells.open_shells(user) == 1
        monkeypatch.setattr(Cookies, "take", lambda self, answer: None)
    with to_shell(lab) as shell, pytest.raises(Unreachable, match="shell was not found") as lost:
        shell.ask("Get-ExchangeServer")
    assert "session affinity" in lost.value.remedy


def test_a_cookie_for_https_only_is_reported(lab: Lab, monkeypatch: pytest.MonkeyPatch) -> None:
    """The client does not return the cookie over http, as the specification of cookies demands."""
    never = dict.fromkeys(weather._BETWEEN, (10**6, 10**6))
    monkeypatch.setattr(weather, "_BETWEEN", {**never, weather.BOUND: (0, 0)})
    lab.world.weather = 2
    first = next(iter(lab.organizations.values())).endpoints[0]
    behind = first.front_end.behind

    def tied(message: Message) -> Served:
        found = behind(message)
        message.new_cookie += "; secure" if message.new_cookie else ""
        return found

    monkeypatch.setattr(first.front_end, "behind", tied)
    with to_shell(lab) as shell, pytest.raises(Unreachable, match="shell was not found") as lost:
        shell.ask("Get-ExchangeServer")
    assert "scheme: https" in lost.value.remedy


def test_the_server_behind_the_front_end_is_named(lab: Lab, monkeypatch: pytest.MonkeyPatch) -> None:
    """The server that was addressed is up, but the one that holds the shell is unreachable."""
    never = dict.fromkeys(weather._BETWEEN, (10**6, 10**6))
    monkeypatch.setattr(weather, "_BETWEEN", {**never, weather.BOUND: (0, 0)})
    lab.world.weather = 3
    second = next(iter(lab.organizations.values())).endpoints[1]
    told: list[str] = []
    with to_shell(lab, trace=told.append) as shell:
        assert shell.ask("Get-ExchangeServer")
        with monkeypatch.context() as away:
            away.setattr(second, "_state", lambda: "down")
            assert shell.ask("Get-ExchangeServer"), "another one takes the shell"
    assert any("proxies remote PowerShell to N2.contoso.example" in line for line in told), told


def test_a_front_end_is_asked_again_as_by_a_new_client(lab: Lab, monkeypatch: pytest.MonkeyPatch) -> None:
    """The front-end's cookie leads to the same server behind it as long as the client sends it."""

    class Lasting(dict[str, Any]):
        def __delitem__(self, key: str) -> None:
            pass

    never = dict.fromkeys(weather._BETWEEN, (10**6, 10**6))
    monkeypatch.setattr(weather, "_BETWEEN", {**never, weather.BOUND: (0, 0)})
    lab.world.weather = 3
    first, second = next(iter(lab.organizations.values())).endpoints
    monkeypatch.setattr(first.front_end, "_bound", Lasting())
    with to_shell(lab) as shell:
        assert shell.ask("Get-ExchangeServer")
        monkeypatch.setattr(second, "_state", lambda: "down")
        assert shell.ask("Get-ExchangeServer")
