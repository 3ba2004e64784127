# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Command lines of a site that look like mistakes, and work."""

from ansible_collections.mailops.exchange.tests.release.comparison import APPLY, Command, Row
from ansible_collections.mailops.exchange.tests.support.estates.topologies import BY_TOOL, ESTATES

COMMAND = "mailops_exchange_upgrade_command"
READY = {"ready": Command("ready")}

ROWS = {
    "a_wrong_upgrade_command_without_its_method": Row(
        ESTATES["2003 cluster"],
        commands=READY,
        settings={"mailops_exchange_upgrade_method": "operator", COMMAND: "upgrade.exe {Group}"},
    ),
    "a_wrong_upgrade_command_without_a_cluster": Row(
        ESTATES["2003 server"], commands=READY, settings={**BY_TOOL, COMMAND: "upgrade.exe {Group}"}
    ),
    "a_folded_upgrade_command": Row(
        ESTATES["2003 cluster"],
        commands=APPLY,
        settings={**BY_TOOL, COMMAND: BY_TOOL[COMMAND].replace(" ", "\n  ") + "\n"},
    ),
}
