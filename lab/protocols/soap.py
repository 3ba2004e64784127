# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""WS-Management messages: reading requests, and writing responses and faults as Windows does ([MS-WSMV])."""

import re
import uuid
import xml.etree.ElementTree as ET
from collections.abc import Callable
from dataclasses import dataclass, field, replace
from xml.sax.saxutils import escape, quoteattr

SOAP = "http://www.w3.org/2003/05/soap-envelope"
ADDRESSING = "http://schemas.xmlsoap.org/ws/2004/08/addressing"
TRANSFER = "http://schemas.xmlsoap.org/ws/2004/09/transfer"
ENUMERATION = "http://schemas.xmlsoap.org/ws/2004/09/enumeration"
WSMAN = "http://schemas.dmtf.org/wbem/wsman/1/wsman.xsd"
MICROSOFT = "http://schemas.microsoft.com/wbem/wsman/1/wsman.xsd"
SHELL = "http://schemas.microsoft.com/wbem/wsman/1/windows/shell"
CMD = f"{SHELL}/cmd"
IDENTITY = "http://schemas.dmtf.org/wbem/wsman/identity/1/wsmanidentity.xsd"
#: Windows uses `identity` (DSP0226) in requests and responses, other clients use the form in MS-WSMV [V for both].
IDENTITIES = (IDENTITY, "http://schemas.dmtf.org/wbem/wsman/identify/1/wsmanidentity.xsd")
FAULT = "http://schemas.microsoft.com/wbem/wsman/1/wsmanfault"
WMI_ERROR = "http://schemas.dmtf.org/wbem/wscim/1/cim-schema/2/MSFT_WmiError"
CONFIG = "http://schemas.microsoft.com/wbem/wsman/1/config"
ANONYMOUS = f"{ADDRESSING}/role/anonymous"
FAULT_ACTION = "http://schemas.dmtf.org/wbem/wsman/1/wsman/fault"

#: MaxEnvelopeSizekb of WinRM 2.0 is 150 [R]; the responses of both versions fit into it.
MAX_ENVELOPE = 153600
#: Smallest limit for a response that a client may set; a lower one gets a fault [V, MS-WSMV 3.1.4.1.7].
SMALLEST_ENVELOPE = 8192
_KNOWN_HEADERS = tuple(f"{{http://schemas.{each}" for each in ("xmlsoap.org/", "dmtf.org/wbem/", "microsoft.com/wbem/"))

_ENVELOPE = (
    f'<s:Envelope xml:lang="en-US" xmlns:s="{SOAP}" xmlns:a="{ADDRESSING}" xmlns:x="{TRANSFER}" xmlns:w="{WSMAN}"'
    f' xmlns:n="{ENUMERATION}" xmlns:rsp="{SHELL}" xmlns:p="{MICROSOFT}"><s:Header><a:Action>%s</a:Action>'
    f"<a:MessageID>uuid:%s</a:MessageID><a:To>{ANONYMOUS}</a:To>%s</s:Header><s:Body>%s</s:Body></s:Envelope>"
)
_PROVIDER = r'<f:ProviderFault provider="WMI Provider" path="%systemroot%\system32\WsmWmiPl.dll">'
_PLUGIN = r'<f:ProviderFault provider="microsoft.powershell" path="C:\Windows\system32\pwrshplugin.dll">'
# Years and months have no fixed length, so only 0 is accepted [V, DSP0226 6.1: they should not be used].
_DURATION = re.compile(r"^P(?:0+Y)?(?:0+M)?(?:(\d+)D)?(?:T(?:(\d+)H)?(?:(\d+)M)?(?:(\d+(?:\.\d+)?)S)?)?$")


class Fault(Exception):
    """A fault response: WS-Man code (0 to leave it out), SOAP code and subcode, text."""

    by_wmi = False
    """True if the number is sent as an instance of WMI's own error class."""
    by_provider = False
    """True if the text is in a fault of WMI's provider, inside a less specific fault of the service."""
    by_plugin = False
    """True if PowerShell's plugin has refused the request. The text is then only in the provider's fault."""

    def __init__(self, code: int, subcode: str, text: str, *, sender: bool = True) -> None:
        super().__init__(text)
        self.code = code
        self.subcode = subcode
        self.text = text
        self.sender = sender


TIMED_OUT = 2150858793
#: Codes for a user with too many shells, and for one with too many operations.
QUOTAS = 2150859173, 2150859174


# Codes and texts of Windows: 2150858793, 2150858843, 2150859173 [V, quoted in public issues of WinRM clients];
# 5 and 87 are Win32 codes; the others [R].
def timed_out() -> Fault:
    """Return the fault for an operation without a result within OperationTimeout. The client retries."""
    text = "The WS-Management service cannot complete the operation within the time specified in OperationTimeout.  "
    return Fault(TIMED_OUT, "w:TimedOut", text, sender=False)


def profile_unloaded() -> Fault:
    """Return the fault 0x800703FA, for an account whose profile Windows has unloaded [V, WinRb/WinRM#200]."""
    text = "Illegal operation attempted on a registry key that has been marked for deletion. "
    return Fault(0x800703FA, "w:InternalError", text, sender=False)


def shell_not_found(shell: str) -> Fault:
    """Return the fault for a shell that does not exist, or no longer."""
    text = (
        f"The request for the Windows Remote Shell with ShellId {shell} failed because the shell was not found on the"
        " server. Possible causes are: the specified ShellId is incorrect or the shell no longer exists on the server."
        " Provide the correct ShellId or create a new shell and retry the operation. "
    )
    return Fault(2150858843, "w:InvalidSelectors", text)


def refused_by_plugin(text: str) -> Fault:
    """Return the fault for a shell that PowerShell, or Exchange inside it, refuses to open.

    [V: number and form, a recorded answer]
    """
    problem = Fault(2152992672, "w:InternalError", text, sender=False)
    problem.by_plugin = True
    return problem


def too_many_shells(limit: int) -> Fault:
    """Return the fault for a user with too many open shells."""
    text = (
        "The WS-Management service cannot process the request. This user is allowed a maximum number of"
        f" {limit} concurrent shells, which has been exceeded. Close existing shells or raise the quota for this user. "
    )
    return Fault(QUOTAS[0], "w:QuotaLimit", text)


def too_many_operations(limit: int = 15) -> Fault:
    """Return the fault for a user with too many operations in all sessions together [V, a recorded answer]."""
    text = (
        "The WS-Management service cannot process the request. This user is allowed a maximum number of"
        f" {limit} concurrent operations, which has been exceeded. Close existing operations for this user, or raise"
        " the quota for this user. "
    )
    return Fault(QUOTAS[1], "w:InternalError", text, sender=False)


def aborted() -> Fault:
    """Return the fault for a client that waits for output when the shell ends [V, seen by clients of Windows]."""
    text = "The I/O operation has been aborted because of either a thread exit or an application request. "
    return Fault(995, "w:InternalError", text)


def invalid_xml() -> Fault:
    """Return the fault for a request that is no XML or no SOAP [V, an answer quoted by users of node-soap]."""
    text = "The WS-Management service cannot process the request because the XML is invalid. "
    return Fault(2150858819, "w:InternalError", text)


def access_denied() -> Fault:
    """Return the fault for a user without administrator rights on the host."""
    return Fault(5, "w:AccessDenied", "Access is denied. ")


def not_understood(header: str) -> Fault:
    """Return the fault for an unknown header that must be understood [V, SOAP 1.2]."""
    return Fault(0, "", f"The header {header} is not understood. ")


def answer_too_small() -> Fault:
    """Return the fault for a MaxEnvelopeSize that is below the smallest allowed one."""
    return Fault(0, "w:EncodingLimit", f"MaxEnvelopeSize has to be {SMALLEST_ENVELOPE} at least. ")


def invalid_parameter(what: str) -> Fault:
    """Return the fault for an invalid value."""
    return Fault(87, "w:InvalidParameter", f"The parameter is incorrect: {what}. ")


def unsupported(action: str, explanation: str = "") -> Fault:
    """Return the fault for an operation or a resource that does not exist. ``explanation``: the lab's own words."""
    text = f"The action is not supported by the service: {action} {explanation}"
    return Fault(2150858754, "a:ActionNotSupported", text)


@dataclass
class Message:
    """A request: its header fields, options and body."""

    action: str
    resource: str
    message_id: str
    selectors: dict[str, str] = field(default_factory=dict)
    options: dict[str, str] = field(default_factory=dict)
    timeout: float = 60.0
    envelope_size: int = MAX_ENVELOPE
    too_small: bool = False
    strange: str = ""
    """Unknown header that must be understood."""
    body: ET.Element | None = None
    identify: bool = False
    logon: str = ""
    """Logon session of the connection on which the request came."""
    query: str = ""
    """Query string of the address."""
    cookie: str = ""
    new_cookie: str = ""
    """Cookie that the client gets with the response."""
    awaited: Callable[[], bool] = lambda: True
    """Callback that returns whether the client still waits for its response."""
    traced: bool = False
    """True if the response names the activity that it belongs to."""

    @property
    def shell_id(self) -> str:
        """Shell that the request is for."""
        return next((value for name, value in self.selectors.items() if name.lower() == "shellid"), "")

    def option(self, name: str) -> str:
        """Return an option's value, or an empty text. `name`: in upper case; the client may use any case."""
        return next((value for key, value in self.options.items() if key.upper() == name), "")


def seconds(duration: str) -> float:
    """Return the seconds of an xs:duration such as PT60S or PT20.000S. Raises ValueError if it is invalid."""
    match = _DURATION.match(duration.strip())
    if not match:
        raise ValueError(duration)
    days, hours, minutes, rest = (float(part or 0) for part in match.groups())
    return days * 86400 + hours * 3600 + minutes * 60 + rest


def parse(content: bytes, largest: int = MAX_ENVELOPE) -> Message:
    """Parse a request. Raises ValueError if it is no SOAP message. ``largest``: upper limit for a response."""
    try:
        # Microsoft's own client for other systems ends its text with zeros [V].
        envelope = ET.fromstring(content.rstrip(b"\0"))
    except ET.ParseError as error:
        raise ValueError(str(error)) from error

    if envelope.tag != f"{{{SOAP}}}Envelope":
        raise ValueError(envelope.tag)
    body = envelope.find(f"{{{SOAP}}}Body")
    header = envelope.find(f"{{{SOAP}}}Header")
    first = body[0] if body is not None and len(body) else None
    if first is not None and first.tag in [f"{{{space}}}Identify" for space in IDENTITIES]:
        return Message("", "", "", body=first, identify=True)
    if header is None:
        raise ValueError("no header")

    message = Message(
        action=_text(header, f"{{{ADDRESSING}}}Action"),
        resource=_text(header, f"{{{WSMAN}}}ResourceURI"),
        message_id=_text(header, f"{{{ADDRESSING}}}MessageID"),
        body=first,
    )
    for entry in header:
        if entry.get(f"{{{SOAP}}}mustUnderstand") in ("true", "1") and not entry.tag.startswith(_KNOWN_HEADERS):
            message.strange = entry.tag

    for entry in header.iterfind(f"{{{WSMAN}}}SelectorSet/{{{WSMAN}}}Selector"):
        message.selectors[entry.get("Name", "")] = (entry.text or "").strip()
    for entry in header.iterfind(f"{{{WSMAN}}}OptionSet/{{{WSMAN}}}Option"):
        message.options[entry.get("Name", "")] = (entry.text or "").strip()

    timeout = _text(header, f"{{{WSMAN}}}OperationTimeout")
    message.timeout = seconds(timeout) if timeout else message.timeout
    size = _text(header, f"{{{WSMAN}}}MaxEnvelopeSize")
    if size.isdecimal():
        message.envelope_size = min(int(size), largest)
        message.too_small = int(size) < SMALLEST_ENVELOPE
    return message


def _text(header: ET.Element, tag: str) -> str:
    return (header.findtext(tag) or "").strip()


def answer(request: Message, action: str, body: str) -> bytes:
    """Return a response. `body`: XML that uses the prefixes s, a, x, w, rsp and p."""
    relates = f"<a:RelatesTo>{escape(request.message_id)}</a:RelatesTo>" if request.message_id else ""
    if request.traced:
        relates += f"<p:ActivityId>{str(uuid.uuid4()).upper()}</p:ActivityId>"
    return (_ENVELOPE % (action, str(uuid.uuid4()).upper(), relates, body)).encode()


def fault(request: Message, problem: Fault, machine: str) -> bytes:
    """Return the response for a fault."""
    text = sentence = escape(problem.text)
    about = request
    if problem.by_wmi:
        # [V, a recorded answer; it does not name its request either]
        about = replace(request, message_id="")
        detail = (
            f'<s:Detail><e:MSFT_WmiError xmlns:e="{WMI_ERROR}"><e:Message>{text}</e:Message>'
            f"<e:MessageID>HRESULT 0x{problem.code:08x}</e:MessageID><e:error_Code>{problem.code}</e:error_Code>"
            "<e:error_Type>HRESULT</e:error_Type></e:MSFT_WmiError></s:Detail>"
        )
    else:
        start = f'<f:WSManFault xmlns:f="{FAULT}" Code="{problem.code}" Machine={quoteattr(machine)}><f:Message>'
        if problem.by_provider:
            # [V, recorded answers of Server 2003 and 2008 R2]
            text = "The data source could not process the request. "
            sentence = f"{_PROVIDER}{start}{sentence}</f:Message></f:WSManFault></f:ProviderFault>"
        elif problem.by_plugin:
            text = ""
            sentence = f"{_PLUGIN}{sentence}</f:ProviderFault>"
        detail = f"<s:Detail>{start}{sentence}</f:Message></f:WSManFault></s:Detail>"

    kind = ("Sender" if problem.sender else "Receiver") if problem.subcode else "MustUnderstand"
    subcode = f"<s:Subcode><s:Value>{problem.subcode}</s:Value></s:Subcode>" if problem.subcode else ""
    body = (
        f"<s:Fault><s:Code><s:Value>s:{kind}</s:Value>{subcode}</s:Code>"
        f'<s:Reason><s:Text xml:lang="en-US">{text}</s:Text></s:Reason>{detail if problem.code else ""}</s:Fault>'
    )
    return answer(about, FAULT_ACTION, body)


def identity(version: str) -> bytes:
    """Return the response to Identify."""
    return (
        f'<s:Envelope xml:lang="en-US" xmlns:s="{SOAP}"><s:Header/><s:Body><wsmid:IdentifyResponse'
        f' xmlns:wsmid="{IDENTITY}"><wsmid:ProtocolVersion>{WSMAN}</wsmid:ProtocolVersion>'
        "<wsmid:ProductVendor>Microsoft Corporation</wsmid:ProductVendor>"
        f"<wsmid:ProductVersion>{escape(version)}</wsmid:ProductVersion></wsmid:IdentifyResponse></s:Body></s:Envelope>"
    ).encode()
