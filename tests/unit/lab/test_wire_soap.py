# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Messages that WS-Management allows or forbids, accepted and refused as by other servers."""

from xml.etree.ElementTree import Element, SubElement

import pytest
from pypsrp.exceptions import WSManFaultError

from ansible_collections.mailops.exchange.lab.protocols import soap

from ...support.sessions.wire_clients import make, wsman

ENUMERATION = "http://schemas.xmlsoap.org/ws/2004/09/enumeration"
CLASS = "http://schemas.microsoft.com/wbem/wsman/1/wmi/root/cimv2/Win32_Service"


def request(header: str) -> bytes:
    return (
        f'<s:Envelope xmlns:s="{soap.SOAP}" xmlns:w="{soap.WSMAN}"><s:Header>{header}</s:Header><s:Body/></s:Envelope>'
    ).encode()


@pytest.mark.parametrize("duration", ["PT20S", "PT20.000S", "P0Y0M0DT0H0M20.000S", "P0DT0M20S"])
def test_each_way_to_write_twenty_seconds(duration: str) -> None:
    assert soap.parse(request(f"<w:OperationTimeout>{duration}</w:OperationTimeout>")).timeout == 20


def test_zeros_behind_the_text_are_no_part_of_it() -> None:
    """Microsoft's client for other systems sends such zeros."""
    assert soap.parse(request("<w:ResourceURI>x</w:ResourceURI>") + b"\0\0").resource == "x"


@pytest.mark.parametrize(("space", "known"), [(soap.MICROSOFT, True), ("http://example.com/own", False)])
def test_a_header_that_must_be_understood(space: str, known: bool) -> None:
    own = f'<o:Own xmlns:o="{space}" s:mustUnderstand="true">x</o:Own>'
    message = soap.parse(request(own))
    assert (message.strange == "") is known
    told = soap.fault(message, soap.not_understood("Own"), "n1")
    assert b"<s:Code><s:Value>s:MustUnderstand</s:Value></s:Code>" in told


def test_an_answer_has_to_have_room() -> None:
    with make(hosts={"mbx1": {"product": "2019"}}) as lab, wsman(lab) as connection:
        connection.max_envelope_size = 1000
        with pytest.raises(WSManFaultError) as caught:
            connection.invoke(f"{ENUMERATION}/Enumerate", CLASS, Element(f"{{{ENUMERATION}}}Enumerate"))
        assert caught.value.code == "w:EncodingLimit"


def test_an_enumeration_can_be_given_up() -> None:
    with make(hosts={"mbx1": {"product": "2019"}}) as lab, wsman(lab) as connection:
        begun = connection.invoke(f"{ENUMERATION}/Enumerate", CLASS, Element(f"{{{ENUMERATION}}}Enumerate"))
        for action in ("Release", "Pull"):
            body = Element(f"{{{ENUMERATION}}}{action}")
            SubElement(body, f"{{{ENUMERATION}}}EnumerationContext").text = begun.findtext(".//{*}EnumerationContext")
            if action == "Release":
                connection.invoke(f"{ENUMERATION}/{action}", CLASS, body)
            else:
                with pytest.raises(WSManFaultError):
                    connection.invoke(f"{ENUMERATION}/{action}", CLASS, body)
