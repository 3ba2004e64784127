# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""WMI over WS-Management: Enumerate, Pull, Get and methods, on Windows Server 2012 R2 and later.

Responses have the form of recordings of Windows Server 2008 R2 and 2012, which monitoring tools publish as test data
[V]: a whole instance in an element of its class, chosen properties in an ``XmlFragment``. Form of a method's response:
[V] for the names, [R] for an embedded object. Numbers of faults: [R] unless marked otherwise.
"""

import re
import uuid
from collections.abc import Callable
from dataclasses import dataclass, field
from datetime import UTC, datetime
from xml.sax.saxutils import escape

from ..errors import Win32Error
from ..programs.wql import QueryError, parse
from ..windows import answer_faults, wmi
from ..windows.failover import cluster_of
from ..windows.scratch import is_tool
from ..windows.volumes import Reference
from ..windows.wmi import Instance, Moment, Value
from ..wording import win32_text
from . import soap
from .connections import Reset
from .late_answers import raise_late_answer
from .soap import ENUMERATION, TIMED_OUT, TRANSFER, Message
from .weather import Weather
from .wmi_cluster import METHODS as CLUSTER_METHODS
from .wmi_processes import METHODS as PROCESS_METHODS
from .wmi_rights import METHODS as FILE_METHODS
from .wmi_shares import LOGON
from .wmi_shares import METHODS as SHARE_METHODS
from .wmi_tasks import METHODS as TASK_METHODS
from .wmi_tasks import Method, NoInstance
lazy from ..windows.host import Host
lazy from ..world import World

RESOURCES = "http://schemas.microsoft.com/wbem/wsman/1/wmi/"
#: The same classes with the URIs of DMTF's binding (DSP0227), which name the namespace in a selector [V, MS-WSMV
#: 3.1.4.1.1; R: also those that are no classes of DMTF].
CIM_RESOURCES = "http://schemas.dmtf.org/wbem/wscim/1/cim-schema/2/"
_NAMESPACE = "__cimnamespace"
_DEFAULT = "root/hardware"
QUERIES = "http://schemas.microsoft.com/wbem/wsman/1/WQL"
_XSI = 'xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"'
_CIM = 'xmlns:cim="http://schemas.dmtf.org/wbem/wscim/1/common"'
_SELECT = re.compile(r"\s*select\s+(.+?)\s+from\s+(\w+)(?:\s+where\s+(.+?))?\s*", re.IGNORECASE | re.DOTALL)
_FILE_NAME = re.compile(r"\bname\s*=\s*'((?:\\.|[^'\\])*)'", re.IGNORECASE)
SERVICE = "Winmgmt"
SERVICE_DISABLED = 1058
#: Error of MoveClusterGroup while the cluster group is still moving [V, its documentation].
IO_PENDING = 997
METHODS = TASK_METHODS | CLUSTER_METHODS | FILE_METHODS | SHARE_METHODS | PROCESS_METHODS
#: Bytes for the envelope around the instances.
_ENVELOPE_ROOM = 2600


def hresult(code: int) -> int:
    """Return the HRESULT of a Win32 error."""
    return 0x80070000 | code


def invalid_query() -> soap.Fault:
    """Return WBEM_E_INVALID_QUERY [V, WMI's constants]."""
    return soap.Fault(0x80041017, "w:InternalError", "The query was not syntactically valid. ")


def invalid_class() -> soap.Fault:
    """Return the fault for a class that Windows does not have [V, an answer recorded from Server 2008 R2]."""
    text = "The specified class does not exist in the given namespace. "
    problem = soap.Fault(2150858778, "n:CannotProcessFilter", text)
    problem.by_provider = True
    return problem


def invalid_namespace() -> soap.Fault:
    """Return WBEM_E_INVALID_NAMESPACE [V, WMI's constants], for a feature of Windows that is not installed."""
    return soap.Fault(0x8004100E, "w:InternalError", "Invalid namespace ")


def access_denied() -> soap.Fault:
    """Return WBEM_E_ACCESS_DENIED [V, WMI's constants], for an account without permission for a query."""
    return soap.Fault(0x80041003, "w:AccessDenied", "Access denied ")


def no_instance() -> soap.Fault:
    """Return the fault for keys that no instance has."""
    text = "The service cannot find the resource identified by the resource URI and selectors. "
    return soap.Fault(2150858752, "w:InvalidSelectors", text)


@dataclass
class _Context:
    """An enumeration in progress: the remaining instances, already written as XML."""

    user: str
    boot: float
    items: list[str] = field(default_factory=list)
    found: bool = True


class WmiOperations:
    """The WMI of one host."""

    def __init__(self, world: World, host: Host) -> None:
        self.world = world
        self.host = host
        self.weather = Weather(world, host.name)
        self._contexts: dict[str, _Context] = {}

    def run(self, message: Message, user: str) -> bytes:
        """Run an operation. Raises soap.Fault, or Reset if the connection is to break."""
        namespace, uri, class_ = _resource(message)
        if message.action == f"{ENUMERATION}/Pull":
            return self._pull(message, user)
        if message.action == f"{ENUMERATION}/Release":
            self._taken(message, user)
            return soap.answer(message, f"{ENUMERATION}/ReleaseResponse", "")
        if message.action == f"{ENUMERATION}/Enumerate":
            wanted = _filter(message)
            text = wanted or f"SELECT * FROM {message.resource.rpartition('/')[2]}"
            return self._called(text, lambda: self._enumerate(message, user, namespace, uri, text))

        if message.action == f"{TRANSFER}/Get":
            return self._called(f"Get {class_}", lambda: self._get(message, namespace, uri, class_))
        method = METHODS.get((namespace, class_, message.action.rpartition("/")[2]))
        if method is None or not message.action.startswith(f"{message.resource}/"):
            raise soap.unsupported(message.action)

        called = message.action.rpartition("/")[2]
        name = f"{message.resource.rpartition('/')[2]}.{called}"
        name += f" {message.selectors.get(method.about, '')}" if method.about else ""
        task = message.body.findtext(f"{{{message.resource}}}TaskName") if message.body is not None else None
        changes = method.changes and not is_tool(task or "")
        return self._called(name, lambda: self._method(message, method), method=called, changes=changes)

    def _called(self, text: str, answer: Callable[[], bytes], *, method: str = "", changes: bool = False) -> bytes:
        """Record a call in the journal, and apply the estate's faults to it."""
        call = self.world.begin_call(self.host.name, "winrm", f"WMI {text}")
        late = self.world.faults.take("method", host=self.host.name, target=method) if method else None
        if call.fault == "refuse":
            self.world.end_call(call, None, False)
            raise Reset
        code = 0
        try:
            self._service()
            body = answer()
        except soap.Fault as fault:
            code = fault.code
            raise
        finally:
            self.world.end_call(call, code, changes and code in (0, TIMED_OUT, hresult(IO_PENDING)))
        if call.fault == "drop":
            # The call has taken effect, but its response is lost.
            raise Reset
        raise_late_answer(late.do if late else call.fault)
        return body

    def _service(self) -> None:
        """Start the WMI service on demand. Raises soap.Fault if it is disabled, as Exchange's setup leaves it."""
        service = self.host.services[SERVICE]
        if service.state == "running":
            return
        if service.start_type == "disabled":
            raise self._fault(Win32Error(SERVICE_DISABLED, SERVICE))
        self.host.service_manager.set_at_once(SERVICE, "running", "command")

    def _fault(self, problem: Win32Error) -> soap.Fault:
        text = win32_text(self.host.language, problem.code)
        return soap.Fault(hresult(problem.code), "w:InternalError", text)

    # -- instances

    def _enumerate(self, message: Message, user: str, namespace: str, uri: str, query: str) -> bytes:
        rows = self._select(namespace, uri, query)
        context = _Context(user, self.host.boot_time, rows)
        at_once = _flag(message, "OptimizeEnumeration")
        self._search(context, query)
        if at_once:
            self._wait(context, message)
        items = _take(context, _limit(message), message) if at_once else None
        return self._page(message, "Enumerate", "w", context, items)

    def _taken(self, message: Message, user: str) -> tuple[str, _Context]:
        """Remove the enumeration of a message from the table, and return it with its number.

        The caller puts the enumeration back if it continues.
        """
        body = message.body
        number = ((body.findtext(f"{{{ENUMERATION}}}EnumerationContext") or "") if body is not None else "").strip()
        context = self._contexts.pop(number, None)
        if context is None or context.user != user or context.boot != self.host.boot_time:
            raise soap.invalid_parameter("EnumerationContext")
        return number, context

    def _pull(self, message: Message, user: str) -> bytes:
        number, context = self._taken(message, user)
        try:
            self._wait(context, message)
        except soap.Fault:
            self._contexts[number] = context  # the client may retry [R]
            raise
        return self._page(message, "Pull", "n", context, _take(context, _limit(message), message))

    def _search(self, context: _Context, query: str) -> None:
        """Delay the result if the class takes time. A client that wants the first instances at once has to wait."""
        chosen = _SELECT.fullmatch(query)
        seconds = self.host.slow_wmi.get(chosen[2].lower(), 0.0) if chosen else 0.0
        seconds = seconds or self.weather.seconds()
        if seconds:
            context.found = False
            self.world.clock.after(seconds, lambda: setattr(context, "found", True))

    def _wait(self, context: _Context, message: Message) -> None:
        if not self.world.clock.wait_until(lambda: context.found, message.timeout):
            raise soap.timed_out()

    def _page(self, message: Message, action: str, prefix: str, context: _Context, items: str | None) -> bytes:
        number = ""
        if context.items or items is None:
            number = f"uuid:{str(uuid.uuid4()).upper()}"
            self._contexts[number] = context
        end = "" if number else f"<{prefix}:EndOfSequence/>"
        content = "" if items is None else f"<{prefix}:Items>{items}</{prefix}:Items>"
        goes_on = f"<n:EnumerationContext>{number}</n:EnumerationContext>" if number or action == "Enumerate" else ""
        body = f'<n:{action}Response xmlns:n="{ENUMERATION}">{goes_on}{content}{end}</n:{action}Response>'
        return soap.answer(message, f"{ENUMERATION}/{action}Response", body)

    def _select(self, namespace: str, uri: str, query: str) -> list[str]:
        found = _SELECT.fullmatch(query)
        if found is None:
            raise invalid_query()
        chosen = found[1]
        class_ = found[2].lower()
        where = found[3] or ""
        try:
            fits = parse(where) if where else None
        except QueryError as error:
            raise invalid_query() from error

        name, instances = self._instances(namespace, class_, where)
        if fits is not None:
            instances = [each for each in instances if fits(wmi.in_words(each))]
        if chosen == "*":
            return [_whole(uri, name, each) for each in self._told(name, instances)]

        wanted = [each.strip().lower() for each in chosen.split(",")]
        known = {key.lower() for each in instances for key in each}
        if instances and not set(wanted) <= known:
            raise invalid_query()

        told = [{key: value for key, value in each.items() if key.lower() in wanted} for each in instances]
        return [_fragment(each) for each in self._told(name, told)]

    def _told(self, class_: str, found: list[Instance]) -> list[Instance]:
        """Return the instances as changed by the estate's faults."""
        try:
            return answer_faults.instances(self.host, class_, found)
        except Win32Error as problem:
            raise access_denied() from problem

    def _instances(self, namespace: str, class_: str, where: str) -> tuple[str, list[Instance]]:
        if (namespace, class_) == (wmi.COMMON, wmi.FILES):
            return "CIM_DataFile", self._files(where)
        if namespace == wmi.CLUSTER and cluster_of(self.host) is None:
            raise invalid_namespace()
        known = wmi.CLASSES.get(namespace, {}).get(class_)
        if namespace == wmi.COMMON:
            known = known or self.host.counters.get(class_)
        if known is None:
            raise invalid_class()
        try:
            return known[0], known[1](self.host)
        except Win32Error as problem:
            raise self._fault(problem) from problem

    def _files(self, where: str) -> list[Instance]:
        found = _FILE_NAME.search(where)
        if found is None:
            self.world.journal.problem(f"{self.host.name}: CIM_DataFile without a name walks the whole disk")
            return []
        path = re.sub(r"\\(.)", r"\1", found[1])
        entry = self.host.files.find(path)
        return [] if entry is None or entry.is_dir else [wmi.file(path, entry)]

    def _get(self, message: Message, namespace: str, uri: str, class_: str) -> bytes:
        where = f"Name='{message.selectors.get('Name', '')}'" if class_ == wmi.FILES else ""
        name, instances = self._instances(namespace, class_, where)
        keys = {key.lower(): value.lower() for key, value in message.selectors.items()}
        for each in instances:
            words = {key.lower(): value.lower() for key, value in wmi.in_words(each).items()}
            if all(words.get(key) == value for key, value in keys.items()):
                for told in self._told(name, [each]):
                    return soap.answer(message, f"{TRANSFER}/GetResponse", _whole(uri, name, told))
        raise no_instance()

    # -- methods

    def _method(self, message: Message, method: Method) -> bytes:
        body = message.body
        name = message.action.rpartition("/")[2]
        if body is None or body.tag != f"{{{message.resource}}}{name}_INPUT":
            raise soap.invalid_parameter("INPUT")

        # names of parameters are case-sensitive [V]
        given = {each.tag.removeprefix(f"{{{message.resource}}}"): each.text or "" for each in body}
        given[LOGON] = message.logon
        try:
            output = method.run(self.host, given, message.selectors)
            if method.awaits:
                ended, seconds = method.awaits(self.host, given)
                if not self.world.clock.wait_until(ended, min(seconds, message.timeout)):
                    if seconds >= message.timeout:
                        raise soap.timed_out()
                    raise Win32Error(IO_PENDING, name)  # [V] for the function below it, [U] for the method
        except KeyError as error:
            raise soap.invalid_parameter(str(error)) from error
        except NoInstance as error:
            raise no_instance() from error
        except Win32Error as problem:
            raise self._fault(problem) from problem

        content = f'<p:{name}_OUTPUT {_XSI} {_CIM} xmlns:p="{escape(message.resource)}">{output}</p:{name}_OUTPUT>'
        return soap.answer(message, f"{message.action}Response", content)


def _resource(message: Message) -> tuple[str, str, str]:
    """Return the namespace of a message, the URI of its classes, and the class, in lower case."""
    if message.resource.startswith(CIM_RESOURCES):
        named = message.selectors.pop(_NAMESPACE, _DEFAULT).replace("\\", "/").lower()
        return named, CIM_RESOURCES, message.resource.removeprefix(CIM_RESOURCES).lower()
    namespace, _unused, class_ = message.resource.removeprefix(RESOURCES).lower().rpartition("/")
    return namespace, f"{RESOURCES}{namespace}/", class_


def _filter(message: Message) -> str:
    found = message.body.find(f"{{{soap.WSMAN}}}Filter") if message.body is not None else None
    if found is None:
        return ""
    if found.get("Dialect") != QUERIES:
        raise soap.invalid_parameter("Dialect")
    return (found.text or "").strip()


def _flag(message: Message, name: str) -> bool:
    return message.body is not None and message.body.find(f"{{{soap.WSMAN}}}{name}") is not None


def _limit(message: Message) -> int:
    """Return how many instances the client accepts at once; 1 by default [V, WS-Enumeration]."""
    body = message.body
    names = (f"{{{soap.WSMAN}}}MaxElements", f"{{{ENUMERATION}}}MaxElements")
    found = next((each for name in names if body is not None and (each := body.findtext(name))), "")
    return int(found) if found.strip().isdecimal() else 1


def _take(context: _Context, limit: int, message: Message) -> str:
    """Return the next instances: as many as the client wants and an envelope holds."""
    room = message.envelope_size - _ENVELOPE_ROOM
    taken = 0
    for item in context.items[:limit]:
        room -= len(item.encode())
        if room < 0 and taken:
            break
        taken += 1
    items = context.items[:taken]
    context.items = context.items[taken:]
    return "".join(items)


def _whole(uri: str, name: str, instance: Instance) -> str:
    content = "".join(_property(f"p:{key}", value, "cim:") for key, value in instance.items())
    return f'<p:{name} {_XSI} xmlns:p="{uri}{name}" {_CIM} xsi:type="p:{name}_Type">{content}</p:{name}>'


def _fragment(instance: Instance) -> str:
    content = "".join(_property(key, value, "") for key, value in instance.items())
    return f'<w:XmlFragment {_XSI} xmlns:w="{soap.WSMAN}">{content}</w:XmlFragment>'


def _property(tag: str, value: Value, cim: str) -> str:
    if value is None or value == []:
        return f'<{tag} xsi:nil="true"/>'
    if isinstance(value, list):
        return "".join(_property(tag, each, cim) for each in value)
    if isinstance(value, Moment):
        return f"<{tag}><{cim}Datetime>{iso(value.at)}</{cim}Datetime></{tag}>"
    if isinstance(value, Reference):
        return _reference(tag, value)
    text = str(value).lower() if isinstance(value, bool) else str(value)
    return f"<{tag}>{escape(text)}</{tag}>"


def _reference(tag: str, value: Reference) -> str:
    """Return a reference to another instance [V, associations recorded from Hyper-V's host]."""
    return (
        f'<{tag} xmlns:a="{soap.ADDRESSING}" xmlns:w="{soap.WSMAN}"><a:Address>{soap.ANONYMOUS}</a:Address>'
        f"<a:ReferenceParameters><w:ResourceURI>{RESOURCES}{wmi.COMMON}/{value.class_}</w:ResourceURI><w:SelectorSet>"
        f'<w:Selector Name="{value.key}">{escape(value.value)}</w:Selector></w:SelectorSet></a:ReferenceParameters>'
        f"</{tag}>"
    )


def iso(moment: float) -> str:
    """Return a date as WS-Management writes it: ``2013-04-10T16:17:23.5Z``."""
    text = datetime.fromtimestamp(moment, UTC).strftime("%Y-%m-%dT%H:%M:%S.%f")
    return text.rstrip("0").rstrip(".") + "Z"


def changing_methods() -> list[str]:
    """Return the names of all methods that change something."""
    return sorted(name for (_space, _class, name), method in METHODS.items() if method.changes)
