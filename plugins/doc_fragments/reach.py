# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The option of the modules that wait for a host to answer."""


class ModuleDocFragment:
    """Option O(reach_timeout)."""

    DOCUMENTATION = r"""
options:
  reach_timeout:
    description:
      - Seconds to keep retrying while the host does not respond, for example during a restart.
      - After this time, the host is reported as unreachable.
      - By default C(mailops_exchange_reach_timeout), if that is set.
    type: int
    default: 300
"""
