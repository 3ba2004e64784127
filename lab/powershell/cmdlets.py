# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Cmdlets of the endpoint, with their parameters. Any other cmdlet does not exist there.

Parameters: the cmdlets' documentation [V]. Types and properties: objects exported from Exchange 2019 for servers,
component states and services [V]; names in the documentation for queues and databases [V], their types [I];
Get-HealthReport and Get-ServerHealth: columns shown by Microsoft's Exchange team [V], types [I].
"""

from collections.abc import Iterator, Mapping
from typing import Any

from .certificate_cmdlets import CERTIFICATE_CMDLETS
from .common import (
    CHANGES,
    CONFIGURATION,
    CONTROLLER,
    DATA,
    EDITIONS,
    ENTRY,
    EVERYWHERE,
    MANAGEMENT,
    ROLES,
    STATES,
    Cmdlet,
    Parameters,
    chosen,
    entry_of,
    head_of,
    one_of,
    server_of,
)
from .dag_cmdlets import DAG_CMDLETS
from .database_cmdlets import DATABASE_CMDLETS
from .error_records import Problem
from .mail import MAIL_CMDLETS
from .mount_cmdlets import MOUNT_CMDLETS
from .objects import Many, Thing, Word, identity, strings
from .organization import REQUESTERS, WIDE, Organization, Queue, Server
from .override_cmdlets import OVERRIDE_CMDLETS
from .routing_cmdlets import ROUTING_CMDLETS

#: Services that each role needs [V: Test-ServiceHealth on Exchange 2016; R: unified messaging, which later versions
#: lack].
_CALLS = "Unified Messaging Server Role"
SERVICES = {
    "Mailbox Server Role": (
        *("IISAdmin", "MSExchangeADTopology", "MSExchangeDelivery", "MSExchangeIS", "MSExchangeMailboxAssistants"),
        *("MSExchangeRepl", "MSExchangeRPC", "MSExchangeServiceHost", "MSExchangeSubmission", "MSExchangeThrottling"),
        *("MSExchangeTransportLogSearch", "W3Svc", "WinRM"),
    ),
    "Client Access Server Role": (
        *("IISAdmin", "MSExchangeADTopology", "MSExchangeMailboxReplication", "MSExchangeRPC"),
        *("MSExchangeServiceHost", "W3Svc", "WinRM"),
    ),
    "Hub Transport Server Role": (
        *("IISAdmin", "MSExchangeADTopology", "MSExchangeEdgeSync", "MSExchangeServiceHost", "MSExchangeTransport"),
        *("MSExchangeTransportLogSearch", "W3Svc", "WinRM"),
    ),
    _CALLS: ("IISAdmin", "MSExchangeADTopology", "MSExchangeServiceHost", "MSExchangeUM", "W3Svc", "WinRM"),
}
#: Default of ``-ResultSize`` [V: the cmdlet's documentation].
_MOST_QUEUES = 1000
_BOTH_ROLES = ROLES["Mailbox"] | ROLES["ClientAccess"]
HEALTH_SETS = ("AD", "ActiveSync", "Autodiscover", "ECP", "EWS", "HubTransport", "MailboxTransport", "OWA", "Store")


def _get_exchange_server(organization: Organization, here: Server, parameters: Parameters) -> Iterator[Thing]:
    for server in chosen(organization, parameters):
        site = f"{organization.domain}/Configuration/Sites/{server.site}"
        properties = {
            "Name": server.name.upper(),
            "Domain": organization.domain,
            "Edition": Word(f"{DATA}.ServerEditionType", server.edition, EDITIONS[server.edition]),
            "Fqdn": organization.fqdn(server),
            "IsHubTransportServer": server.role == "Mailbox",
            "IsClientAccessServer": server.role == "Mailbox",
            "IsEdgeServer": server.role == "Edge",
            "IsMailboxServer": server.role == "Mailbox",
            "IsE15OrLater": True,
            "Site": identity(site, f"CN={server.site},CN=Sites,CN=Configuration"),
            "IsExchangeTrialEdition": server.edition.endswith("Evaluation"),
            "IsExpiredExchangeTrialEdition": False,
            "DataCollectionEnabled": False,
            "MitigationsApplied": strings(*server.mitigations),
            "MitigationsBlocked": strings(*server.blocked_mitigations),
            **head_of(organization, server),
        }
        if server.role == "Mailbox" and server.version[:2] == (15, 0):
            # In Exchange 2013 the front end is a role of its own, which the lab's Mailbox servers have, too.
            properties["ServerRole"] = Word(f"{CONFIGURATION}.ServerRole", "Mailbox, ClientAccess", _BOTH_ROLES)

        yield Thing((f"{MANAGEMENT}.ExchangeServer", *ENTRY), server.name.upper(), properties)


def _get_component_state(organization: Organization, here: Server, parameters: Parameters) -> Iterator[Thing]:
    server = server_of(organization, str(parameters["Identity"]))
    only = parameters.get("Component")
    for component in [_component(server, str(only))] if only else server.known:
        here_asked = server.components.get(component, {})
        there_asked = (server.components if server.in_directory is None else server.in_directory).get(component, {})
        state = server.state(component)
        yield Thing(
            (f"{MANAGEMENT}.ServerComponentStatePresentationObject", f"{DATA}.ConfigurableObject"),
            f"{MANAGEMENT}.ServerComponentStatePresentationObject",
            {
                "ServerFqdn": organization.fqdn(server),
                "Component": component,
                "State": Word(f"{DATA}.ServiceState", state, STATES[state]),
                "ServerWideOfflineIsOffline": server.offline,
                "RemoteStates": _requests(organization, here, component, there_asked),
                "LocalStates": _requests(organization, here, component, here_asked),
                "Identity": entry_of(organization, server),
                "IsValid": True,
                "ObjectState": Word(f"{DATA}.ObjectState", "New", 0),
            },
        )


def _requests(organization: Organization, here: Server, component: str, states: Mapping[str, str]) -> Many:
    """Return the requests as the shell on ``here`` writes them, whichever server they are about [I]."""
    now = organization.now
    kind = f"{MANAGEMENT}.ServerComponentStatePresentationObject+RequesterDetails"
    clock = f"{now.month}/{now.day}/{now.year} {now.hour % 12 or 12}:{now:%M:%S %p}"
    # A server does not spell Managed Availability as the cmdlet's reference does [V, exported from Exchange 2016].
    recorded = {requester.replace("HealthAPI", "HealthApi"): state for requester, state in states.items()}

    items = (
        Thing(
            (kind,),
            # "Requestor" in the text, "Requester" as the property's name [V].
            f"Requestor:{requester}; State:{state}; Timestamp:{clock}",
            {"Requester": requester, "State": state, "Timestamp": now, "Component": component},
        )
        for requester, state in recorded.items()
    )
    if here.version[:2] == (15, 0):
        # The text is only the name of the type [V, exported from Exchange 2013 CU23]. The properties do not arrive in a
        # remote shell [V, the Nagios plugin check_Ex2013_ManagedAvailability.ps1].
        items = (Thing((kind,), kind) for _requester in recorded)

    assembly = f"{DATA}.Directory, Version=15.0.0.0, Culture=neutral, PublicKeyToken=31bf3856ad364e35"
    return Many(f"System.Collections.Generic.List`1[[{kind}, Microsoft.Exchange.{assembly}]]", tuple(items))


def _component(server: Server, name: str) -> str:
    found = next((each for each in server.known if each.lower() == name.lower()), None)
    if found is None:
        raise Problem("ArgumentException", f"The component '{name}' isn't valid.", 5)
    return found


def _set_component_state(organization: Organization, here: Server, parameters: Parameters) -> Iterator[Thing]:
    server = server_of(organization, str(parameters["Identity"]))
    component = _component(server, str(parameters["Component"]))
    requester = one_of("Requester", str(parameters["Requester"]), REQUESTERS, "System.String")
    state = one_of("State", str(parameters["State"]), tuple(STATES), f"{DATA}.ServiceState")
    if component == WIDE and state == "Draining":
        raise Problem("ArgumentException", f"The state Draining isn't valid for the component {WIDE}.", 5)
    if not parameters.get("WhatIf"):
        both = not parameters.get("LocalOnly") and not parameters.get("RemoteOnly")
        server.ask(
            component,
            requester,
            state,
            here=both or bool(parameters.get("LocalOnly")),
            directory=both or bool(parameters.get("RemoteOnly")),
        )
        if component == WIDE:
            server.on_wide_request()
    yield from ()


def _get_queue(organization: Organization, here: Server, parameters: Parameters) -> Iterator[Thing]:
    of, _backslash, only = str(parameters.get("Identity") or "").partition("\\")
    name = of or parameters.get("Server")
    server = server_of(organization, str(name)) if name else here
    if not server.runs("MSExchangeTransport") or not server.tells_queues:
        text = f"The Microsoft Exchange Transport service isn't running on server {organization.fqdn(server)}."
        raise Problem("LocalizedException", text, 0)
    asked = str(parameters.get("ResultSize", _MOST_QUEUES))
    most = None if asked.lower() == "unlimited" else int(asked)
    for queue in [each for each in server.queues if not only or each.name.lower() == only.lower()][:most]:
        yield _queue(server, queue)
    # Redirect-Message returns long before the last message has left, so the first query still shows them all.
    organization.deliver(server)


def _queue(server: Server, queue: Queue) -> Thing:
    delivery = Word(f"{DATA}.DeliveryType", queue.delivery, 0)
    name = f"{server.name.upper()}\\{queue.name}"
    viewer = f"{DATA}.QueueViewer"
    return Thing(
        (f"{viewer}.ExtensibleQueueInfo", f"{DATA}.PagedDataObject", f"{DATA}.ConfigurableObject"),
        name,
        {
            "Identity": Thing((f"{viewer}.QueueIdentity", f"{DATA}.ObjectId"), name),
            "DeliveryType": delivery,
            "NextHopDomain": queue.next_hop,
            "Status": Word(f"{viewer}.QueueStatus", queue.status, 0),
            "MessageCount": queue.messages,
            "DeferredMessageCount": 0,
            "LastError": queue.last_error or None,
            "IsValid": True,
        },
    )


def _redirect_message(organization: Organization, here: Server, parameters: Parameters) -> Iterator[Thing]:
    server = server_of(organization, str(parameters["Server"]))
    given = parameters["Target"]
    for target in given if isinstance(given, list) else [given]:
        if "." not in str(target) or organization.find(str(target)) in (None, server):
            text = f"'{target}' isn't the fully qualified domain name of another Mailbox server."
            raise Problem("LocalizedException", text, 5)
        if not parameters.get("WhatIf"):
            # It accepts no new messages meanwhile [V]. That this lasts until transport restarts is the worst case [U].
            server.takes_mail = False
            for queue in server.queues:
                if not queue.stays and not queue.leaving_for:
                    queue.leaving_for = str(target)
    yield from ()


def _monitors(server: Server, parameters: Parameters) -> Iterator[tuple[str, list[str]]]:
    only = str(parameters.get("HealthSet") or "").lower()
    for name in dict.fromkeys((*HEALTH_SETS, *server.unhealthy)):
        if not only or name.lower() == only:
            yield name, server.unhealthy.get(name, [])


def _alert(ill: bool) -> Word:
    return Word("Microsoft.Exchange.Monitoring.MonitorAlertState", *(("Unhealthy", 2) if ill else ("Healthy", 1)))


def _get_health_report(organization: Organization, here: Server, parameters: Parameters) -> Iterator[Thing]:
    server = server_of(organization, str(parameters["Identity"]))
    for name, ill in _monitors(server, parameters):
        properties = {
            "Server": server.name.upper(),
            "State": "Offline" if server.offline else "Online",
            "HealthSet": name,
            "AlertValue": _alert(bool(ill)),
            "LastTransitionTime": organization.now,
            "MonitorCount": 1 + len(ill),
        }
        yield Thing(("Microsoft.Exchange.Monitoring.ConsolidatedHealth",), name, properties)


def _get_server_health(organization: Organization, here: Server, parameters: Parameters) -> Iterator[Thing]:
    server = server_of(organization, str(parameters["Identity"]))
    for name, ill in _monitors(server, parameters):
        for monitor in (f"{name}SelfTestMonitor", *ill):
            properties = {
                "Server": server.name.upper(),
                "State": "NotApplicable",
                "Name": monitor,
                "TargetResource": "",
                "HealthSetName": name,
                "AlertValue": _alert(monitor in ill),
                "ServerComponent": "None",
            }
            yield Thing(("Microsoft.Exchange.Monitoring.MonitorHealthEntry",), monitor, properties)


def needed_by(server: Server) -> dict[str, tuple[str, ...]]:
    """Return the roles that Test-ServiceHealth checks on a server, each with the services that it needs.

    A server of Exchange 2013 with only the Client Access role has none [V, reports on the vendor's HealthChecker].
    """
    if server.role == "ClientAccess":
        return {}
    return {role: needed for role, needed in SERVICES.items() if role != _CALLS or server.version[:2] < (15, 2)}


def _test_services(organization: Organization, here: Server, parameters: Parameters) -> Iterator[Thing]:
    server = server_of(organization, str(parameters["Server"])) if parameters.get("Server") else here
    roles = needed_by(server)
    if not roles:
        # The text names Exchange 2007, whatever the server's version is [V, the same reports].
        text = f"There are no Microsoft Exchange 2007 server roles installed on {organization.fqdn(server)}."
        raise Problem("NoExchangeRoleInstalledException", text, 5)
    for role, needed in roles.items():
        stopped = [name for name in needed if not server.services.get(name, True)]
        kind = "Microsoft.Exchange.Monitoring.ExchangeServicesStatus"
        properties = {
            "Role": role,
            "RequiredServicesRunning": not stopped,
            "ServicesNotRunning": strings(*stopped),
            "ServicesRunning": strings(*(name for name in needed if name not in stopped)),
            "Identity": None,
            "IsValid": True,
        }
        yield Thing((kind, f"{DATA}.ConfigurableObject"), kind, properties)


CMDLETS: dict[str, Cmdlet] = {
    "Get-ExchangeServer": Cmdlet(_get_exchange_server, ("Identity", "Status", CONTROLLER)),
    "Get-ServerComponentState": Cmdlet(_get_component_state, ("Identity", "Component", CONTROLLER), ("Identity",)),
    "Set-ServerComponentState": Cmdlet(
        _set_component_state,
        ("Identity", "Component", "Requester", "State", "LocalOnly", "RemoteOnly", CONTROLLER, *CHANGES),
        ("Identity", "Component", "Requester", "State"),
    ),
    "Get-Queue": Cmdlet(_get_queue, ("Identity", "Server", "ResultSize")),
    "Redirect-Message": Cmdlet(
        _redirect_message, ("Server", "Target", *CHANGES), ("Server", "Target"), position="Server", asks=True
    ),
    "Get-HealthReport": Cmdlet(_get_health_report, ("Identity", "HealthSet"), ("Identity",)),
    "Get-ServerHealth": Cmdlet(_get_server_health, ("Identity", "HealthSet"), ("Identity",)),
    "Test-ServiceHealth": Cmdlet(_test_services, ("Server", CONTROLLER), position="Server"),
    **CERTIFICATE_CMDLETS,
    **OVERRIDE_CMDLETS,
    **DATABASE_CMDLETS,
    **DAG_CMDLETS,
    **MAIL_CMDLETS,
    **MOUNT_CMDLETS,
    **ROUTING_CMDLETS,
}


def bind(name: str, given: list[tuple[str | None, Any]], here: Server) -> tuple[Cmdlet, dict[str, Any]]:
    """Return a cmdlet by its name, and the given parameters under their proper names.

    Raises Problem as PowerShell does, for example for a parameter that this server's version lacks.
    """
    cmdlet = next((each for known, each in CMDLETS.items() if known.lower() == name.lower()), None)
    if cmdlet is None:
        raise unknown(name)
    parameters: dict[str, Any] = {}
    for wanted, value in given:
        later = cmdlet.since_2016 if here.version < (15, 1, 0, 0) else ()
        known = [name for name in (*cmdlet.parameters, *EVERYWHERE) if name not in later]
        found = cmdlet.position if wanted is None else next((n for n in known if n.lower() == wanted.lower()), None)
        if found is None:
            text = f"A parameter cannot be found that matches parameter name '{wanted}'."
            raise Problem("ParameterBindingException", text, 5)
        parameters[found] = value

    missing = [name for name in cmdlet.required if parameters.get(name) in (None, "")]
    if missing:
        text = f"Cannot process command because of one or more missing mandatory parameters: {' '.join(missing)}."
        raise Problem("ParameterBindingException", text, 5, "MissingMandatoryParameter")
    if cmdlet.asks and parameters.get("Confirm") is not False:
        text = (
            "A command that prompts the user failed because the host program or the command type does not support user"
            " interaction."
        )
        raise Problem("HostException", text, 0)

    return cmdlet, parameters


def unknown(name: str) -> Problem:
    """Return the error for a cmdlet that does not exist, or that the account's roles do not include."""
    text = (
        f"The term '{name}' is not recognized as the name of a cmdlet, function, script file, or operable program."
        " Check the spelling of the name, or if a path was included, verify that the path is correct and try again."
    )
    return Problem("CommandNotFoundException", text, 13)
