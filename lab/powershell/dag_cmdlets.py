# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Cmdlets for database availability groups.

Parameters, and which of them came with Exchange 2016: the documentation [V]. Properties of an availability group: a
public module for Exchange [V for names and types, I for what is live]. Result of Move-ActiveMailboxDatabase: [R],
because no output of it is public; clients find a database by the status of its copies. Test-ReplicationHealth: names of
the checks [V].
"""

import re
from collections.abc import Iterator
from datetime import timedelta
from typing import Any

from ..tables import sentence
from .common import CHANGES, CONFIGURATION, CONTROLLER, DATA, ENTRY, Cmdlet, Parameters, entry_of, missing, server_of
from .copies import REPLICATION, Database, status
from .dags import MOST_LOST, Dag
from .error_records import Problem
from .objects import Many, Thing, Word, identity, strings
from .organization import Organization, Server

_SKIPS_SINCE_2016 = ("SkipCpuChecks", "SkipMoveSuppressionChecks", "SkipAllChecks")
_SKIPS = (
    *("SkipActiveCopyChecks", "SkipClientExperienceChecks", "SkipHealthChecks", "SkipLagChecks"),
    *("SkipMaximumActiveDatabasesChecks", *_SKIPS_SINCE_2016),
)
#: Time span for "never", which .NET writes as minus one millisecond [V].
NEVER = timedelta(milliseconds=-1)
_SPAN = re.compile(r"(-?)(?:(\d+)\.)?(\d+):(\d+)(?::(\d+(?:\.\d+)?))?")


def dag_of(organization: Organization, name: str) -> Dag:
    """Return an availability group by its name. Raises Problem if there is none."""
    found = next((each for each in organization.dags.values() if each.name.lower() == name.lower()), None)
    if found is None:
        raise missing(organization, name)
    return found


def _get_dag(organization: Organization, here: Server, parameters: Parameters) -> Iterator[Thing]:
    wanted = parameters.get("Identity")
    live = bool(parameters.get("Status"))
    for dag in [dag_of(organization, str(wanted))] if wanted else organization.dags.values():
        members = [dag.server(name) for name in dag.members]
        up = [each for each in members if dag.cluster.state(each.name) in ("up", "paused")]
        held = [each for each in members if each.state("HighAvailability") != "Active"]
        properties = {
            "Name": dag.name,
            "Servers": _entries(organization, members),
            "WitnessServer": dag.witness,
            "WitnessDirectory": f"C:\\DAGFileShareWitnesses\\{dag.name}.{organization.domain}" if dag.witness else None,
            "DatacenterActivationMode": Word(f"{CONFIGURATION}.DatacenterActivationModeOption", "Off", 0),
            "DatabaseAvailabilityGroupIpAddresses": strings("255.255.255.255"),
            "StartedMailboxServers": strings(*(organization.fqdn(each) for each in members)),
            "StoppedMailboxServers": strings(),
            "OperationalServers": _entries(organization, up) if live else None,
            "ServersInMaintenance": _entries(organization, held) if live else None,
            "PrimaryActiveManager": _manager(organization, dag) if live else None,
            "WitnessShareInUse": _witness(dag) if live else None,
            "Identity": identity(dag.name, f"CN={dag.name}"),
            "IsValid": True,
        }
        if members[0].version >= (15, 1, 0, 0):
            every = dag.moves_home_every
            properties["PreferenceMoveFrequency"] = NEVER if every is None else timedelta(seconds=every)

        yield Thing((f"{CONFIGURATION}.DatabaseAvailabilityGroup", *ENTRY), dag.name, properties)


def _entries(organization: Organization, servers: list[Server]) -> Many:
    kind = f"{DATA}.MultiValuedProperty`1[[{DATA}.Directory.ADObjectId]]"
    return Many(kind, tuple(entry_of(organization, each) for each in servers))


def _manager(organization: Organization, dag: Dag) -> Thing | None:
    owner = dag.cluster.core_owner
    return entry_of(organization, dag.server(owner)) if owner else None


def _witness(dag: Dag) -> Word:
    """Return whether the witness is in use. An odd number of members needs none."""
    word = ("Primary", 1) if dag.witness and len(dag.members) % 2 == 0 else ("None", 0)
    return Word(f"{CONFIGURATION}.WitnessShareInUse", *word)


def seconds_of(value: Any) -> float | None:
    """Return the seconds of a time span, which may be a text, or None for "never".

    Raises Problem for any other text.
    """
    if not isinstance(value, timedelta):
        found = _SPAN.fullmatch(str(value).strip())
        if found is None:
            text = f'Cannot convert value "{value}" to type "System.TimeSpan".'
            raise Problem("ParameterBindingArgumentTransformationException", text, 6)
        sign, days, hours, minutes, seconds = found.groups()
        value = timedelta(days=int(days or 0), hours=int(hours), minutes=int(minutes), seconds=float(seconds or 0))
        value = -value if sign else value
    return None if value < timedelta() else float(value.total_seconds())


def _set_dag(organization: Organization, here: Server, parameters: Parameters) -> Iterator[Thing]:
    dag = dag_of(organization, str(parameters["Identity"]))
    if not (parameters.get("SkipDagValidation") or parameters.get("WhatIf")):
        dag.validations += 1
    if "PreferenceMoveFrequency" in parameters:
        every = seconds_of(parameters["PreferenceMoveFrequency"])
        if not parameters.get("WhatIf"):
            dag.moves_home_every = every
    yield from ()


def _databases_to_move(organization: Organization, here: Server, parameters: Parameters) -> Iterator[Database]:
    """Yield the databases that Move-ActiveMailboxDatabase is to move."""
    wanted = parameters.get("Identity")
    if wanted:
        found = [each for each in organization.databases if each.name.lower() == str(wanted).lower()]
        if not found:
            raise missing(organization, str(wanted))
        yield from found
        return
    preferred = parameters.get("ActivatePreferredOnServer")
    server = server_of(organization, str(preferred or parameters.get("Server") or ""))
    dag = organization.dag_of(server)
    for database in list(dag.databases) if dag else ():
        if (preferred and database.home.server == server.name and database.server != server.name) or (
            not preferred and database.server == server.name and len(database.copies) > 1
        ):
            yield database


def _move(organization: Organization, here: Server, parameters: Parameters) -> Iterator[Thing | Problem]:
    if sum(bool(parameters.get(name)) for name in ("Identity", "Server", "ActivatePreferredOnServer")) != 1:
        raise Problem(
            "ParameterBindingException", "Parameter set cannot be resolved using the specified parameters.", 5
        )

    skip = {name for name in _SKIPS if parameters.get(name)} | {_mount_dial(parameters)}
    target = str(parameters.get("ActivateOnServer") or parameters.get("ActivatePreferredOnServer") or "")
    target = server_of(organization, target).name if target else ""
    if "SkipAllChecks" in skip and not (parameters.get("Identity") and target):
        raise Problem(
            "ParameterBindingException", "Parameter set cannot be resolved using the specified parameters.", 5
        )

    databases = list(_databases_to_move(organization, here, parameters))
    if parameters.get("WhatIf"):
        return
    for database in databases:
        dag = organization.dags.get(database.group)
        before = database.server
        mounted = bool(database.mounted)
        lacking = {copy.server: int(copy.copy_queue) for copy in database.copies}
        is_cut_off = not server_of(organization, before).runs(REPLICATION)

        try:
            if dag is None:
                text = f"Database '{database.name}' isn't in a database availability group."
                raise Problem("InvalidOperationException", text, 7)
            for seconds in dag.moving(database, target, skip):
                organization.wait(seconds)
        except Problem as problem:
            if dag is not None:
                dag.tell("switchover_failed", database, "command")
            yield problem
            continue

        yield _result(database, before, lacking[database.server] if is_cut_off else 0, mounted=mounted)


def _mount_dial(parameters: Parameters) -> str:
    """Return the value of -MountDialOverride. Without it, a move loses no log [V]."""
    given = str(parameters.get("MountDialOverride") or "Lossless")
    for name in MOST_LOST:
        if name.lower() == given.lower():
            return name
    raise Problem("ParameterBindingException", f"Cannot bind parameter 'MountDialOverride' to '{given}'.", 5)


def _result(database: Database, before: str, lost: int, *, mounted: bool) -> Thing:
    kind = "Microsoft.Exchange.Management.SystemConfigurationTasks.DatabaseMoveResult"
    properties = {
        "Identity": identity(database.name, f"CN={database.name},CN=Databases"),
        "ActiveServerAtStart": before.lower(),
        "ActiveServerAtEnd": database.server.lower(),
        "Status": Word(f"{kind}+MoveStatus", "Succeeded" if database.mounted else "Warning", 0),
        "NumberOfLogsLost": lost,
        "MountStatusAtMoveStart": Word(f"{kind}+MountStatus", "Mounted" if mounted else "Dismounted", 0),
        "IsValid": True,
    }
    return Thing((kind, f"{DATA}.ConfigurableObject"), database.name, properties)


def _checks(organization: Organization, dag: Dag, server: Server) -> Iterator[tuple[str, str]]:
    """Yield the replication checks of a member, each with its error or an empty text."""
    up = dag.cluster.state(server.name)
    yield "ClusterService", "" if up in ("up", "paused") else "The Cluster service is not running."
    if not server.runs(REPLICATION):
        yield "ReplayService", "The Microsoft Exchange Replication service is not running."
        return

    yield "ReplayService", ""
    yield "ActiveManager", "" if dag.cluster.core_owner else "There is no primary active manager."
    yield "TasksRpcListener", ""
    yield "TcpListener", ""
    away = [name.upper() for name in dag.members if dag.cluster.state(name) not in ("up", "paused")]
    yield "DagMembersUp", f"These members are not up: {', '.join(away)}." if away else ""
    yield "ClusterNetwork", ""
    yield "QuorumGroup", "" if dag.cluster.has_quorum() else "The quorum group is not online."
    if dag.witness and len(dag.members) % 2 == 0:
        yield "FileShareQuorum", ""

    of = {
        f"{database.name}\\{copy.server.upper()}": status(database, copy, organization.find)
        for database in dag.databases
        for copy in database.copies
        if copy.server == server.name
    }
    for check, states in (
        ("DBCopySuspended", ("Suspended", "FailedAndSuspended")),
        ("DBCopyFailed", ("Failed", "FailedAndSuspended")),
        ("DBInitializing", ("Initializing",)),
        ("DBDisconnected", ("DisconnectedAndHealthy", "DisconnectedAndResynchronizing")),
    ):
        found = [name for name, state in of.items() if state in states]
        yield check, f"These copies are not as they should be: {', '.join(found)}." if found else ""


def _test_replication(organization: Organization, here: Server, parameters: Parameters) -> Iterator[Thing]:
    server = server_of(organization, str(parameters["Identity"])) if parameters.get("Identity") else here
    dag = organization.dag_of(server)
    for check, wrong in _checks(organization, dag, server) if dag else ():
        kind = "Microsoft.Exchange.Monitoring.ReplicationCheckOutcome"
        result = Thing(
            ("Microsoft.Exchange.Monitoring.ReplicationCheckResult",),
            sentence(here.language, "check_failed" if wrong else "check_passed"),
            {"Value": Word("Microsoft.Exchange.Monitoring.ReplicationCheckResultEnum", *_outcome(wrong))},
        )
        properties = {
            "Server": server.name.upper(),
            "Check": check,
            "CheckDescription": f"Checks {check}.",
            "Result": result,
            "Error": wrong or None,
            "Identity": None,
            "IsValid": True,
        }
        yield Thing((kind, f"{DATA}.ConfigurableObject"), check, properties)


def _outcome(wrong: str) -> tuple[str, int]:
    return ("Failed", 3) if wrong else ("Passed", 1)


def _get_redundancy(organization: Organization, here: Server, parameters: Parameters) -> Iterator[Thing]:
    """Yield whether each member can be put into maintenance.

    A member is needed while one of its databases has no other copy that can serve [I: from the cmdlet's name].
    """
    dag = dag_of(organization, str(parameters["DatabaseAvailabilityGroup"]))
    for name in dag.members:
        server = dag.server(name)
        needed = any(
            database.serves
            and database.copy_on(name)
            and not any(dag.serves(database, copy) for copy in database.copies if copy.server != name)
            for database in dag.databases
        )
        urgency = ("Prohibited", 1) if needed else ("Normal", 0)

        properties = {
            "Identity": entry_of(organization, server),
            "IsServerFoundInAD": True,
            "IsInMaintenance": server.state("HighAvailability") != "Active",
            "RepairUrgency": Word("Microsoft.Exchange.Monitoring.RepairUrgency", *urgency),
            "SafeForMaintenance": not needed,
            "HealthInfoLastUpdateTime": organization.now,
            "IsValid": True,
        }
        kind = "Microsoft.Exchange.Monitoring.ServerRedundancy"
        yield Thing((kind, f"{DATA}.ConfigurableObject"), server.name.upper(), properties)


DAG_CMDLETS: dict[str, Cmdlet] = {
    "Get-DatabaseAvailabilityGroup": Cmdlet(_get_dag, ("Identity", "Status", CONTROLLER)),
    "Set-DatabaseAvailabilityGroup": Cmdlet(
        _set_dag,
        ("Identity", "PreferenceMoveFrequency", "SkipDagValidation", CONTROLLER, *CHANGES),
        ("Identity",),
        since_2016=("PreferenceMoveFrequency",),
    ),
    "Move-ActiveMailboxDatabase": Cmdlet(
        _move,
        (
            *("Identity", "Server", "ActivateOnServer", "ActivatePreferredOnServer", "MoveComment", CONTROLLER),
            *("MountDialOverride", *_SKIPS, *CHANGES),
        ),
        asks=True,
        slow=True,
        since_2016=_SKIPS_SINCE_2016,
    ),
    "Test-ReplicationHealth": Cmdlet(_test_replication, ("Identity", CONTROLLER)),
    "Get-MailboxServerRedundancy": Cmdlet(
        _get_redundancy,
        ("DatabaseAvailabilityGroup", CONTROLLER),
        ("DatabaseAvailabilityGroup",),
        position="DatabaseAvailabilityGroup",
        since_2016=("DatabaseAvailabilityGroup",),
    ),
}
