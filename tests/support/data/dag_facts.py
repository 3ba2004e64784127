# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Database availability groups in short form, as ``dag_info`` would return them."""

from collections.abc import Iterable
from typing import Any


def plain(members: int, databases: dict[str, str], witness: str | None = "FS1", **more: Any) -> dict[str, Any]:
    """Return a healthy group of EX1, EX2, ... For each database, digits name the members with a copy, by preference.

    The copy on the first of them is active.
    """
    return {
        "members": {f"EX{number}": member() for number in range(1, members + 1)},
        "manager": "EX1",
        "witness": witness,
        "witness_works": True if witness else None,
        "moves_home_every": 3600.0,
        "databases": {name: database(digits) for name, digits in databases.items()},
        **more,
    }


def member(**changes: Any) -> dict[str, Any]:
    return {
        "up": True,
        "node": "up",
        "site": "Rome",
        "policy": "Unrestricted",
        "move_now": False,
        "max_active": None,
        "max_preferred": None,
        "held": {},
        **changes,
    }


def database(digits: Iterable[str], **changes: dict[str, Any]) -> dict[str, Any]:
    """Return a database on the members with these digits. ``changes`` are those of copies: EX2={"status": "Failed"}."""
    names = [f"EX{digit}" for digit in digits]
    copies = {
        name: {
            "preference": place,
            "status": "Healthy" if place > 1 else "Mounted",
            "copy_queue": 0,
            "replay_queue": 0,
            "activation_suspended": False,
            "lag": 0.0,
            "index": "NotApplicable",
            **changes.get(name, {}),
        }
        for place, name in enumerate(names, 1)
    }
    return {"active": names[0], "mounted": True, "copies": copies}


def active_on(found: dict[str, Any], member: str) -> dict[str, Any]:
    """Make another copy active, and return the database."""
    found["copies"][found["active"]]["status"], found["active"] = "Healthy", member
    found["copies"][member]["status"] = "Mounted"
    return found
