# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Exports of the legacy code for the other folders: the name for ``legacy_loader`` -> ``module:name``, or a module."""

from __future__ import annotations

EXPORTS = {
    # channels
    "open_files": "hosts.rpc.session:open_files",
    # additional data of legacy hosts
    "read_cluster": "cluster.state_reader:read_cluster",
    "read_cluster_at_rest": "exchange.servers.databases:read_cluster_at_rest",
    "read_owners": "exchange.state_files.owners:read_state_file",
    "observe55": "exchange.exchange55.server:observe55",
    "saved_services": "exchange.exchange55.server:SERVICES_FILE",
    "read_saved_services": "exchange.exchange55.server:read_saved_services",
    "state_of": "exchange.maintenance.offline_resources:state_of",
    "connector": "exchange.servers.connector",
    "mark_optimizer_due": "exchange.exchange55.optimizer:mark_due",
    "optimizer_by_hand": "exchange.exchange55.optimizer_by_hand",
    "virtual_servers": "actions.mail_flow:virtual_servers",
    # gates
    "checks": "gates.checks:CHECKS",
    # the plan
    "planners": "rolling.planners:PLANNERS",
    "units": "rolling.clusters.unit:units",
    "home_of": "rolling.clusters.moves:home_of",
    "cluster_seen": "rolling.clusters.reading:read_cluster",
    "optimizer_on_node": "rolling.exchange55.server:optimizer_on_node",
    # installers
    "check_may_install": "exchange.installer.cluster55:check_may_install",
    "install_on_node": "exchange.installer.exchange55_outage:install_on_node",
    "read_node": "exchange.installer.cluster55:read_node",
    # settings
    "optimizer_answers": "exchange.exchange55.optimizer:answers",
    "check_hashes": "exchange.servers.connector:check_hashes",
}
