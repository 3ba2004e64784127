---
# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
DOCUMENTATION:
  name: start_check
  short_description: "Internal: Checks whether a playbook of this collection may run with the options of the command"
  version_added: 1.0.0
  author:
    - the mailops.exchange contributors (@mailops-exchange)
  description:
    - The playbooks of this collection run as a whole. With only a part of one, selected by tags, C(--start-at-task) or
      C(--step), required tasks would be missing, or the run would succeed without having checked anything.
    - The first play of each playbook passes its C(hosts) through this filter, because these options do not skip that
      keyword.
    - If another playbook imports it, tags are allowed as long as they select any task. If that playbook has other plays,
      and the run has no Exchange server, there is a warning, and no hosts are returned.
    - The plays set every keyword that C(ansible.cfg) or the environment could change. A harmful option without a
      keyword (C(display_args_to_stdout) shows passwords) is refused as well. If no change record will be written, there
      is a warning.
    - C(--list-hosts), C(--list-tasks), C(--list-tags) and C(--syntax-check) always work.
  options:
    _input:
      description: The hosts of the play.
      type: raw
      required: true

EXAMPLES: |
  - name: Check that the inventory has Exchange servers
    hosts: "{{ 'localhost' | mailops.exchange.start_check }}"

RETURN:
  _value:
    description: The same hosts.
    type: raw
