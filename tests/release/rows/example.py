# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The example estates, without those that only show a failed preflight check."""

from __future__ import annotations

from dataclasses import replace

import yaml

from ansible_collections.mailops.exchange.tests.release.comparison import Intended, Row
from ansible_collections.mailops.exchange.tests.support.playbooks.rehearsal import ESTATES

ROWS = {
    file.stem: Row(yaml.safe_load(file.read_text(encoding="utf-8")))
    for file in sorted(ESTATES.glob("*.yml"))
    if not file.stem.startswith("gate_")
}
ROWS["exchange2013"] = replace(
    ROWS["exchange2013"],
    intended=[
        Intended(
            "1.8.0",
            "A shell of Exchange 2013 names no requesters, so its DAG could not be read.",
            {
                "ready: exit": 0,
                "ready: failed checks": [],
                "ready: digest": "f63d090e7fc0ef40c781ece6f8d4882b95a193d1455eccba96cc160c7f7dd4ba",
                "verify: digest": "f63d090e7fc0ef40c781ece6f8d4882bb068327d79040dbae44ecdd63b154d8b",
            },
        )
    ],
)
