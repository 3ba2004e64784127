---
# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
DOCUMENTATION:
  name: with_stated
  short_description: "Internal: Configured statements, and those from the command line"
  version_added: 1.0.0
  author:
    - the mailops.exchange contributors (@mailops-exchange)
  description:
    - Returns a list of the configured statements and those in the text.
    - It fails if the text lacks the person or the gates.
  positional: _input, text, at
  options:
    _input:
      description: The statements, as in C(mailops_exchange_statements).
      type: list
      elements: dict
      required: true
    text:
      description: A person, a colon, and the gates, for example V(A. Rossi:release_notes backup_system_state).
      type: str
      required: true
    at:
      description: Time of these statements, in epoch seconds. By default now.
      type: float
      default: 0.0

EXAMPLES: |
  - name: Add the statements from the command line
    ansible.builtin.set_fact:
      statements: "{{ mailops_exchange_statements | mailops.exchange.with_stated(stated | default('')) }}"

RETURN:
  _value:
    description: All statements.
    type: list
    elements: dict
