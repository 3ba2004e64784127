# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Packages and command lines of Exchange 2003 and earlier, as sites have them."""

from collections.abc import Callable
from pathlib import Path
from typing import Any

import yaml

from ansible_collections.mailops.exchange.lab.rehearsal.inventory import CATALOGUE
from ansible_collections.mailops.exchange.tests.release.comparison import APPLY, USUAL, Command, Row
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import Bench

SP2 = "exchange2003-sp2"
FIX = "exchange55-kb899999"
PACKAGE = {"file": "Q899999enui386.exe", "size": 2**20, "product": "5.5", "hotfix": "KB899999"}
WITH_FIX = {"update": FIX, "packages": {FIX: PACKAGE}, "hosts": {"s1": {"os": "nt4", "service_pack": 4}}}
READY = {"ready": USUAL["ready"]}


def with_keys(key: str, **keys: Any) -> Callable[[Bench], None]:
    def change_catalogue(lab: Bench) -> None:
        catalogue = yaml.safe_load(Path(CATALOGUE).read_text(encoding="utf-8"))
        catalogue.setdefault(key, {}).update(keys)
        Path(CATALOGUE).write_text(yaml.safe_dump(catalogue), encoding="utf-8")

    return change_catalogue


ROWS = {
    "a_hotfix_of_5_5_has_no_setup_password": Row(
        WITH_FIX,
        commands={"doctor": Command("doctor"), **READY, **APPLY},
        settings={"mailops_exchange_setup_password": None},
    ),
    "a_hotfix_of_5_5_is_on_a_cd": Row(
        WITH_FIX, with_keys(FIX, package={"path": rf"X:\{PACKAGE['file']}", "sha256": "a" * 64}), APPLY
    ),
    "an_operator_installs_a_security_update": Row(
        {"update": "exchange-2026-10-su", "hosts": {"s1": {"product": "se"}}},
        commands={**APPLY, "verify": USUAL["verify"]},
        settings={"mailops_exchange_setup_method": "operator"},
    ),
    "an_operator_needs_no_command_line": Row(
        {"update": SP2, "hosts": {"s1": {}}},
        with_keys(SP2, command="/q"),
        READY,
        {"mailops_exchange_setup_method": "operator"},
    ),
}
