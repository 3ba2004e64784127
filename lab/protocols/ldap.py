# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The LDAP service of a domain controller: logon, searches with paging, StartTLS.

A simple bind is accepted inside TLS only, and a logon by NTLM or Kerberos outside of it only.
"""

import dataclasses
import secrets
import socket
import ssl
from collections.abc import Callable

import sansldap
from sansldap import LDAPResultCode as Code
from sansldap import SearchScope

from ..directory import DirectoryView, Found, NoSuchObject
from .connections import Reset
from .ldap_ranges import MOST, in_ranges
from .ldap_sealing import MECHANISM, REFUSALS, SaslLogon, SealedConnection
from .smb_status import NtError
from .weather import AWAY, ENGAGED, PAGES, RANGES, REFERRED, Weather
lazy from ..windows.host import Host
lazy from ..world import World
lazy from .ntlm import Accounts

START_TLS = "1.3.6.1.4.1.1466.20037"
#: Notice that a server sends before it closes a connection by itself [V, RFC 4511, 4.4.1, and KB 315071].
NOTICE = "1.3.6.1.4.1.1466.20036"
#: MaxPageSize of the default query policy [V, MS-ADTS]: most entries in a response without paging.
MAX_PAGE = 1000
HANDSHAKE = 10.0
DOMAIN_SCOPE = "1.2.840.113556.1.4.1339"
KNOWN_CONTROLS = {
    "1.2.840.113556.1.4.319",  # paged results
    "1.2.840.113556.1.4.417",  # show deleted
    "1.2.840.113556.1.4.2065",  # show deactivated links
    "1.2.840.113556.1.4.801",  # security descriptor flags
    DOMAIN_SCOPE,
    "2.16.840.1.113730.3.4.2",  # ManageDsaIT
}

# The texts of Active Directory [V, widely quoted]; the codes in them are Win32's.
NEEDS_BIND = (
    "000004DC: LdapErr: DSID-0C0906DC, comment: In order to perform this operation a successful bind must be"
    " completed on the connection., data 0, vece"
)
NEEDS_TLS = (
    "00002028: LdapErr: DSID-0C0901FC, comment: The server requires binds to turn on integrity checking if SSL\\TLS"
    " are not already active on the connection, data 0, vece"
)
DENIED = "00002098: SecErr: DSID-03150F94, problem 4003 (INSUFF_ACCESS_RIGHTS), data 0"
BAD_PASSWORD = "80090308: LdapErr: DSID-0C090334, comment: AcceptSecurityContext error, data 52e, vece"
BAD_LOGON = "8009030C: LdapErr: DSID-0C090569, comment: AcceptSecurityContext error, data 52e, v4563"


class LdapServer:
    """The directory service of a domain controller."""

    def __init__(
        self,
        world: World,
        controller: str,
        accounts: Accounts,
        context: Callable[[], ssl.SSLContext],
        trouble: Callable[[], None],
    ) -> None:
        self.world = world
        self.controller = controller
        self.host: Host | None = world.controller_hosts[controller]
        self.accounts = accounts
        self.context = context
        self.trouble = trouble
        self.view = DirectoryView(world, controller)
        self.weather = Weather(world, f"{controller} directory")

    def serve(self, connection: socket.socket) -> None:
        """Serve a connection that begins without TLS."""
        _Connection(self, connection, secure=False).serve()

    def serve_tls(self, connection: socket.socket) -> None:
        """Serve a connection that begins with TLS."""
        secured = self.handshake(connection)
        if secured is not None:
            with secured:
                _Connection(self, secured, secure=True).serve()

    def handshake(self, connection: socket.socket) -> ssl.SSLSocket | None:
        """Start TLS. Return None if the client has given up."""
        connection.settimeout(HANDSHAKE)
        try:
            secured = self.context().wrap_socket(connection, server_side=True)
        except ssl.SSLError, TimeoutError:
            return None
        secured.settimeout(None)
        return secured


class _Session(sansldap.LDAPServer):
    """The protocol's state. Empty lists of referrals are left out, because they are malformed and confuse ldap3."""

    def _send(self, msg: sansldap.LDAPMessage) -> int:
        if isinstance(msg, sansldap.BindResponse | sansldap.SearchResultDone | sansldap.ExtendedResponse):
            msg = dataclasses.replace(msg, result=dataclasses.replace(msg.result, referrals=None))
        return super()._send(msg)

    def notice(self) -> bytes:
        """Return the notice of disconnection, which responds to no request.

        [U]: the code that a domain controller gives it.
        """
        result = sansldap.LDAPResult(Code.UNAVAILABLE, "", "", None)
        return sansldap.ExtendedResponse(0, [], result, NOTICE, None).pack(self._packing_options)


class _Connection:
    """One connection and the account that is bound on it."""

    def __init__(self, server: LdapServer, connection: socket.socket, *, secure: bool) -> None:
        self.server = server
        self.connection: socket.socket | SealedConnection = connection
        self.secure = secure
        self.user: str | None = None
        self.session = _Session()
        self._pages: dict[bytes, list[Found]] = {}
        self._logon: SaslLogon | None = None

    def serve(self) -> None:
        try:
            while data := self.connection.recv(65536):
                try:
                    messages = self.session.receive(data)
                except sansldap.ProtocolError as error:
                    if error.response:
                        self.connection.sendall(error.response)
                    return
                for message in messages:
                    self._answer(message)
                    if self.server.weather.blows(AWAY):
                        self.connection.sendall(self.session.notice())
                        return
        except Reset, OSError:
            raise
        except Exception:
            # a mistake of the lab's own: it must not stay unseen
            self.server.trouble()
        finally:
            self.connection.close()

    def _send(self) -> None:
        self.connection.sendall(self.session.data_to_send())
        if self._logon is not None and self._logon.account and isinstance(self.connection, socket.socket):
            # The response to the logon was the last message that everybody can read.
            self.connection = SealedConnection(self.connection, self._logon)

    def _answer(self, message: sansldap.LDAPMessage) -> None:
        unknown = [c.control_type for c in message.controls if c.critical and c.control_type not in KNOWN_CONTROLS]
        match message:
            case sansldap.BindRequest():
                sasl = isinstance(message.authentication, sansldap.SaslCredential)
                name = message.name or ("by SASL" if sasl else "anonymously")
                self._call(f"bind {name}", lambda: self._bind(message), logon=True)
            case sansldap.SearchRequest() if unknown:
                self._done(message, Code.UNAVAILABLE_CRITICAL_EXTENSION, f"control {unknown[0]}")
                self._send()
            case sansldap.SearchRequest():
                scope = SearchScope(message.scope).name.lower().replace("_level", "")
                text = f"search {scope} {message.base_object or '(root)'} {message.filter}{self._page(message)}"
                self._call(text, lambda: self._search(message))
            case sansldap.ExtendedRequest() if message.name == START_TLS:
                self._start_tls(message.message_id)
            case sansldap.ExtendedRequest():
                text = "0000203D: LdapErr: DSID-0C090A7D, comment: Unknown extended request OID, data 0, vece"
                code = Code.PROTOCOL_ERROR
                self.session.extended_response(message.message_id, result_code=code, diagnostics_message=text)
                self._send()

    def _page(self, request: sansldap.SearchRequest) -> str:
        """Return how many entries are left in a paged search. Without it, the next page looks like a repeated call."""
        for control in request.controls:
            if isinstance(control, sansldap.PagedResultControl) and control.cookie:
                return f" ({len(self._pages.get(control.cookie, []))} left)"
        return ""

    def _call(self, text: str, work: Callable[[], Code], *, logon: bool = False) -> None:
        """Do a piece of work as a call of the journal, with its faults.

        Its response is sent after the lock is released.
        """
        world = self.server.world
        with world.clock.lock:
            call = world.begin_call(self.server.controller, "ldap", text, logon=logon)
            if call.fault == "refuse":
                world.end_call(call, None, False)
                raise Reset
            world.end_call(call, int(work()), False)
        if call.fault == "drop":
            raise Reset
        self._send()

    def _bind(self, request: sansldap.BindRequest) -> Code:
        credential = request.authentication
        token = None
        if isinstance(credential, sansldap.SaslCredential):
            code, text, token = self._log_on_sealed(credential)
        else:
            code, text = self._log_on(request)
        self.session.bind_response(request.message_id, token, result_code=code, diagnostics_message=text)
        return code

    def _log_on_sealed(self, credential: sansldap.SaslCredential) -> tuple[Code, str, bytes | None]:
        open_yet = not self.secure and isinstance(self.connection, socket.socket)
        if credential.mechanism != MECHANISM or not open_yet or self.server.host is None:
            return Code.AUTH_METHOD_NOT_SUPPORTED, f"only {MECHANISM} without TLS is served here", None
        self.user = None
        logon = self._logon = self._logon or SaslLogon(self.server.accounts, self.server.host)
        try:
            token = logon.step(credential.credentials or b"")
        except NtError as error:
            self._logon = None
            return Code.INVALID_CREDENTIALS, BAD_LOGON.replace("52e", REFUSALS.get(error.status, "52e")), None
        if not logon.account:
            return Code.SASL_BIND_IN_PROGRESS, "", token
        if not logon.protects:
            self._logon = None
            return Code.STRONG_AUTH_REQUIRED, NEEDS_TLS, None
        self.user = logon.account
        return Code.SUCCESS, "", token

    def _log_on(self, request: sansldap.BindRequest) -> tuple[Code, str]:
        self.user = None
        credential = request.authentication
        if not isinstance(credential, sansldap.SimpleCredential):
            return Code.AUTH_METHOD_NOT_SUPPORTED, "only simple binds and SASL are served here"
        if not request.name or not credential.password:
            return Code.SUCCESS, ""
        if not self.secure:
            return Code.STRONG_AUTH_REQUIRED, NEEDS_TLS
        name = request.name
        if "=" in name:
            name = name.partition(",")[0].partition("=")[2] + f"@{self.server.world.domain}"
        self.user = self.server.accounts.check(name, credential.password)
        if self.user:
            return Code.SUCCESS, ""
        # the code in the text is Win32's: 52e wrong password, 532 expired, 775 locked out [V, widely quoted]
        barred = self.server.accounts.barred(name, credential.password)
        return Code.INVALID_CREDENTIALS, BAD_PASSWORD.replace("52e", f"{barred:x}") if barred else BAD_PASSWORD

    def _search(self, request: sansldap.SearchRequest) -> Code:
        scope = SearchScope(request.scope)
        if self.user is None and (request.base_object.strip() or scope is not SearchScope.BASE):
            return self._done(request, Code.OPERATIONS_ERROR, NEEDS_BIND)
        if self.server.weather.blows(ENGAGED):
            return self._done(request, Code.BUSY, "")

        paged = next((c for c in request.controls if isinstance(c, sansldap.PagedResultControl)), None)
        if paged and paged.cookie:
            found = self._pages.pop(paged.cookie, None)
            if found is None:
                return self._done(request, Code.UNWILLING_TO_PERFORM, "the cookie is not known on this connection")
        else:
            wanted = [name.partition(";")[0] for name in request.attributes]
            try:
                found = self.server.view.search(request.base_object, scope, request.filter, wanted, self.user)
            except NoSuchObject as error:
                return self._done(request, Code.NO_SUCH_OBJECT, "0000208D: NameErr: DSID-031001CD", error.matched)
            except PermissionError:
                return self._done(request, Code.INSUFFICIENT_ACCESS_RIGHTS, DENIED)

        limit = min(request.size_limit or MAX_PAGE, MAX_PAGE)
        room = min(limit, paged.size) if paged else limit
        if paged and len(found) > 1 and self.server.weather.blows(PAGES):
            room = min(room, len(found) // 2)

        now = found[:room]
        later = found[room:]
        self._tell(request, now)
        below = self._below(request, scope)
        if below and self.server.weather.blows(REFERRED):
            self.session.search_result_reference(request.message_id, below)

        code = Code.SUCCESS
        controls: list[sansldap.LDAPControl] = []
        if paged:
            cookie = secrets.token_bytes(8) if later and paged.size else b""
            if cookie:
                self._pages[cookie] = later
            # Active Directory gives no estimate of the total
            controls.append(sansldap.PagedResultControl(critical=False, size=0, cookie=cookie))
        elif later:
            code = Code.SIZE_LIMIT_EXCEEDED

        self.session.search_result_done(request.message_id, result_code=code, controls=controls)
        return code

    def _tell(self, request: sansldap.SearchRequest, found: list[Found]) -> None:
        """Send entries. The root entry has no attributes of a class, and its values are sent whole [R]."""
        weather = self.server.weather
        most = MOST
        many = any(len(values) > 2 for entry in found if entry.dn for values in entry.attributes.values())
        if many and weather.blows(RANGES):
            most = int(weather.between(RANGES, 2, 4))
        for entry in found:
            shown = in_ranges(entry.attributes, request.attributes, most)
            attributes = [
                sansldap.PartialAttribute(name, [] if request.types_only else [_sent(value) for value in values])
                for name, values in shown.items()
            ]
            self.session.search_result_entry(request.message_id, entry.dn, attributes)

    def _below(self, request: sansldap.SearchRequest, scope: SearchScope) -> list[str]:
        """Return where a search of a whole naming context continues, unless its client wants no referrals."""
        if scope is not SearchScope.SUBTREE or any(each.control_type == DOMAIN_SCOPE for each in request.controls):
            return []
        name = request.base_object.lower()
        below = "CN=Schema" if name.startswith("cn=configuration,") else "CN=Configuration" if name[:3] == "dc=" else ""
        return [f"ldap://{self.server.world.domain}/{below},{request.base_object}"] if below else []

    def _done(self, request: sansldap.SearchRequest, code: Code, text: str, matched: str = "") -> Code:
        self.session.search_result_done(
            request.message_id, result_code=code, matched_dn=matched, diagnostics_message=text
        )
        return code

    def _start_tls(self, message_id: int) -> None:
        if self.secure or isinstance(self.connection, SealedConnection):
            code = Code.OPERATIONS_ERROR
            self.session.extended_response(message_id, name=START_TLS, result_code=code)
            self._send()
            return
        self.session.extended_response(message_id, name=START_TLS)
        self._send()
        secured = self.server.handshake(self.connection)
        if secured is None:
            raise ConnectionAbortedError("no TLS")
        self.connection = secured
        self.secure = True
        self.user = None


def _sent(value: str | bytes) -> bytes:
    return value if isinstance(value, bytes) else value.encode()
