# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A lab that is reached over the network, and sessions to its host."""

from pathlib import Path

from ansible_collections.mailops.exchange.lab.estate.loader import load_estate
from ansible_collections.mailops.exchange.lab.rehearsal.simulation import Lab
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.clock import RehearsalClock, SteppedClock
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.winrm.session import Endpoint, WinrmSession
from ansible_collections.mailops.exchange.tests.support.sessions.running_lab import logon

ESTATE = """
speed: {speed}
language: {language}
hosts:
  n1: {{os: {system}, services: {{TrendServer: running}}}}
"""
OLD = "server2003"
TODAY = "server2019"


def begin(
    folder: Path,
    language: str = "en",
    faults: list[dict[str, object]] | None = None,
    speed: int = 0,
    system: str = OLD,
) -> Lab:
    """Start a lab with one host, which the caller has to stop."""
    path = folder / "estate.yml"
    path.write_text(ESTATE.format(language=language, speed=speed, system=system))
    lab = Lab(load_estate(path), faults)
    lab.start()
    return lab


def opened(lab: Lab, kind: type[WinrmSession] = WinrmSession, **options: object) -> WinrmSession:
    """Open a session to the lab's host."""
    host = lab.world.hosts["n1"]
    settings = logon(lab, "n1")
    own = {name: options.pop(name) for name in list(options) if name in Endpoint.__dataclass_fields__}
    endpoint = Endpoint(host.address, **{**settings, **own})
    clock = RehearsalClock(lab.world.clock.speed) if lab.world.clock.speed else SteppedClock()
    return kind(endpoint, host="n1", clock=clock, **options)
