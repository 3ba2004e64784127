# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Arguments of win_updates. Exchange's own updates need more than an installation, and have their entries in the catalogue
update_tasks_windows_arguments:
  state: "{{ update_tasks_windows_state }}"
  category_names: "{{ mailops_exchange_windows_categories | default(none) | mailops.exchange.setting('windows_categories') }}"
  accept_list: "{{ mailops_exchange_windows_accept | default(none) | mailops.exchange.setting('windows_accept') }}"
  reject_list: "{{ ['Exchange Server'] + mailops_exchange_windows_reject | default(none) | mailops.exchange.setting('windows_reject') }}"
update_tasks_windows_client: "{{ exchange_roll_found.update_tasks[update_tasks_key].client }}"
update_tasks_windows_pause: 60

# The result of win_updates
update_tasks_windows_found: "{{ (update_tasks_windows.updates | default({})).values() | list }}"
update_tasks_windows_failed: "{{ update_tasks_windows_found | selectattr('failure_hresult_code', 'defined') | list }}"
# While Windows Update waits for a restart, the module neither downloads nor installs, and fails if there is anything
# to do [V, its source]
update_tasks_windows_waits: "{{ update_tasks_windows.reboot_required | default(false) and update_tasks_windows_failed | length == 0 }}"
update_tasks_windows_reasons: >-
  {{ update_tasks_windows_failed | map(attribute='title') | zip(update_tasks_windows_failed | map(attribute='failure_msg', default=''))
  | map('join', ': ') | join('; ') }}
update_tasks_windows_problem: >-
  {{ (update_tasks_windows_reasons or update_tasks_windows.msg | default('no reason is given'))
  if update_tasks_windows.failed | default(false) or update_tasks_windows.unreachable | default(false) else '' }}

update_tasks_failure: "{{ ansible_failed_result.msg | default('', true) | string or 'see the failed task above' }}"
