# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The cmdlet for settings of the organisation that an administrator has overridden.

Names of the properties: [V, Microsoft's documentation of Get-SettingOverride, and its scripts that read them].
"""

from collections.abc import Iterator

from .common import CONTROLLER, MANAGEMENT, Cmdlet, Parameters
from .objects import Thing, strings
from .organization import Organization, Server


def _get_setting_override(organization: Organization, here: Server, parameters: Parameters) -> Iterator[Thing]:
    for name, given in organization.overrides.items():
        properties = {"Name": name, "Parameters": strings(*given), "IsValid": True}
        yield Thing((f"{MANAGEMENT}.SettingOverride",), name, properties)


OVERRIDE_CMDLETS = {"Get-SettingOverride": Cmdlet(_get_setting_override, ("Identity", CONTROLLER))}
