# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Internal task file.
# Fails a server at which the test message of another one has ended. Its own test may be unable to show that, as without
# message tracking. cleanup.yml includes this file.

- name: Fail for the test message of another server
  ansible.builtin.fail:
    msg: "{{ exchange_roll_state.suspicion }}"
