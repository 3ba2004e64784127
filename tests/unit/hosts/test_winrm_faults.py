# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Number and text of a fault, wherever a server puts them. The forms are those of recorded responses."""

from pathlib import Path

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.errors import Unreachable
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.winrm.session import WinrmSession
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.winrm.transport import Endpoint
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.winrm.winrm_errors import (
    NOT_EXECUTED,
    fault_code,
    parse_wmi_error,
    translate,
)
from ansible_collections.mailops.exchange.tests.support.faults.winrm_faults import PLUGIN, answered

from ...support.sessions.winrm_lab import TODAY, begin, opened

DEEPER = """<f:WSManFault Code="2150858778"><f:Message><f:ProviderFault provider="WMI Provider">
  <f:WSManFault Code="2150858778"><f:Message>No such class. </f:Message></f:WSManFault></f:ProviderFault></f:Message>
  </f:WSManFault>"""
BY_WMI = """<p:MSFT_WmiError xmlns:p="http://schemas.dmtf.org/wbem/wscim/1/cim-schema/2/MSFT_WmiError">
  <p:Message>30 shells are open. </p:Message><p:error_Code>2150859173</p:error_Code></p:MSFT_WmiError>"""


@pytest.mark.parametrize(
    ("error", "number", "sentence"),
    [
        (answered(PLUGIN), 2152992672, "No such element."),
        (answered(DEEPER, "n:CannotProcessFilter", "The filter might be wrong."), 2150858778, "No such class."),
        (answered(BY_WMI, "w:QuotaLimit", "Too many."), 2150859173, "30 shells are open."),
    ],
    ids=["plugin", "deeper", "by WMI"],
)
def test_number_and_sentence(error: Exception, number: int, sentence: str) -> None:
    found = translate(error, Endpoint("127.0.0.1"), "n1", may_have_run=True)
    assert isinstance(found, Unreachable)
    assert fault_code(found) == number
    assert found.message.rpartition(", ")[2] == sentence
    assert parse_wmi_error(error) == (None if number in NOT_EXECUTED else (number, f"error {number}, {sentence}"))


@pytest.mark.ci
def test_a_limit_of_current_windows_is_explained(tmp_path: Path) -> None:
    lab = begin(tmp_path, system=TODAY)
    sessions = [opened(lab, WinrmSession) for _each in range(31)]
    for session in sessions[:-1]:
        session.run("ver", changes=False)
    with pytest.raises(Unreachable) as caught:
        sessions[-1].run("ver", changes=False)
    assert "shells from earlier runs may still be open" in caught.value.remedy
    for session in sessions:
        session.close()
    lab.stop()
