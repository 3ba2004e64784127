# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Win32_LogicalFileSecuritySetting, whose method GetSecurityDescriptor returns owner and access list of a file.

Names of properties and codes of the method: [V] Microsoft's documentation of the class, of Win32_SecurityDescriptor,
Win32_ACE and Win32_Trustee. That each embedded object has the namespace of its class, with a type that ends in
``_Type``, and that a list repeats its element: [V, the source of a product that hands such objects to Windows]. That
null is ``xsi:nil`` there, too: [I, as in whole instances]; the group of a file: [R]. For a junction, the junction's own
descriptor is returned [I: GetFileSecurity does so, Microsoft's "Symbolic Link Effects on File Systems Functions"; that
WMI asks that one: U].
"""

from xml.sax.saxutils import escape

from ..errors import Win32Error
from ..windows import identities, rights
from ..windows.identities import Principal
from ..windows.wmi import COMMON
from .wmi_tasks import Method, NoInstance
lazy from ..windows.host import Host
lazy from ..windows.rights import Ace

Words = dict[str, str]

CLASS = "Win32_LogicalFileSecuritySetting"
_NAMESPACE = "http://schemas.microsoft.com/wbem/wsman/1/wmi/root/cimv2/"
_CLASSES = {"sd": "Win32_SecurityDescriptor", "ace": "Win32_ACE", "tr": "Win32_Trustee"}
_ACCESS_DENIED = 2
#: SE_SELF_RELATIVE, SE_DACL_AUTO_INHERITED and SE_DACL_PRESENT; SE_DACL_PROTECTED [V, MS-DTYP 2.4.6].
_CONTROL = 0x8404
_PROTECTED = 0x1000


def _get_descriptor(host: Host, unused: Words, keys: Words) -> str:
    """Handle GetSecurityDescriptor. The system's list (SACL) needs a privilege of its own, and is never returned."""
    path = keys["Path"]
    files = host.files
    try:
        files.entry(path, itself=True)
    except Win32Error as problem:
        raise NoInstance(path) from problem

    lineage = files.lineage(path, itself=True)
    # Only administrators of the host can use WMI.
    if not rights.granted(lineage, files.system, rights.ADMINISTRATION) & rights.READ_CONTROL:
        return f'<p:Descriptor xsi:nil="true"/><p:ReturnValue>{_ACCESS_DENIED}</p:ReturnValue>'

    own = rights.rights_of(lineage, files.system)
    known = {identities.sid_text(each.sid): each for each in identities.principals(host.world, host)}
    content = (
        _value("sd:ControlFlags", _CONTROL | (_PROTECTED if own.protected else 0))
        + "".join(_entry(ace, known) for ace in rights.access_list(lineage, files.system))
        + _trustee("sd:Group", identities.group_of(host.world, own.owner), known)
        + _trustee("sd:Owner", own.owner, known)
        + _value("sd:SACL", None)
        + _value("sd:TIME_CREATED", None)
    )
    spaces = " ".join(f'xmlns:{prefix}="{_NAMESPACE}{name}"' for prefix, name in _CLASSES.items())
    descriptor = f'<p:Descriptor {spaces} xsi:type="sd:{_CLASSES["sd"]}_Type">{content}</p:Descriptor>'
    return f"{descriptor}<p:ReturnValue>0</p:ReturnValue>"


def _entry(ace: Ace, known: dict[str, Principal]) -> str:
    """Return an entry of the access list."""
    content = (
        _value("ace:AccessMask", ace.mask)
        + _value("ace:AceFlags", ace.flags)
        + _value("ace:AceType", int(ace.denies))
        + "".join(_value(f"ace:{name}", None) for name in ("GuidInheritedObjectType", "GuidObjectType", "TIME_CREATED"))
        + _trustee("ace:Trustee", ace.sid, known)
    )
    return f'<sd:DACL xsi:type="ace:{_CLASSES["ace"]}_Type">{content}</sd:DACL>'


def _trustee(tag: str, sid: str, known: dict[str, Principal]) -> str:
    """Return a trustee. An account that no longer exists has no name [R]."""
    somebody = known.get(sid)
    packed = identities.pack_sid(identities.parse_sid(sid))
    content = (
        _value("tr:Domain", somebody.domain if somebody else None)
        + _value("tr:Name", somebody.name if somebody else None)
        + "".join(_value("tr:SID", byte) for byte in packed)
        + _value("tr:SidLength", len(packed))
        + _value("tr:SIDString", sid)
        + _value("tr:TIME_CREATED", None)
    )
    return f'<{tag} xsi:type="tr:{_CLASSES["tr"]}_Type">{content}</{tag}>'


def _value(tag: str, value: str | int | None) -> str:
    return f'<{tag} xsi:nil="true"/>' if value is None else f"<{tag}>{escape(str(value))}</{tag}>"


METHODS = {
    (COMMON, CLASS.lower(), "GetSecurityDescriptor"): Method(_get_descriptor, changes=False, about="Path"),
}
