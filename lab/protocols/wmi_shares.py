# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The class MSFT_SmbMapping: a connection to a share, as ``net use`` makes it, with the password in a message.

Class, method and parameters: [V] Microsoft's documentation. A connection belongs to the logon of the program that
requests it, and lets that program read the share [V, openstack/os-win]. That a shell which is opened on the same
connection has the same logon: [R].
"""

from xml.sax.saxutils import escape

from ..windows.context import make_context
from .wmi_tasks import RETURNS_0, Method
lazy from ..windows.host import Host

SMB = "root/microsoft/windows/smb"
CLASS = "MSFT_SmbMapping"
#: Key for the logon of the connection, which a method gets besides its parameters.
LOGON = "logon of the connection"
_SYSTEM = "NT AUTHORITY\\SYSTEM"


def _create(host: Host, given: dict[str, str], unused: dict[str, str]) -> str:
    context = make_context(host, _SYSTEM)
    context.session = given[LOGON]
    share = given["RemotePath"]
    host.connect(context, share, given.get("UserName"), given.get("Password"), given.get("LocalPath"))
    uri = f"http://schemas.microsoft.com/wbem/wsman/1/wmi/{SMB}/{CLASS}"
    fields = f'<m:LocalPath xsi:nil="true"/><m:RemotePath>{escape(share)}</m:RemotePath><m:Status>0</m:Status>'
    return f'<p:CreatedMapping xmlns:m="{uri}" xsi:type="m:{CLASS}_Type">{fields}</p:CreatedMapping>{RETURNS_0}'


METHODS = {
    # Like a program's connections to shares, this one ends with the logon, and does not change the host.
    (SMB, CLASS.lower(), "Create"): Method(_create, changes=False),
}
