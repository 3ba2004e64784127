# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Complete faults of WS-Management: pypsrp reads number and sentence from one place, but servers use several."""

import contextlib
from xml.etree import ElementTree as ET

with contextlib.suppress(ImportError):  # require() reports it, when a session is opened
    from pypsrp.exceptions import WinRMTransportError, WSManFaultError

_FAULT = "{http://schemas.microsoft.com/wbem/wsman/1/wsmanfault}"
_WMI = "{http://schemas.dmtf.org/wbem/wscim/1/cim-schema/2/MSFT_WmiError}"


def expand_fault(error: Exception) -> Exception:
    """Return an exception of pypsrp with everything that the response says, and any other exception unchanged.

    pypsrp reads a page of well-formed XML as a fault without content. This becomes the error with the HTTP status
    again. The forms of the other faults: [V] recorded answers of Server 2003 to 2016.
    """
    transport_error = error.__context__
    if not isinstance(error, WSManFaultError) or not isinstance(transport_error, WinRMTransportError):
        return error
    if error.code is None and error.reason is None:
        return transport_error
    try:
        answer = ET.fromstring(transport_error.response_text)
    except ET.ParseError, ValueError:
        return error
    code = error.code if isinstance(error.code, int) else _wmi_error_code(answer)
    reason = _fault_message(answer) or error.provider_fault or error.reason
    return WSManFaultError(error.code if code is None else code, error.machine, reason, error.provider, None, None)


def _wmi_error_code(answer: ET.Element) -> int | None:
    """Return the number of a fault that is an instance of WMI's class, as for limits of shells since Server 2012."""
    text = (answer.findtext(f".//{_WMI}error_Code") or "").strip()
    return int(text) if text.isdecimal() else None


def _fault_message(answer: ET.Element) -> str:
    """Return the message of the innermost fault, because the outer ones say less."""
    messages = [element.text or "" for element in answer.iter(f"{_FAULT}Message")]
    messages += [element.text or "" for element in answer.iter(f"{_FAULT}ProviderFault")]
    messages += [answer.findtext(f".//{_WMI}Message") or ""]
    return next((text for message in reversed(messages) if (text := " ".join(message.split()))), "")
