# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Which command lines of msiexec name another product's package."""

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.maintenance.running_installers import (
    other_products_package,
)


@pytest.mark.parametrize(
    ("arguments", "package"),
    [
        (r'/i "C:\Temp\Monitoring Agent.msi" /qn', "Monitoring Agent.msi"),
        (r'/I"\\files\Exchange\agent.MSI"', "agent.MSI"),
        (r"/qn /package D:\Überwachung.msi /l*v C:\a.log", "Überwachung.msi"),
        (r"/x C:\VeeamExplorerForExchange.msi", "VeeamExplorerForExchange.msi"),
        (r"/i E:\EXCHANGESERVER.msi", ""),
        (r"/i E:\de\ServerLanguagePack.msi", ""),
        (r"/i E:\EXCHAN~1.MSI", ""),
        (r"/f C:\Windows\Installer\1a2b3c.msi", ""),
        (r"/p C:\Temp\renamed.msp", ""),
        (r"/i renamed.msi PATCH=C:\su.msp", ""),
        ("/X{5B0C7E52-91D4-4B6A-8F35-2E7A6C1D90B8}", ""),
    ],
)
def test_only_the_name_of_a_package_shows_another_product(arguments: str, package: str) -> None:
    assert other_products_package(rf'"C:\Windows\System32\msiexec.exe" {arguments}') == package
