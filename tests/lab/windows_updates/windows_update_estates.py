# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Servers that get Windows updates, and the check that one serves again."""

from typing import Any

from ansible_collections.mailops.exchange.lab.estate.loader import complete
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import Bench

CU = "KB9900101"
OTHER = "KB9900104"
LATER = "KB9900105"


def server(*offers: dict[str, Any], update: Any = "windows-updates", language: str = "en", **host: Any) -> Any:
    own = {"product": "se", "os": "server2022", **({"windows_updates": list(offers)} if offers else {}), **host}
    return complete({"update": update, "speed": 0, "weather": "calm", "language": language, "hosts": {"ex1": own}})


def serves(lab: Bench) -> bool:
    return not lab.world.referee.today.final(lab.world.hosts["ex1"])["components"]
