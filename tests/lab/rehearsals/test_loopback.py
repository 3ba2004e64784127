# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Every address that a run dials in the lab is one of the lab's own loopback addresses."""

import socket
from pathlib import Path
from typing import Any

import pytest

from ansible_collections.mailops.exchange.lab.estate.loader import load_estate
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import bench
from ansible_collections.mailops.exchange.tests.support.playbooks.rehearsal import ESTATES
from ansible_collections.mailops.exchange.tests.support.sessions.mail_runner import RECIPIENT


@pytest.mark.explore(ci=["example"], release=["exchange2000_active_active", "front_ends", "dag"])
@pytest.mark.parametrize("name", ["example", "exchange2000_active_active", "front_ends", "dag", "every_version"])
def test_a_run_with_a_mail_test_dials_only_the_lab(tmp_path: Path, monkeypatch: pytest.MonkeyPatch, name: str) -> None:
    dialled = set()
    resolve = socket.getaddrinfo

    def resolve_and_save(host: str, port: int, *arguments: Any, **options: Any) -> Any:
        dialled.add((host, port))
        return resolve(host, port, *arguments, **options)

    # Each connection of the collection begins with this call, also to an IP address.
    monkeypatch.setattr(socket, "getaddrinfo", resolve_and_save)
    estate = {**load_estate(ESTATES / f"{name}.yml"), "speed": 0, "weather": "calm", "mail_test": None}
    with bench(estate, tmp_path, imitated=True, extra={"mailops_exchange_mail_test": RECIPIENT}) as lab:
        outcome = lab.run().outcome
        served = lab.lab.ports().keys()

    assert outcome == "done"
    assert lab.lab.smtp_port in {port for _address, port in dialled}
    assert {address for address, _port in dialled} <= served
    assert all(address.startswith("127.") for address in served)
