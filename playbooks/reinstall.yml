# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Installs the same security update again on the servers that --limit names, by the whole procedure of apply. That is
# Microsoft's first cure if OWA or ECP fails after an update. No other update is installed.
#   ansible-playbook mailops.exchange.reinstall --limit ex1
- name: Install the security update again
  ansible.builtin.import_playbook: apply.yml
  vars:
    exchange_roll_reinstall: true
