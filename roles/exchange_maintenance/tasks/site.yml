# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Internal task file.
# Before maintenance mode: stops if the Active Directory site has several Mailbox servers, and this is the last one in
# service. An update has the same rule. The check needs a server with a remote shell.

- name: Check the other Mailbox servers of the site
  when: exchange_maintenance_shell.servers | length > 0
  vars:
    # All Exchange servers, as the first task below reads them
    exchange_maintenance_listed: "{{ exchange_maintenance_organization.organization.servers }}"
    exchange_maintenance_site: "{{ exchange_maintenance_listed[exchange_maintenance_name].site | default('', true) }}"
    exchange_maintenance_dead: >-
      {{ mailops_exchange_dead_members | default(none) | mailops.exchange.setting('dead_members') }}
    # The other Mailbox servers of the site, except those that the operator has declared dead
    exchange_maintenance_peers: >-
      {{ exchange_maintenance_listed
         | mailops.exchange.site_peers(exchange_maintenance_name, exchange_maintenance_dead) }}
  block:
    - name: Read the sites of the servers
      mailops.exchange.organization_info:
        aspects: [] # The plain list of servers has their sites.
      register: exchange_maintenance_organization

    - name: Read which Mailbox servers of the site are in service
      mailops.exchange.organization_info:
        only: "{{ [exchange_maintenance_name] + exchange_maintenance_peers }}"
        aspects: [components]
      register: exchange_maintenance_site_servers
      when: exchange_maintenance_peers | length > 0

    - name: Stop if this is the last Mailbox server in service in the site
      ansible.builtin.fail:
        msg: >-
          {{ inventory_hostname }} is the last Mailbox server in service in the site {{ exchange_maintenance_site }}.
          The others ({{ exchange_maintenance_peers | join(', ') }}) are in maintenance mode, or do not respond. Nothing
          was changed. Return one of them to service first, or list those that will not return in
          mailops_exchange_dead_members.
      vars:
        exchange_maintenance_serving: >-
          {{ exchange_maintenance_site_servers.organization.servers | mailops.exchange.in_service }}
      when:
        - exchange_maintenance_peers | length > 0
        - exchange_maintenance_peers | intersect(exchange_maintenance_serving) | length == 0
        # This server is still in service. In maintenance mode, `components` would have the key ServerWideOffline.
        - >-
          exchange_maintenance_site_servers.organization.servers[exchange_maintenance_name].components.ServerWideOffline
          is undefined

    - name: Report that the site has no other Mailbox server
      ansible.builtin.debug:
        msg: >-
          {{ inventory_hostname }} is the only Mailbox server of the site {{ exchange_maintenance_site }}. While it is
          in maintenance mode, the site has none in service.
      when: exchange_maintenance_site | length > 0 and exchange_maintenance_peers | length == 0
