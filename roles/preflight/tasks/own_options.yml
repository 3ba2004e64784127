# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Internal task file.
# Saves the settings that can differ between servers as a fact of each server. A single run_once task evaluates the
# preflight checks, and would otherwise see only the variables of the first server.
# The module preflight looks up the remaining settings of each server by itself.

- name: Record the settings of this server for the preflight checks
  ansible.builtin.set_fact:
    preflight_own_options:
      catalogue: "{{ mailops_exchange_catalogue | default(none) | mailops.exchange.setting('catalogue') }}"
      setup_account: "{{ mailops_exchange_setup_user | default(none) | mailops.exchange.setting('setup_user') }}"
      verify: "{{ preflight_verify_package }}"
      setup_account_complete: "{{ preflight_setup_account_complete }}"
      connector_by_job: "{{ preflight_connector_by_job }}"
      interfering_services: >-
        {{ mailops_exchange_interfering_services | default(none) | mailops.exchange.setting('interfering_services') }}
      keep_services: "{{ mailops_exchange_keep_services | default(none) | mailops.exchange.setting('keep_services') }}"
