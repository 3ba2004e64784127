# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The option of the modules that may have to call a person."""


class ModuleDocFragment:
    """Option O(call)."""

    DOCUMENTATION = r"""
options:
  call:
    description:
      - Only the collection's roles need this option.
      - How to reach an operator if the work cannot be automated.
      - V(wait) calls an operator, on the terminal and in a file on the host, and waits until the work is done.
      - V(only) calls an operator and returns RV(ignore:call) without waiting, so that the next task can page someone.
        It does nothing if no operator is needed.
      - V(made) waits for the operator that an earlier task has called.
    type: str
    choices:
      - wait
      - only
      - made
    default: wait
notes:
  - To report a failed attempt, the operator creates one of the two files named in the prompt, either C(FAILED.txt) on
    the host or a file next to the change record. The task then fails immediately. Prefer the file on the host, because
    the playbook C(verify) and the plan read only that one.
"""
