# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The directory of a running lab, as a run reads it."""

from ansible_collections.mailops.exchange.lab.rehearsal.simulation import Lab
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.directory.forest import Forest


def forest(lab: Lab) -> Forest:
    """Return the directory as the run reads it."""
    uri = f"ldaps://{lab.controller_address}:{lab.ldaps_port}"
    return Forest(uri, "exadmin@contoso.example", lab.password("exadmin"), validate_certs=False)
