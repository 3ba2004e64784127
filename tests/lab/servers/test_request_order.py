# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The lab's journal shows the order of requests to servers without WinRM during their turn."""

from pathlib import Path
from typing import Any

from ansible_collections.mailops.exchange.lab.estate.loader import complete
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import bench


def test_packages_are_read_back_before_anything_is_stopped(tmp_path: Path) -> None:
    """This takes minutes if a host cannot calculate hashes, but mail is still available."""
    written = {
        "update": ["exchange55-sp4", "exchange2000-sp3"],
        "speed": 0,
        "hosts": {
            "old": {"os": "nt4", "product": "5.5", "service_pack": 3, "exchange_drive": "D", "setup": {"log": "none"}},
            "mbx": {"os": "2000", "product": "2000", "service_pack": 2, "services": {"SNMP": "running"}},
        },
    }
    first: dict[str, int] = {}
    with bench(complete(written), tmp_path) as lab:

        def watch(kind: str, facts: dict[str, Any]) -> None:
            if (
                kind == "service"
                and facts["state"] == "stop_pending"
                and facts["service"].name in ("MSExchangeSA", "SNMP")
            ):
                first.setdefault(facts["host"].name, len(lab.world.journal.entries))

        lab.world.observers.append(watch)
        run = lab.run()
        assert run.outcome == "done", run.record["problems"]
        assert [text for text in run.record["due"] if " left no log (D:\\Exchange Server Setup.log)" in text]
        journal = [(call["host"], call["call"]) for call in lab.world.journal.entries]
    for host, file in (("old", "exchange55-sp4\\SP4_550I.EXE"), ("mbx", "exchange2000-sp3\\E2KSP3_ENGLISH.EXE")):
        read = [at for at, call in enumerate(journal) if call == (host, f"smb read C:\\WINNT\\mailops\\{file}")]
        assert read, (host, read, first)
        assert max(read) < first[host], (host, read, first)
