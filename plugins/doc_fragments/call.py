# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The option and the result of the modules that may have to call a person."""


class ModuleDocFragment:
    """Option O(call), and result RV(call)."""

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

    RETURN = r"""
call:
  description: The prompt for an operator, or null if none is needed.
  returned: with O(call=only)
  type: dict
  contains:
    computer:
      description: Computer name of the server where the operator is needed.
      type: str
      returned: always
    task:
      description: What the operator has to do, as an infinitive phrase.
      type: str
      returned: always
    away:
      description: What is unavailable to users in the meantime. Empty if users are not affected.
      type: str
      returned: always
    steps:
      description: The steps that the operator has to perform.
      type: list
      elements: str
      returned: always
    trouble:
      description: What to do if something goes wrong.
      type: list
      elements: str
      returned: always
    given:
      description: Paths and other values, by name.
      type: dict
      returned: always
    until:
      description: When the wait ends.
      type: str
      returned: always
    text:
      description: The full text of the prompt, line by line, as shown on the terminal.
      type: list
      elements: str
      returned: always
    file:
      description: The file on the host that contains the prompt.
      type: str
      returned: always
  sample:
    computer: N2
    task: upgrade the virtual server EVS1
    away: Mail on EVS1 is unavailable until this is done.
"""
