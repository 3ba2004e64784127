# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A lab with Exchange 2000, reached over SMB 1 and MS-RPC as Windows 2000 is."""

from collections.abc import Iterator
from contextlib import contextmanager
from typing import Any

from ansible_collections.mailops.exchange.lab.estate.loader import complete
from ansible_collections.mailops.exchange.lab.rehearsal.simulation import Lab
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.clock import RehearsalClock
from ansible_collections.mailops.exchange.plugins.plugin_utils.up_to_2003.hosts.rpc.session import Endpoint, RpcSession
from ansible_collections.mailops.exchange.tests.support.sessions.by_hand import Hand
from ansible_collections.mailops.exchange.tests.support.sessions.running_lab import logon, running_lab

SPEED = 1200
SP3 = "exchange2000-sp3"


class Quick(RehearsalClock):
    """Clock with simulated time, on which a wait may be as short as its limit."""

    min_real_seconds = 0.0


@contextmanager
def exchange2000_lab(hosts: dict[str, Any], faults: list[dict[str, Any]] | None = None, **estate: Any) -> Iterator[Lab]:
    """Run a lab. Every host has Exchange 2000 with Service Pack 2 unless its settings say otherwise."""
    settings = {"update": SP3, "speed": SPEED, **estate}
    settings["hosts"] = {name: {"os": "2000", "service_pack": 2, **host} for name, host in hosts.items()}
    with running_lab(complete(settings), [{"times": 1, **fault} for fault in faults or []]) as lab:
        yield lab


def cluster(**virtual_server: Any) -> dict[str, Any]:
    """Return settings for ``exchange2000_lab``: two nodes, with a virtual server on the first one."""
    own = {"owner": "n1", "preferred_owners": ["n1"], **virtual_server}
    return {
        "hosts": {"n1": {"cluster": "mail"}, "n2": {"cluster": "mail"}},
        "clusters": {"mail": {"quorum": {"owner": "n1"}, "virtual_servers": {"EVS1": own}}},
    }


def opened(lab: Lab, name: str, said: list[str] | None = None, **options: Any) -> RpcSession:
    """Open a session to a host. ``said`` collects its progress lines."""
    host = lab.world.hosts[name]
    endpoint = Endpoint(
        host.address,
        **logon(lab, name),
        signing="when_possible",
        share_address=lab.share_address,
        share_port=lab.smb_port,
    )
    progress = None if said is None else said.append
    return RpcSession(endpoint, host=name, clock=Quick(SPEED), progress=progress, **options)


class Setup(Hand):
    """Operator who runs installers in a lab as a scheduled task does."""

    def __init__(self, lab: Lab) -> None:
        """Take over a running lab."""
        self.world = lab.world
