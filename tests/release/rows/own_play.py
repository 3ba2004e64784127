# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Settings beside a user's play with the role of a topology."""

from pathlib import Path
from typing import Any

import yaml

from ansible_collections.mailops.exchange.tests.release.comparison import Command, Row

OCTOBER = "exchange-2026-10-su"
ESTATE = {"update": OCTOBER, "hosts": {"ex1": {"product": "2019", "setup": {"minutes": 2}}}}
PLAYBOOK = Path("site.yml")


def row(on_import: dict[str, Any], in_play: dict[str, Any]) -> Row:
    """Return a run of the README's three parts, with these variables."""
    role = {"roles": ["mailops.exchange.exchange_mailbox_server"], "serial": 1, "gather_facts": False}
    plays = [
        {"import_playbook": "mailops.exchange.start_run", "vars": on_import},
        {"hosts": "exchange_servers_to_update", "vars": in_play, **role},
        {"import_playbook": "mailops.exchange.finish_run"},
    ]
    return Row(
        ESTATE,
        lambda lab: PLAYBOOK.write_text(yaml.safe_dump(plays), encoding="utf-8"),
        commands={"own": Command(PLAYBOOK)},
    )


ROWS = {
    "settings_that_count": row(
        {"mailops_exchange_lanes": 1},
        {"mailops_exchange_update": OCTOBER, "mailops_exchange_install_timeout": 9000},
    ),
    "window_in_the_play": row(
        {},
        {"mailops_exchange_stop_after": "2020-01-01 00:00"},
    ),
}
