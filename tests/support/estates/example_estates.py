# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The names of the example estates that can be updated."""

from ansible_collections.mailops.exchange.tests.support.playbooks.rehearsal import ESTATES

#: Estates that no run changes, because a gate or the plan refuses them. The balancer's hooks use other collections. The
#: group of exchange2016 and everything in mixed.yml are also part of every_version.yml.
REFUSED = ("gate_", "failed_group", "evicted_node", "exchange2000_virtual_server")
ONLY_REHEARSED = ("front_ends_hardware", "exchange2013", "exchange2016", "mixed")
EXAMPLES = sorted(path.stem for path in ESTATES.glob("*.yml") if not path.stem.startswith(REFUSED))
