# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A DAG with one database, for the rows of tables."""

from dataclasses import replace

from ansible_collections.mailops.exchange.plugins.plugin_utils.dag.state import Dag
from ansible_collections.mailops.exchange.tests.support.data.dag_facts import database, plain

DOWN = {"node": "down"}
LOST = {"node": "down", "dead": True}
BLOCKED = {"policy": "Blocked"}
FAILED = {"status": "Failed"}


def dag(members=3, on="123", *, copies=None, db=None, **changes):
    """Return a DAG whose database DB has copies on the members with the digits ``on``. The first is active.

    ``copies`` and ``db``: changes of its copies and of itself. ``changes``: those of members, or of the DAG.
    """
    facts = plain(members, {})
    facts["databases"]["DB"] = database(on, **(copies or {})) | (db or {})
    for name, member in facts["members"].items():
        member.update(changes.pop(name, {}))
    return replace(Dag.read("DAG1", facts), **changes)
