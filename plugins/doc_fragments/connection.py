# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The options that both connections have."""


class ModuleDocFragment:
    """The name of the host, timeouts, and the clock."""

    DOCUMENTATION = r"""
options:
  host_name:
    description: Name of the host in messages.
    type: str
    default: inventory_hostname
    vars:
      - name: inventory_hostname
  connection_timeout:
    description:
      - Seconds until an unresponsive host counts as unreachable. Defaults to 30, or 10 for the first attempt on a host
        that no run has changed recently.
    type: int
    vars:
      - name: mailops_exchange_connection_timeout
    env:
      - name: MAILOPS_EXCHANGE_CONNECTION_TIMEOUT
    ini:
      - section: mailops_exchange
        key: connection_timeout
  command_timeout:
    description: Seconds allowed for an M(ansible.builtin.raw) command.
    type: int
    default: 3600
    vars:
      - name: mailops_exchange_command_timeout
  time_scale:
    description:
      - Simulated seconds per real second. Always V(1), except for rehearsals in the lab.
      - With V(0), simulated time passes only while a task waits, and waiting takes no real time.
    type: float
    default: 1
    vars:
      - name: mailops_exchange_time_scale
"""
