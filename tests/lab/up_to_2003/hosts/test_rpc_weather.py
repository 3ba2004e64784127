# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Legacy servers are read and changed completely, however they answer within the specifications of SMB and RPC."""

from collections.abc import Iterator
from typing import Any

import pytest

from ansible_collections.mailops.exchange.lab.protocols import weather
from ansible_collections.mailops.exchange.lab.rehearsal.simulation import Lab
from ansible_collections.mailops.exchange.tests.support.sessions.rpc_lab import lab_with_one_host, leftovers, opened

pytestmark = pytest.mark.ci

#: Kind of weather -> number of occasions between two events. Clients that have to start again still finish.
KINDS = {
    weather.ENDED: 90,
    weather.OVERDUE: 90,
    weather.UNPIPED: 60,
    weather.OCCUPIED: 1,
    weather.PIECES: 0,
    weather.REPELLED: 4,
    weather.LOCKED: 1,
    weather.GROWN: 0,
}
WINDOWS = r"HKLM\SOFTWARE\Microsoft\Windows NT\CurrentVersion"


@pytest.fixture(scope="module", params=["nt4", "server2003"])
def lab(request: pytest.FixtureRequest, tmp_path_factory: pytest.TempPathFactory) -> Iterator[Lab]:
    """Yield a lab whose host signs its answers (Server 2003) or does not (NT 4.0)."""
    with lab_with_one_host(tmp_path_factory.mktemp("lab"), request.param, speed=0) as running:
        yield running


def look(lab: Lab) -> dict[str, Any]:
    """Read the server, change something there, and return all results."""
    told: dict[str, Any] = {}
    with opened(lab) as session:
        told["registry"] = session.registry_read(trees=[WINDOWS]).trees
        told["services"] = {name: each.state for name, each in session.all_services().items()}
        told["lines"] = [session.run(f"echo {number}", changes=True).stdout for number in range(3)]
        session.make_dir(r"C:\weather")
        for number in range(30):
            session.write_text(rf"C:\weather\{number} is one of many files.txt", [str(number)])
        told["files"] = sorted(session.file_names(r"C:\weather") or [])
        told["text"] = [session.read_text(rf"C:\weather\{name}") for name in told["files"]]
        told["service"] = [
            *(session.stop_service("TrendServer", 60), session.services(["TrendServer"])["TrendServer"].state),
            *(session.start_service("TrendServer", 60), session.services(["TrendServer"])["TrendServer"].state),
        ]
        told["left"] = leftovers(session)
    return told


@pytest.fixture(scope="module")
def calm(lab: Lab) -> dict[str, Any]:
    """Return the results in calm weather."""
    lab.world.weather = None
    return look(lab)


@pytest.mark.release(
    ci=["server2003-remote calls answered in pieces", "server2003-lists of services that grew while they were read"]
)
@pytest.mark.parametrize("kind", KINDS)
def test_nothing_is_told_otherwise(lab: Lab, calm: dict[str, Any], monkeypatch: pytest.MonkeyPatch, kind: str) -> None:
    assert calm["service"] == [True, "stopped", True, "running"]
    assert calm["left"] == []
    never = dict.fromkeys(weather._BETWEEN, (10**6, 10**6))
    monkeypatch.setattr(weather, "_BETWEEN", {**never, kind: (KINDS[kind], KINDS[kind])})
    lab.world.weather = 1 + list(KINDS).index(kind)
    lab.world.befell.clear()
    assert look(lab) == calm
    assert set(lab.world.befell) == {kind}
    assert lab.world.befell[kind] > 1
