# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Sites in a migration, and their packages and backups."""

from ansible_collections.mailops.exchange.tests.release.comparison import APPLY, Command, Row
from ansible_collections.mailops.exchange.tests.support.estates.for_guards import SERVER, SINGLE, SU

PARKED = {"product": "2016", "components": {"ServerWideOffline": {"Maintenance": "Inactive"}}}
MIGRATION = {"update": SU, "hosts": {"ex1": SERVER, "old": PARKED}}
WITHOUT_OLD = {"ready": Command("ready", ["ex1"])}
NEWEST = {"mailops_exchange_update": "exchange-newest-su"}
EARLIER = "exchangese-rtm-kb5066366"
PACKAGE = {"product": "se", "build": "15.2.2562.29", "hotfix": "KB5066366", "file": "ExchangeSE-KB5066366-x64-en.exe"}

ROWS = {
    "this_months_download_was_forgotten": Row(
        {"update": EARLIER, "packages": {EARLIER: PACKAGE}, "hosts": {"ex1": {**SERVER, "build": "15.2.2562.17"}}},
        commands={"doctor": Command("doctor"), **APPLY},
        settings=NEWEST,
    ),
    "a_parked_server_is_excluded": Row(MIGRATION, commands=WITHOUT_OLD),
    "a_parked_server_is_declared_dead": Row(
        MIGRATION,
        commands=WITHOUT_OLD,
        settings={"mailops_exchange_dead_members": ["old"]},
    ),
    "only_incremental_backups": Row(
        {**SINGLE, "backups": {"databases": None, "incremental": 1}}, commands={"ready": Command("ready")}
    ),
}
