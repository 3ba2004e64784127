# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A lab that listens on its ports, and the logon to its servers."""

from collections.abc import Iterator
from contextlib import contextmanager
from typing import Any

from ansible_collections.mailops.exchange.lab.rehearsal.simulation import Lab


@contextmanager
def running_lab(estate: dict[str, Any], faults: list[dict[str, Any]] | None = None) -> Iterator[Lab]:
    """Yield a lab with a completed estate, and check at its end that it had no errors of its own."""
    lab = Lab(estate, faults)
    lab.start()
    try:
        yield lab
    finally:
        lab.stop()
    assert lab.trouble == []


def logon(lab: Lab, name: str) -> dict[str, Any]:
    """Return the arguments of an ``Endpoint`` with which Exchange's administrator reaches a machine."""
    port = lab.world.machines[name].port
    return {"user": f"{lab.world.prefix}\\exadmin", "password": lab.password("exadmin"), "port": port}
