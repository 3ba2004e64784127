# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The example estates, without those that only show a failed preflight check."""

import yaml

from ansible_collections.mailops.exchange.tests.release.comparison import Row
from ansible_collections.mailops.exchange.tests.support.playbooks.rehearsal import ESTATES

ROWS = {
    file.stem: Row(yaml.safe_load(file.read_text(encoding="utf-8")))
    for file in sorted(ESTATES.glob("*.yml"))
    if not file.stem.startswith("gate_")
}
