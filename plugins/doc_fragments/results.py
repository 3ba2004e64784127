# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The results that several modules share."""


class ModuleDocFragment:
    """Parts of RETURN. What a module says about such a result, such as its own sample, overrides them."""

    EVENTS = r"""
events:
  description: Virtual server events, from which the change record calculates downtime.
  returned: when there were events
  type: list
  elements: dict
  contains:
    virtual_server:
      description: Cluster group of the virtual server.
      type: str
      returned: always
    event:
      description: Type of event, which is V(offline), V(online) or V(moved).
      type: str
      returned: always
    at:
      description: Time of the event in seconds since 1970, by the session's clock.
      type: float
      returned: always
    found_without_mail:
      description: Time at which the module found the virtual server without mail.
      type: float
      returned: in the first event after that
  sample:
    - virtual_server: EVS1
      event: offline
      at: 1795381462.5
"""

    TROUBLE = r"""
trouble:
  description:
    - The known error that caused the failure, identified from the node's event log, exit codes and program output.
  returned: on failure, if a known error was identified
  type: dict
  contains:
    id:
      description: Keyword, for example V(version_mismatch) (error c1037b44) or V(evicted_node) (event 1025).
      type: str
      returned: always
    explanation:
      description: Explanation of the problem.
      type: str
      returned: always
    remedy:
      description: Remedy.
      type: str
      returned: always
    source:
      description: Source of the explanation and the remedy, and how reliable they are.
      type: str
      returned: always
    evidence:
      description: Evidence for the diagnosis.
      type: list
      elements: str
      returned: always
  sample:
    id: evicted_node
    explanation: "Event 1025 of MSExchangeCluster: the node was evicted from the cluster and added again."
    remedy: Run Exchange setup with Reinstall on this node.
    source: KB 328839
    evidence:
      - "event 1025 of MSExchangeCluster: Failed to bring the resource online."
"""

    COMMAND = r"""
exit_code:
  description: Exit code of the command that failed.
  returned: when a command fails
  type: int
  sample: 5015
output:
  description: Output of the failed command.
  returned: when a command fails
  type: str
  sample: System error 5015 has occurred.
"""

    PROGRESS = r"""
progress:
  description: Progress messages up to the failure.
  returned: on failure, if a change had already started
  type: list
  elements: str
  sample:
    - "waiting for the group EVS1 to be online: 30 s of at most 15 min"
"""

    STEP = r"""
step:
  description: Keys of O(step) for the change record.
  returned: when O(step) is specified
  type: dict
  sample:
    index: 5
    host: n2
    cluster: mail
    step: install_update
    object: exchange2003-sp2
    phase: update
    unpredictable: false
    reason: The server has service pack 1.
"""
