# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Faults of WinRM in the form of recorded responses."""

from pypsrp.exceptions import WinRMTransportError
from pypsrp.wsman import WSMan

FAULT = """<s:Envelope xmlns:s="http://www.w3.org/2003/05/soap-envelope"
  xmlns:f="http://schemas.microsoft.com/wbem/wsman/1/wsmanfault"><s:Body><s:Fault><s:Code><s:Value>s:Receiver</s:Value>
  <s:Subcode><s:Value>{subcode}</s:Value></s:Subcode></s:Code><s:Reason><s:Text>{reason}</s:Text></s:Reason>
  <s:Detail>{detail}</s:Detail></s:Fault></s:Body></s:Envelope>"""
PLUGIN = """<f:WSManFault Code="2152992672"><f:Message><f:ProviderFault provider="microsoft.powershell">No such element.
  </f:ProviderFault></f:Message></f:WSManFault>"""


def answered(detail: str, subcode: str = "w:InternalError", reason: str = "") -> Exception:
    """Return the exception that pypsrp raises for a response with this fault."""
    page = FAULT.format(detail=detail, subcode=subcode, reason=reason)
    try:
        try:
            raise WinRMTransportError("http", 500, page)
        except WinRMTransportError:
            raise WSMan._parse_wsman_fault(page)  # noqa: B904  # as it does
    except Exception as error:
        return error
