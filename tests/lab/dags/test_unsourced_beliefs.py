# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The lab contradicts a belief about Exchange 2013 and later that has no source. The result has to be the same."""

import re
from collections.abc import Iterator
from dataclasses import replace
from pathlib import Path
from typing import Any
from xml.etree import ElementTree

import pytest

from ansible_collections.mailops.exchange.lab.powershell import dag_cmdlets
from ansible_collections.mailops.exchange.lab.powershell.cmdlets import CMDLETS
from ansible_collections.mailops.exchange.lab.protocols import soap
from ansible_collections.mailops.exchange.plugins.action import server_maintenance
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.winrm.wmi.session import WindowsSession
from ansible_collections.mailops.exchange.tests.support.estates.three_members import estate, group, perform
from ansible_collections.mailops.exchange.tests.support.sessions.winrm_lab import TODAY, begin, opened

DAG = "Get-DatabaseAvailabilityGroup"
TYPE = "{http://www.w3.org/2001/XMLSchema-instance}type"


def test_servers_in_maintenance_are_the_paused_nodes(monkeypatch: pytest.MonkeyPatch) -> None:
    """The lab usually lists the members whose component HighAvailability is not active."""
    cmdlet, listed = CMDLETS[DAG], set()

    def other_way(organization: Any, here: Any, parameters: Any) -> Iterator[Any]:
        for answer in cmdlet.run(organization, here, parameters):
            dag = organization.dags[answer.text]
            paused = [dag.server(name) for name in dag.members if dag.cluster.state(name) == "paused"]
            listed.update(each.name for each in paused)
            entries = dag_cmdlets._entries(organization, paused) if parameters.get("Status") else None
            yield replace(answer, properties={**answer.properties, "ServersInMaintenance": entries})

    monkeypatch.setitem(CMDLETS, DAG, replace(cmdlet, run=other_way))
    with estate() as lab:
        before = group(lab)["members"]
        assert not perform(lab, server_maintenance, state="entered")["failed"]
        away = group(lab)["members"]["EX1"]
        assert listed
        assert away["up"]
        assert away["held"]
        assert not perform(lab, server_maintenance, state="left")["failed"]
        assert group(lab)["members"] == before


def test_an_embedded_object_of_wmi_is_wrapped_in_its_class(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    answer, wrapped = soap.answer, set()

    def other_way(*arguments: Any) -> bytes:
        plain = answer(*arguments)
        if b"_OUTPUT" not in plain:
            return plain
        root = ElementTree.fromstring(plain)
        for element in [each for each in root.iter() if len(each) and not each.tag.endswith("_OUTPUT")]:
            if class_ := re.fullmatch(r"\w+:(\w+)_Type", element.get(TYPE, "")):
                inner = ElementTree.Element(class_[1])
                inner[:], element[:] = list(element), [inner]
                wrapped.add(class_[1])
        return ElementTree.tostring(root)

    def read(session: WindowsSession) -> tuple[Any, Any]:
        trial = session.starter(r"C:\Windows\Temp", "trial").log_on(session.endpoint.user, session.endpoint.password)
        return session.rights(session.system_root), trial

    lab = begin(tmp_path, system=TODAY)
    try:
        with opened(lab, WindowsSession) as session:
            usual = read(session)
            monkeypatch.setattr(soap, "answer", other_way)
            assert read(session) == usual
    finally:
        lab.stop()
    assert wrapped == {"Win32_SecurityDescriptor", "Win32_ACE", "Win32_Trustee", "MSFT_TaskDynamicInfo"}
