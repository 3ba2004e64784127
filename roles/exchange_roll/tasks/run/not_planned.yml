# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Internal task file.
# Refuses a call of the role that no plan has preceded. run/deferred.yml includes this file.

- name: Stop if there is no plan
  ansible.builtin.fail:
    msg: >-
      This role needs a plan, and no earlier play has made one. Nothing was changed. Run the playbook mailops.exchange.apply, or
      import mailops.exchange.start_run before your play, and mailops.exchange.finish_run after it: see docs/own-playbooks.md.
