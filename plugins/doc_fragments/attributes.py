# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Support of all actions of the collection for Ansible's own keywords."""


class ModuleDocFragment:
    """Attributes of the actions that run against a host (and, as CONTROL, of those that do not)."""

    DOCUMENTATION = r"""
options: {}
notes:
  - Every result also has the start and end time of the task in C(started) and C(ended), in ISO 8601 and UTC.
    Against the lab, it has C(simulated), too.
  - A result with follow-up tasks in C(due) has the servers and the text of each one in C(follow_ups).
  - A failed result has the remedy in C(remedy), and further data in C(details).
  - An option that is null or an empty text counts as omitted, unless the module refuses it. An empty text in place of a
    free text also switches off the setting that is its default.
attributes:
  action_group:
    support: full
    description: A default for this group fails each module without that option. Prefer C(mailops_exchange_*).
    membership:
      - mailops.exchange.exchange
  async:
    support: none
    description: Long operations run as a job on the host, and a rerun picks up that job.
  become:
    support: none
    description: The module runs as the connection user.
  connection:
    support: full
    description: Beside Ansible's winrm, psrp or ssh, the module opens P(mailops.exchange.winrm#connection).
  delegation:
    support: full
    description:
      The delegate's settings win over those of the play's host, but C(set_fact) and C(include_vars) win over the group
      C(all). Related settings, such as a user and its password, come from one host. C(mailops_exchange_rehearsal) of
      either host counts.
  platform:
    support: full
    description: The module runs on the control node. The host needs neither Python nor PowerShell.
    platforms: windows
"""

    CHANGES = r"""
options: {}
attributes:
  check_mode:
    support: full
    description:
      Changes nothing, and lacks the results that only the change can give. A missing state that an earlier task could
      establish, such as a copied package, is no failure, but a change with a warning and an entry in C(expects).
  diff_mode:
    support: full
    description: Shows the states before and after.
"""

    READS = r"""
options: {}
attributes:
  check_mode:
    support: full
    description:
      The module never changes anything. It does not wait for an expected state that an earlier task could establish,
      but reports a change, with a warning and an entry in C(expects).
  diff_mode:
    support: none
    description: There is no change to show.
"""

    CONTROL = r"""
options: {}
notes:
  - Every result also has the start and end time of the task in C(started) and C(ended), in ISO 8601 and UTC.
  - A failed result has the remedy in C(remedy), and further data in C(details).
  - An option that is null or an empty text counts as omitted, unless the module refuses it. An empty text in place of a
    free text also switches off the setting that is its default.
attributes:
  action_group:
    support: full
    description: A default for this group fails each module without that option. Prefer C(mailops_exchange_*).
    membership:
      - mailops.exchange.exchange
  async:
    support: none
    description: The module runs on the control node, as an action plugin.
  become:
    support: none
    description: The module ignores C(become).
  check_mode:
    support: full
    description: The module never changes anything.
  connection:
    support: none
    description: The module sends nothing to the host of the task, so use C(run_once).
  diff_mode:
    support: none
    description: There is no change to show.
  platform:
    support: full
    description: The control node.
    platforms: posix
"""
