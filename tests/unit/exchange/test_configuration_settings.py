# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Settings of web.config and similar files that are missing from a newer file."""

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.maintenance.configuration_settings import (
    changed_settings,
)

OLD = """<?xml version="1.0" encoding="utf-8"?>
<!-- Do not touch: M. -->
<configuration>
  <appSettings><add key="LogPath" value="D:\\Logs" /><add key="Version" value="15.2.1544.4"/></appSettings>
  <connectionStrings><add name="Sync" connectionString="Password=secret" /></connectionStrings>
  <system.web>
    <machineKey validationKey="C0FFEE" />
    <httpRuntime maxRequestLength="35000" executionTimeout="900" />
  </system.web>
  <system.webServer><rewrite><rules><rule name="Block"><match url=".*" /></rule></rules></rewrite><clear />
  </system.webServer>
</configuration>"""


def test_order_blanks_comments_and_the_version_of_exchange_say_nothing() -> None:
    new = """<configuration><system.webServer><clear/><rewrite><rules><rule name="Block">
        <match url=".*"/></rule></rules></rewrite></system.webServer>
      <system.web><httpRuntime executionTimeout="900" maxRequestLength="35000"/><machineKey validationKey="C0FFEE"/>
      </system.web><connectionStrings><add connectionString="Password=secret" name="Sync"/></connectionStrings>
      <appSettings><add value="15.2.1748.10" key="Version"/><add value="D:\\Logs" key="LogPath"/>
        <add key="NewDefault" value="1"/></appSettings></configuration>"""
    assert changed_settings(OLD, new) == []


def test_settings_are_named_without_their_values() -> None:
    assert changed_settings(OLD, OLD.replace("900", "300").replace("D:\\Logs", "C:\\Logs")) == [
        "appSettings/LogPath",
        "system.web/httpRuntime executionTimeout",
    ]
    lost = changed_settings(OLD, "<configuration/>")
    assert lost
    assert "system.webServer/rewrite/rules/rule[Block]/match url" in lost
    assert "connectionStrings/add[Sync] connectionString" in lost
    assert "system.web/machineKey validationKey" in lost
    assert not [name for name in lost if "secret" in name or "C0FFEE" in name]


@pytest.mark.parametrize("broken", ["", "no XML at all", "<configuration><appSettings></configuration>"])
def test_what_is_no_xml_is_said_to_be_none(broken: str) -> None:
    assert changed_settings(OLD, broken) is None
    assert changed_settings(broken, OLD) is None
