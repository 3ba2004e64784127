# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Queries to WMI over WS-Management, and their responses.

Form of the messages: [V] the resource URI, the dialect of queries and ``METHOD_INPUT`` in Microsoft's documentation of
WinRM; the rest as monitoring tools send it.
"""

from collections.abc import Callable, Mapping
from dataclasses import dataclass, field, replace
from functools import partial
from xml.etree.ElementTree import Element, SubElement

from ...errors import HostError, Unreadable
from ..winrm_errors import OPERATION_TIMEOUT, fault_code
from .values import Instance, output, page

_WMI = "http://schemas.microsoft.com/wbem/wsman/1/wmi/"
_WQL_DIALECT = "http://schemas.microsoft.com/wbem/wsman/1/WQL"
_ENUMERATION = "http://schemas.xmlsoap.org/ws/2004/09/enumeration"
_WSMAN = "http://schemas.dmtf.org/wbem/wsman/1/wsman.xsd"
COMMON = "root/cimv2"
_PAGE_SIZE = 1000
_MAX_OBJECTS = 100_000
"""Most objects of a query."""
_LONG_TIMEOUT_SECONDS = 55
"""Seconds for a response. The service allows at most 60 (MaxTimeoutms) [V]."""
_SLOW_QUERY_TRIES = 12
"""Number of attempts to read the result of a query that is known to be slow."""
_QUERY_TRIES = 3
"""The same for a query that should not be slow."""


@dataclass(frozen=True)
class Request:
    """A message: an action on a resource."""

    action: str
    resource: str
    body: Element
    timeout: int | None = None
    """Seconds, or None for the default."""
    keys: Mapping[str, str] = field(default_factory=dict)
    """Keys of the instance, if the resource is a class."""


Ask = Callable[[Request], Element]
"""Sends a request, and returns the body of the response."""


class _QueryEnded(Exception):
    """The service has ended a query, because one of its responses has timed out."""


def literal(value: str) -> str:
    """Return a text literal for a query [V, WQL]: in quotes, with a backslash before each backslash and quote."""
    return "'" + value.replace("\\", "\\\\").replace("'", "\\'") + "'"


def query(
    ask: Ask, wql: str, *, namespace: str = COMMON, slow: bool = False, has_fallback: bool = False
) -> list[Instance]:
    """Return the instances that a SELECT finds. ``slow``: this may take minutes, as in a large event log.

    Any user can fill an event log, whose newest entries come first [R], so the first ``_MAX_OBJECTS`` of them are
    enough.

    Any other query that proves slow is repeated as a slow one, unless the caller ``has_fallback``.
    """
    resource = f"{_WMI}{namespace}/*"
    if slow:
        tries = _SLOW_QUERY_TRIES
    elif has_fallback:
        tries = 1
    else:
        tries = _QUERY_TRIES
    try:
        return _read(ask, resource, wql, slow=slow, has_fallback=has_fallback, tries=tries)
    except _QueryEnded:
        # So one Pull gets the whole time. MaxTimeoutms does not limit it [V, Microsoft's page on WinRM's settings].
        return _read(ask, resource, wql, slow=slow, has_fallback=False, tries=1, seconds=tries * _LONG_TIMEOUT_SECONDS)


def _read(
    ask: Ask, resource: str, wql: str, *, slow: bool, has_fallback: bool, tries: int, seconds: int | None = None
) -> list[Instance]:
    """Return the instances of one query. ``seconds``: timeout of each Pull, if not the usual. Raises _QueryEnded."""
    answer = None
    first_are_enough = slow
    if not slow:
        try:
            answer = _enumerate(ask, resource, wql, at_once=True)
        except HostError as error:
            if has_fallback or fault_code(error) != OPERATION_TIMEOUT:
                raise
            slow = True
    if answer is None:
        # The host is busy, so even the empty response may be late.
        answer = _enumerate(partial(ask_with_longer_retry, ask), resource, wql, at_once=False)

    instances, context = page(answer)
    objects_left = _MAX_OBJECTS
    while context is not None:
        more, context = page(_pull(ask, resource, context, seconds or (_LONG_TIMEOUT_SECONDS if slow else None), tries))
        instances += more
        objects_left -= max(len(more), 1)
        if objects_left < 0 and first_are_enough:
            break
        if objects_left < 0:
            raise Unreadable(f"WMI returns more than {_MAX_OBJECTS} objects for: {wql}")
    return instances


def _enumerate(ask: Ask, resource: str, wql: str, *, at_once: bool) -> Element:
    """Start a query. ``at_once``: the first response has instances. Otherwise it is empty, and comes without delay."""
    enumerate_ = Element(f"{{{_ENUMERATION}}}Enumerate")
    if at_once:
        SubElement(enumerate_, f"{{{_WSMAN}}}OptimizeEnumeration")
        SubElement(enumerate_, f"{{{_WSMAN}}}MaxElements").text = str(_PAGE_SIZE)
    SubElement(enumerate_, f"{{{_WSMAN}}}Filter", Dialect=_WQL_DIALECT).text = wql
    return ask(Request(f"{_ENUMERATION}/Enumerate", resource, enumerate_))


def _pull(ask: Ask, resource: str, context: str, seconds: int | None, tries: int) -> Element:
    pull = Element(f"{{{_ENUMERATION}}}Pull")
    SubElement(pull, f"{{{_ENUMERATION}}}EnumerationContext").text = context
    SubElement(pull, f"{{{_ENUMERATION}}}MaxElements").text = str(_PAGE_SIZE)
    request = Request(f"{_ENUMERATION}/Pull", resource, pull, seconds)
    for tries_left in range(tries - 1, -1, -1):
        try:
            return ask(request)
        except HostError as error:
            # Nothing was found yet. The WinRM of Server 2003 ends the query then [V, MS-WSMAN 3.1.5]. Later ones: [U].
            if tries_left < tries - 1 and fault_code(error) not in (None, OPERATION_TIMEOUT):
                raise _QueryEnded from error
            if not tries_left or fault_code(error) != OPERATION_TIMEOUT:
                raise
            request = replace(request, timeout=_LONG_TIMEOUT_SECONDS)
    raise AssertionError("unreachable")


def ask_with_longer_retry(ask: Ask, request: Request) -> Element:
    """Send a request that changes nothing, and repeat it with the longest timeout if the default was too short."""
    try:
        return ask(request)
    except HostError as error:
        if fault_code(error) != OPERATION_TIMEOUT:
            raise
    return ask(replace(request, timeout=_LONG_TIMEOUT_SECONDS))


def call(
    ask: Ask,
    class_: str,
    method: str,
    arguments: Mapping[str, str | bool],
    *,
    namespace: str = COMMON,
    keys: Mapping[str, str] | None = None,
    void: bool = False,
) -> Instance:
    """Call a method, of the instance with these keys or a static one, and return its result.

    Names are case-sensitive [V]. ``void``: the method has no result, so its response may be empty.
    """
    resource = f"{_WMI}{namespace}/{class_}"
    body = Element(f"{{{resource}}}{method}_INPUT")
    for name, value in arguments.items():
        text = str(value).lower() if isinstance(value, bool) else value
        SubElement(body, f"{{{resource}}}{name}").text = text
    returned = output(ask(Request(f"{resource}/{method}", resource, body, keys=keys or {})), method)
    if returned is None and void:
        return {}
    if returned is None:
        raise Unreadable(f"{class_}.{method} responded in an unknown format")
    return returned
