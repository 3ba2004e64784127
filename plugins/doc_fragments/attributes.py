# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Support of all actions of the collection for Ansible's own keywords."""

from __future__ import annotations


class ModuleDocFragment:
    """Attributes of the actions that run against a host (and, as CONTROL, of those that do not)."""

    DOCUMENTATION = r"""
options: {}
notes:
  - Every result also has the start and end time of the task in C(started) and C(ended), in ISO 8601 and UTC.
  - A failed result has the remedy in C(remedy), and further data in C(details).
  - An option that is null or an empty text counts as omitted, unless the module refuses it. An empty text in place of a
    free text also switches off the setting that is its default.
attributes:
  action:
    support: full
    description: The module runs entirely on the control node, as an action plugin.
    details: Only the host's own programs run on the host. It needs neither Python nor PowerShell.
  action_group:
    support: full
    description:
      - A default for C(group/mailops.exchange.exchange) in C(module_defaults) reaches every module, and those without
        that option fail. For a value such as the catalogue, use its setting C(mailops_exchange_*) instead.
    membership:
      - mailops.exchange.exchange
  async:
    support: none
    description: Supports being used with the C(async) keyword.
    details: Long operations run as a background job on the host, and a rerun picks up that job.
  become:
    support: none
    description: Is usable alongside C(become) keywords.
    details: The module ignores C(become) and runs as the connection user.
  bypass_host_loop:
    support: none
    description: Forces a global task that does not execute per host.
  connection:
    support: full
    description: Uses the target's configured connection information.
    details: If the host uses Ansible's winrm, psrp or ssh, the module opens its own
      P(mailops.exchange.winrm#connection) connection.
  delegation:
    support: full
    description: Can be used in conjunction with C(delegate_to) and related keywords.
    details:
      A task that is delegated to a server has that server's settings, and else those of the play's host.
      The play's C(set_fact) and C(include_vars) win over the group C(all).
      Related settings come from the same host, such as a user name and its password, or C(mailops_exchange_directory)
      and C(mailops_exchange_directory_controllers). The task runs in check mode if either host sets
      C(mailops_exchange_rehearsal).
  platform:
    support: full
    description: Target operating systems that can be operated against.
    platforms: windows
"""

    CHANGES = r"""
options: {}
attributes:
  check_mode:
    support: full
    description: Can run in C(check_mode) and return changed status prediction without modifying the target.
    details:
      - The session is read-only, so a call that would change the host fails instead of being sent.
      - If a plan step is specified, the module returns the state that the plan predicts and sends nothing.
      - Otherwise the module does not fail for a state that an earlier task could have established, such as a copied
        package or a stopped Cluster service. It reports a change, warns, and lists each such state in C(expects).
      - What no task can mend still fails, such as an unknown group or an update for another product.
      - Return values that only the real change can give are missing.
  diff_mode:
    support: full
    description: Will return details on what has changed, or needs changing in C(check_mode), when in diff mode.
"""

    READS = r"""
options: {}
attributes:
  check_mode:
    support: full
    description: Can run in C(check_mode) and return changed status prediction without modifying the target.
    details:
      - The module never changes anything.
      - If it is to compare the host with a state that an earlier task could have established, it neither waits nor
        fails in check mode. It reports a change, warns, and lists each such state in C(expects).
  diff_mode:
    support: none
    description: Will return details on what has changed, or needs changing in C(check_mode), when in diff mode.
"""

    CONTROL = r"""
options: {}
notes:
  - Every result also has the start and end time of the task in C(started) and C(ended), in ISO 8601 and UTC.
  - A failed result has the remedy in C(remedy), and further data in C(details).
  - An option that is null or an empty text counts as omitted, unless the module refuses it. An empty text in place of a
    free text also switches off the setting that is its default.
attributes:
  action:
    support: full
    description: The module runs entirely on the control node, as an action plugin.
  action_group:
    support: full
    description:
      - A default for C(group/mailops.exchange.exchange) in C(module_defaults) reaches every module, and those without
        that option fail. For a value such as the catalogue, use its setting C(mailops_exchange_*) instead.
    membership:
      - mailops.exchange.exchange
  async:
    support: none
    description: Supports being used with the C(async) keyword.
  become:
    support: none
    description: Is usable alongside C(become) keywords.
  bypass_host_loop:
    support: none
    description: Forces a global task that does not execute per host.
  check_mode:
    support: full
    description: Can run in C(check_mode) and return changed status prediction without modifying the target.
    details: The module never changes anything.
  connection:
    support: none
    description: Uses the target's configured connection information.
    details: The module sends nothing to the host of the task.
  delegation:
    support: none
    description: Can be used in conjunction with C(delegate_to) and related keywords.
    details: It does not matter which host the task runs for. Use C(run_once).
  diff_mode:
    support: none
    description: Will return details on what has changed, or needs changing in C(check_mode), when in diff mode.
  platform:
    support: full
    description: Target operating systems that can be operated against.
    platforms: posix
"""
