# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Estates in which the lab gives nothing for an update of Exchange 5.5, 2000 or 2003 that a user lacks."""

from typing import Any

from ansible_collections.mailops.exchange.tests.support.playbooks.rehearsal import merge


def unaided(estate: dict[str, Any]) -> dict[str, Any]:
    """Return the estate with the package on the control node, no command line for it, and servers without SHA-256."""
    changes = {
        "package": {"on_control_node": True},
        "packages": {estate["update"]: {"by_hand": True}},
        "hosts": {name: {"lacks": ["KB938397"]} for name in estate["hosts"]},
    }
    return merge(estate, changes)
