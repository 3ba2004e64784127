---
# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
ansible:
  executor:
    args:
      ansible_playbook:
        - --inventory=${MOLECULE_PROJECT_DIRECTORY}/build/molecule/default/inventory.yml
  env:
    MAILOPS_EXCHANGE_RECORD_DIR: ${MOLECULE_PROJECT_DIRECTORY}/build/molecule/default
  playbooks:
    converge: ../exchange2003_cluster/converge.yml
    verify: ../exchange2003_cluster/verify.yml
