# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""An estate of Subscription Edition on which every gate is open, as plain data."""

from datetime import UTC, datetime
from typing import Any

from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.catalogue import load as catalogue
from ansible_collections.mailops.exchange.plugins.plugin_utils.updates.kinds import kind_of
from ansible_collections.mailops.exchange.plugins.plugin_utils.updates.security import newest_keys
from ansible_collections.mailops.exchange.tests.support.data.preflight_facts import NOW, exchange
from ansible_collections.mailops.exchange.tests.support.data.preflight_facts import estate as of_2003

KNOWN = catalogue.load([])
OCTOBER = ("exchangese-rtm-kb5128895", "exchange2019-cu15-kb5128896")
PACKAGE = {"path": r"\\dc1\updates\SU.msp", "file": "SU.msp", "sha256": "0" * 64, "size": 1000, "verify": "sha256"}


def at(hours: float) -> str:
    """Return the time in so many hours."""
    return datetime.fromtimestamp(NOW + 3600 * hours, UTC).isoformat()


def update(key: str) -> dict[str, Any]:
    return {**KNOWN[key], "id": key, "package": PACKAGE}


def estate() -> dict[str, Any]:
    """Return an estate with one server of Subscription Edition on which every gate is open."""
    old = of_2003()
    host = old["hosts"]["mbx1"]
    server = exchange(
        "ex1", product="se", build="15.2.2562.17", cumulative_update="RTM", service_pack=0, os={"name": "server2022"}
    )
    facts = {**host["facts"], "server_backup": True}
    certificate = {
        "thumbprint": "A1",
        "subject": "CN=ex1.contoso.example",
        "names": ["ex1.contoso.example"],
        "services": ["IIS", "SMTP"],
        "ends": at(2000),
    }

    return {
        **old,
        "hosts": {"ex1": {**host, "exchange": server, "facts": facts, "installations": {}, "packages": {}}},
        "updates": [update(key) for key in OCTOBER],
        "newest_security_updates": [
            KNOWN[key] for key in newest_keys([each for each in KNOWN.values() if kind_of(each).is_security_update])
        ],
        "organization": {
            "asked": "ex1.contoso.example",
            "servers": {"EX1": {"name": "EX1", "components": {}, "certificates": [certificate]}},
            "databases": {"DB1": {"server": "EX1", "mounted": True, "last_full_backup": at(-6)}},
        },
    }


SIGNED = {"who": "A. Rossi", "when": at(-5)[:16].replace("T", " ") + "+00:00", "what": "Looked at."}
STATEMENTS = [
    {**SIGNED, "gate": "release_notes", "update": "exchange-2026-10-su"},
    {**SIGNED, "gate": "backup_system_state"},
]
