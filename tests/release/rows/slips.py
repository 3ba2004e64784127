# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Restrictions that Ansible ignores, and the ordinary commands that look like them."""

from ansible_collections.mailops.exchange.tests.release.comparison import Command, Row
from ansible_collections.mailops.exchange.tests.support.estates.for_guards import SINGLE

PAST = "2020-01-01 22:00"

ROWS = {
    "a_forwarded_start": Row(
        SINGLE,
        commands={"apply": Command("apply", extra={"start_after": PAST})},
        settings={"mailops_exchange_start_after": "{{ start_after }}"},
    ),
    "a_retired_server_is_excluded": Row(SINGLE, commands={"apply": Command("apply", ["!ex9"])}),
    "an_empty_limit_of_a_pipeline": Row(SINGLE, commands={"apply": Command("apply", [""])}),
    "an_exclusion_in_capitals": Row(SINGLE, commands={"apply": Command("apply", ["!EX2"])}),
    "an_end_without_its_prefix": Row(SINGLE, commands={"apply": Command("apply", extra={"stop_after": PAST})}),
}
