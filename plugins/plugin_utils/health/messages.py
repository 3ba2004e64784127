# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Messages about the health of a server, and what to do about problems. Pure."""

from collections.abc import Collection, Iterable, Iterator, Mapping

from ..dag.manual_commands import set_state_command
from ..dag.names import quote
from ..dag.remedies import switch_over_from
from ..exchange.maintenance.standalone_databases import NOT_MOUNTED_ON
from ..exchange.servers.certificates import Certificate
from ..exchange.servers.health_pages import PAGES, WEB_ACCESS, is_error, is_refusal
from ..formats.components import ACTIVE
from ..formats.health import (
    COMPONENTS,
    COPIES,
    DATABASES,
    DISMOUNTED_ITSELF,
    EDITION,
    EVENTS,
    FAILED_IN_LOG,
    FULL_LOG,
    HEALTH,
    NOT_AT_STARTUP,
    SERVICES,
    STORE_FAILURES,
    VIRTUAL_SERVER,
    WEB,
    WebCure,
    is_virtual_server,
)
from ..updates.reinstall import OWA_REPAIR_ADVICE, REINSTALL_ADVICE
from ..updates.store_rules import CLEAR_THE_BOX, ENLARGE_LOG
from ..wording.commands import windows_name
from ..wording.counts import format_count
from ..wording.names import is_among

TITLES = {
    SERVICES: "the services of Exchange",
    WEB: "client access over the web",
    DATABASES: "whether the databases are mounted",
    COPIES: "the database copies",
    COMPONENTS: "the server component states",
    EDITION: "the edition",
    HEALTH: "Exchange's health sets",
    EVENTS: "errors in the event logs",
}
_PAGE_TITLES = {**PAGES, WEB_ACCESS: "Outlook Web Access"}
_PROBLEM_TEXTS = {
    SERVICES: "the service {} is {}",
    WEB: "clients cannot reach {} ({})",
    DATABASES: "the database {} is {}",
    COPIES: "its copy of {} {}",
    COMPONENTS: "the component {} is inactive (requester {})",
    EDITION: "{} is a TRIAL EDITION ({}), although a product key was given",
    HEALTH: "the health set {} is {}",
    EVENTS: "error {} in the event log ({})",
}
_STORE_REMEDIES = {
    FAILED_IN_LOG: "check the Application log (MSExchangeIS, ESE), then mount the store in Exchange System Manager",
    DISMOUNTED_ITSELF: "remove the cause (KB 905801, KB 828070), then mount the store in Exchange System Manager",
    NOT_AT_STARTUP: f"{CLEAR_THE_BOX}, then mount it",
}
_MOVE_BACK = "Moving the group back to its previous node may help until then, because the store was mounted there."
_DO_NOT_MOVE_BACK = "Moving the group back to its previous node would not help."
_MAX_LISTED = 8
"""Maximum of things that are listed for one aspect. The others are counted."""


def describe_known_problems(problems: Mapping[str, Mapping[str, str]]) -> list[str]:
    """Return sentences about problems from before an update. Errors are only counted: every server logs some."""
    errors = len(problems.get(EVENTS) or ())
    others = describe_problems({aspect: things for aspect, things in problems.items() if aspect != EVENTS})
    return others + ([f"{format_count(errors, 'kind')} of errors in the event logs"] if errors else [])


def describe_problems(problems: Mapping[str, Mapping[str, str]]) -> list[str]:
    """Return sentences about the problems. ``problems``: aspect -> thing -> reason."""
    return [line for aspect, things in problems.items() for line in _describe_aspect(aspect, things)]


def _describe_aspect(aspect: str, things: Mapping[str, str]) -> Iterator[str]:
    for thing, why in list(things.items())[:_MAX_LISTED]:
        text = _PROBLEM_TEXTS[aspect]
        if is_virtual_server(thing):
            text = "the {} {}"
        elif aspect == WEB and is_refusal(why):
            text = "the health page of {} turns the control node away ({})"
        yield text.format(_PAGE_TITLES.get(thing, thing) if aspect == WEB else thing, why or "without a message")
    if len(things) > _MAX_LISTED:
        yield f"and {len(things) - _MAX_LISTED} more of that kind"


def describe_decline(host: str, problems: Mapping[str, Mapping[str, str]]) -> str:
    """Return a sentence about the problems that are new since the update of a server."""
    lead = (
        "is less healthy than before its update"
        if _own_problems(problems)
        else "is updated, but another member has a problem"
    )
    return f"{host} {lead}: {'; '.join(describe_problems(problems))}"


def _dismounted_elsewhere(problems: Mapping[str, Mapping[str, str]]) -> dict[str, str]:
    """Return database -> the other member on which it is active, but not mounted."""
    databases = problems.get(DATABASES, {})
    return {name: why.removeprefix(NOT_MOUNTED_ON) for name, why in databases.items() if why.startswith(NOT_MOUNTED_ON)}


def _own_problems(problems: Mapping[str, Mapping[str, str]]) -> dict[str, Mapping[str, str]]:
    """Return the problems that can be repaired on the server itself."""
    elsewhere = _dismounted_elsewhere(problems)
    databases = {name: why for name, why in problems.get(DATABASES, {}).items() if name not in elsewhere}
    return {aspect: things for aspect, things in {**problems, DATABASES: databases}.items() if things}


def certificate_change(known: str | None, shown: Certificate | None) -> list[str]:
    """Return a sentence if clients get another certificate than before. ``known``: thumbprint of the earlier one."""
    if not known or shown is None or shown.thumbprint == known:
        return []
    return [
        f"clients get a different certificate than before, {shown.subject}, which expires on {shown.ends:%Y-%m-%d}; "
        f"Enable-ExchangeCertificate {known} -Services IIS restores the previous one"
    ]


def describe_unread(host: str, unread: Mapping[str, str]) -> tuple[str, str]:
    """Return problem and remedy if aspects that stop a run can no longer be read. ``unread``: aspect -> why."""
    unknown = "; ".join(f"{TITLES[aspect]} ({why.rstrip('.')})" for aspect, why in unread.items())
    remedy = "Repair what keeps the run from reading that."
    if EDITION in unread:
        remedy += " Without mailops_exchange_product_key, the edition is not read."
    if FULL_LOG in unread.values():
        remedy = f"Check in Exchange System Manager that the stores are mounted, because no run can. {ENLARGE_LOG}"
    return f"{host} is updated, but this is unknown since: {unknown}.", _with_way_past(remedy, unread)


def _with_way_past(remedy: str, stopping: Iterable[str]) -> str:
    """Add the settings with which a run continues despite these aspects. Two have none."""
    settings = [
        f"mailops_exchange_{aspect}_failure: continue" for aspect in stopping if aspect not in (SERVICES, EDITION)
    ]
    if not settings:
        return remedy
    return f"The update itself is installed. {remedy} To continue despite this failure, set {' and '.join(settings)}."


def _bring_online(virtual_server: str, *, runs_on_any_node: bool) -> str:
    """Return the advice. If the group may have to move first, the last lines of the run have the commands."""
    group = windows_name(virtual_server.removeprefix(VIRTUAL_SERVER))
    start = f"cluster group {group} /online" if runs_on_any_node else f"start {group} on a node with its version"
    return f"check the System and Application logs of the group's node, then {start}"


def advice_to_turn_off(stopped: Iterable[str], optional: Collection[str]) -> list[str]:
    """Return a sentence on those of the stopped services that a site may do without."""
    names = [name for name in stopped if is_among(name, optional)]
    return [f"If you do not need {' or '.join(names)}, set it to Manual or Disabled."] if names else []


def web_cure(problems: Mapping[str, Mapping[str, str]], *, reinstallable: bool) -> WebCure | None:
    """Return what ``remedies`` advises first for client access, or None if that is not among these aspects."""
    if WEB not in problems or WEB_ACCESS in problems[WEB]:
        return None
    return "reinstall" if reinstallable and _has_page_error(problems) else "repair"


def _has_page_error(problems: Mapping[str, Mapping[str, str]]) -> bool:
    """Return whether a page has answered with an error. Silence or a refusal is no sign of a damaged installation."""
    return any(map(is_error, problems.get(WEB, {}).values()))


def remedies(
    problems: Mapping[str, Mapping[str, str]],
    name: str,
    stops: Collection[str],
    *,
    reinstallable: bool = False,
    optional: Collection[str] = (),
    may_move_back: bool | None = None,
) -> str:
    """Return what to do on the server ``name``, and how the run continues.

    ``stops``: aspects that stop a run. ``reinstallable``: the server has got a security update, and only once.
    ``optional``: the services that the site may turn off. ``may_move_back``: as in ``Baseline``.
    """
    first_by_aspect = {aspect: next(iter(things)) for aspect, things in _own_problems(problems).items()}
    remedy_by_aspect = {
        SERVICES: "check the System and Application logs, then net start {thing}",
        WEB: "open https://{name}/{thing}/healthcheck.htm, and check the Application log",
        DATABASES: "check the Application log (MSExchangeIS, ESE), then Mount-Database {quoted}",
        COPIES: "Get-MailboxDatabaseCopyStatus -Server {server} shows what is wrong with a copy",
        EDITION: "enter a key of Subscription Edition with Set-ExchangeServer {server} -ProductKey KEY, restart the"
        " Information Store service in maintenance mode, and correct mailops_exchange_product_key",
        HEALTH: "Get-ServerHealth {server} -HealthSet {quoted} lists the monitors",
        EVENTS: "check the errors in the event logs",
    }
    if is_front_end := WEB_ACCESS in problems.get(WEB, ()):
        remedy_by_aspect[WEB] = (
            "open http://{name}/{thing}, and check IIS and the Application log (KB 305030, KB 823159)"
        )
    store_problems = [why for why in _STORE_REMEDIES if why in problems.get(DATABASES, {}).values()]
    store_actions = [_STORE_REMEDIES[why] for why in store_problems]
    virtual_servers = filter(is_virtual_server, problems.get(DATABASES, ()))
    store_actions += [_bring_online(thing, runs_on_any_node=bool(may_move_back)) for thing in virtual_servers]
    if store_actions:
        remedy_by_aspect[DATABASES] = "{stores}"

    server = quote(name)
    actions = [
        remedy_by_aspect[aspect].format(
            name=name, server=server, thing=thing, quoted=quote(thing), stores="; ".join(store_actions)
        )
        for aspect, thing in first_by_aspect.items()
        if aspect != COMPONENTS
    ]
    actions += [
        set_state_command(name, component, requester, ACTIVE)
        for component, requesters in problems.get(COMPONENTS, {}).items()
        for requester in requesters.split(", ")
    ]

    sentences = [f"On {name}: {'; '.join(actions)}."] if actions else []
    if elsewhere := _dismounted_elsewhere(problems):
        sentences.insert(0, switch_over_from(elsewhere, name))
    sentences += advice_to_turn_off(problems.get(SERVICES, ()), optional)
    if store_problems and may_move_back is not None:
        has_failure = any(why in STORE_FAILURES for why in store_problems)
        sentences.append(_MOVE_BACK if may_move_back and has_failure else _DO_NOT_MOVE_BACK)
    if web_cure(problems, reinstallable=reinstallable) == "reinstall":
        sentences.append(REINSTALL_ADVICE)
    if WEB in problems and not _has_page_error(problems):
        sentences.append("If the page works there, check the firewalls and IIS's restrictions for the control node.")
    elif WEB in problems and not is_front_end:
        sentences.append(OWA_REPAIR_ADVICE)

    return _with_way_past(" ".join(sentences), (aspect for aspect in problems if aspect in stops))
