# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The option with which a task carries out a planned step."""


class ModuleDocFragment:
    """Option O(step)."""

    DOCUMENTATION = r"""
options:
  step:
    description:
      - Only the collection's roles, and custom tasks that replace their steps, need this option.
      - The plan step that the task performs, such as C(exchange_roll_step) in custom tasks.
      - The change record lists the task under this step. The step also steers the module, for example with the state
        to verify, the nodes to fall back to, or the order to install an update again. Pass it on unchanged.
      - In check mode, the states before and after are taken from the step, because earlier steps have not changed
        anything. Nothing is sent to the host.
    type: dict
"""
