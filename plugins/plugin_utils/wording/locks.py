# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Words for locks that the preflight check and the run share."""


def describe_takeover(servers: str, user: str, since: str) -> str:
    """Return that a run replaces an obsolete lock."""
    return f"this run takes over the lock on {servers} from an earlier run, which has ended ({user}, {since})"
