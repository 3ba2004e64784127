# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Keep the collection's connections within the lab during a rehearsal, wherever their addresses were written.

The lab names a JSON file in the environment. Its ``addresses`` maps each name and address of a simulated machine to its
address, its ``ports`` each address to the ports that the lab serves there, and ``refusals`` is the path of a log.
"""

from __future__ import annotations

import errno
import json
import os
from pathlib import Path

VARIABLE = "MAILOPS_EXCHANGE_LAB_NETWORK"


def is_running() -> bool:
    """Return whether a lab has started this run."""
    return bool(os.environ.get(VARIABLE))


def route(name: str, port: int | None = None) -> str:
    """Return the lab's address for a name, or outside a rehearsal the name. Raises OSError if the lab lacks it.

    The port counts, too: a program of the control node, such as a mail relay, may listen on all loopback addresses.
    """
    if not is_running():
        return name
    network = json.loads(Path(os.environ[VARIABLE]).read_text(encoding="utf-8"))
    addresses: dict[str, str] = network["addresses"]
    address = addresses.get(name.lower()) or addresses.get(name.lower().partition(".")[0])
    if address and (port is None or port in network["ports"][address]):
        return address
    target = name if port is None else f"{name} port {port}"
    with Path(network["refusals"]).open("a", encoding="utf-8") as log:
        print(ascii(target), file=log)
    raise ConnectionRefusedError(errno.ECONNREFUSED, f"Connection refused: {target} is outside this rehearsal's lab")
