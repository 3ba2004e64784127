# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Cmdlets for Mailbox servers, databases and database copies.

Properties of a copy's status: captured output of a monitoring plugin and of public reports [V], their order of time
spans and dates [I]. Properties of databases and servers: names in the documentation and in public scripts [V].
"""

import re
from collections.abc import Iterator
from datetime import timedelta
from typing import Any

from .common import (
    CHANGES,
    CONFIGURATION,
    CONTROLLER,
    DATA,
    ENTRY,
    MANAGEMENT,
    POLICIES,
    Cmdlet,
    Parameters,
    chosen,
    entry_of,
    head_of,
    missing,
    one_of,
    server_of,
)
from .copies import HEALTHY, Copy, Database, index, status
from .error_records import Problem
from .objects import Many, Thing, Word, identity, size
from .organization import Organization, Server

_POLICY = f"{CONFIGURATION}.DatabaseCopyAutoActivationPolicyType"
_REPLAY = "Microsoft.Exchange.Management.SystemConfigurationTasks"
#: Numbers of the states [R]; clients compare the words.
_STATUSES = (
    *("Unknown", "Failed", "Seeding", "SeedingSource", "Suspended", "Healthy", "ServiceDown", "Initializing"),
    *("Resynchronizing", "Mounted", "Dismounted", "Mounting", "Dismounting", "DisconnectedAndHealthy"),
    *("DisconnectedAndResynchronizing", "FailedAndSuspended", "SinglePageRestore"),
)


def _get_mailbox_server(organization: Organization, here: Server, parameters: Parameters) -> Iterator[Thing]:
    for server in chosen(organization, parameters):
        if server.role != "Mailbox":
            if parameters.get("Identity"):
                raise missing(organization, str(parameters["Identity"]))
            continue
        properties = {
            "Name": server.name.upper(),
            "DatabaseAvailabilityGroup": identity(server.group, f"CN={server.group}") if server.group else None,
            "DatabaseCopyAutoActivationPolicy": _policy(organization.policy_in(here.site, server)),
            "DatabaseCopyActivationDisabledAndMoveNow": server.move_now,
            "MaximumActiveDatabases": server.max_active,
            "MaximumPreferredActiveDatabases": server.max_preferred,
            "AutoDatabaseMountDial": Word(f"{CONFIGURATION}.AutoDatabaseMountDial", "GoodAvailability", 6),
            **head_of(organization, server),
        }
        yield Thing((f"{MANAGEMENT}.MailboxServer", *ENTRY), server.name.upper(), properties)


def _policy(name: str) -> Word:
    return Word(_POLICY, name, POLICIES[name])


def _set_mailbox_server(organization: Organization, here: Server, parameters: Parameters) -> Iterator[Thing]:
    server = server_of(organization, str(parameters["Identity"]))
    if server.role != "Mailbox":
        raise missing(organization, str(parameters["Identity"]))
    policy = parameters.get("DatabaseCopyAutoActivationPolicy")
    wanted = one_of("DatabaseCopyAutoActivationPolicy", str(policy), tuple(POLICIES), _POLICY) if policy else ""

    if not parameters.get("WhatIf"):
        if wanted:
            organization.write_policy(here.site, server, wanted)
        for name, of in (
            ("MaximumActiveDatabases", "max_active"),
            ("MaximumPreferredActiveDatabases", "max_preferred"),
        ):
            if name in parameters:
                setattr(server, of, None if parameters[name] in (None, "") else int(parameters[name]))
        if "DatabaseCopyActivationDisabledAndMoveNow" in parameters:
            server.move_now = bool(parameters["DatabaseCopyActivationDisabledAndMoveNow"])
            dag = organization.dag_of(server)
            if dag is not None and server.move_now:
                # The cmdlet returns at once [V: its documentation], and the databases move one after another.
                organization.begin(dag.leaving(server.name))

    yield from ()


def _find(organization: Organization, wanted: Any) -> list[Database]:
    found = [each for each in organization.databases if not wanted or each.name.lower() == str(wanted).lower()]
    if wanted and not found:
        raise missing(organization, str(wanted))
    return found


def _get_database(organization: Organization, here: Server, parameters: Parameters) -> Iterator[Thing]:
    of = server_of(organization, str(parameters["Server"])) if parameters.get("Server") else None
    for database in _find(organization, parameters.get("Identity")):
        if of is None or database.copy_on(of.name):
            yield _database(organization, database, live=bool(parameters.get("Status")))


def _database(organization: Organization, database: Database, *, live: bool) -> Thing:
    server = server_of(organization, database.server)
    replicated = len(database.copies) > 1
    masters = ("DatabaseAvailabilityGroup", 1) if database.group else ("Server", 0)
    # Only the store knows these values, and only for a database that it has open [R].
    # If it does not answer, they are null, like Mounted [V, a public monitoring script].
    opened = live and not database.dismounted and database.mounted is not None

    properties = {
        "Name": database.name,
        "Server": entry_of(organization, server),
        "Servers": _entries(organization, database),
        "Mounted": database.mounted if live else None,
        "MountedOnServer": organization.fqdn(server) if live else None,
        "MasterServerOrAvailabilityGroup": identity(database.group or server.name.upper(), "CN=Master"),
        "MasterType": Word(f"{CONFIGURATION}.MasterType", *masters),
        "ReplicationType": Word(f"{CONFIGURATION}.ReplicationType", *(("Remote", 2) if replicated else ("None", 0))),
        "ActivationPreference": _pairs(database, {each.server: each.preference for each in database.copies}),
        "ReplayLagTimes": _pairs(database, {each.server: timedelta(seconds=each.lag) for each in database.copies}),
        "DatabaseSize": size(database.size) if opened else None,
        "LastFullBackup": database.last_full_backup if opened else None,
        "LastIncrementalBackup": database.last_incremental_backup if opened else None,
        "LastDifferentialBackup": None,
        "BackupInProgress": database.backing_up if opened else None,
        "MountAtStartup": True,
        "Recovery": database.recovery,
        "Identity": identity(database.name, f"CN={database.name},CN=Databases"),
        "IsValid": True,
    }
    return Thing((f"{CONFIGURATION}.MailboxDatabase", f"{CONFIGURATION}.Database"), database.name, properties)


def _entries(organization: Organization, database: Database) -> Many:
    servers = (server_of(organization, copy.server) for copy in database.copies)
    return Many(
        "Microsoft.Exchange.Data.Directory.ADObjectId[]", tuple(entry_of(organization, each) for each in servers)
    )


def _pairs(database: Database, values: dict[str, Any]) -> Many:
    """Return values by server, each pair in the text form of .NET: ``[EX2, 2]``."""
    kind = "System.Collections.Generic.KeyValuePair`2"
    items = (
        Thing((kind,), f"[{name.upper()}, {_to_text(value)}]", {"Key": name.upper(), "Value": value})
        for name, value in values.items()
    )
    return Many(f"{kind}[]", tuple(items))


def _to_text(value: Any) -> str:
    """Return the text of a number, or of a time span as .NET writes it: ``7.00:00:00``."""
    if not isinstance(value, timedelta):
        return str(value)
    hours, rest = divmod(value.seconds, 3600)
    return f"{f'{value.days}.' if value.days else ''}{hours:02}:{rest // 60:02}:{rest % 60:02}"


def copies(organization: Organization, here: Server, parameters: Parameters) -> Iterator[tuple[Database, Copy]]:
    r"""Yield the copies that ``-Identity`` (``DB``, ``DB\SERVER``, ``*``) or ``-Server`` selects.

    Without either, these are the copies on this server.
    """
    wanted = str(parameters.get("Identity") or "")
    name, _backslash, on = wanted.partition("\\")
    server = server_of(organization, str(parameters["Server"])) if parameters.get("Server") else None
    if not wanted and server is None:
        server = here
    none = True
    for database in sorted(organization.databases, key=lambda each: each.name.lower()):
        for copy in database.copies:
            meant = _like(database.name, name or "*") and _like(copy.server, (on or "*").partition(".")[0])
            if meant and (server is None or copy.server.lower() == server.name.lower()):
                none = False
                yield database, copy
    if none and wanted and "*" not in wanted:
        raise missing(organization, wanted)


def _like(name: str, pattern: str) -> bool:
    """Return whether a pattern matches a name. Only an asterisk is a wildcard, not a bracket [R]."""
    return re.fullmatch(".*".join(re.escape(part) for part in pattern.split("*")), name, re.IGNORECASE) is not None


def _get_copy_status(organization: Organization, here: Server, parameters: Parameters) -> Iterator[Thing]:
    for database, copy in copies(organization, here, parameters):
        yield _copy_status(organization, here, database, copy)


def _index_state(here: Server, server: Server, copy: Copy) -> Word | int:
    """Return the state of a content index. A shell of Exchange 2013 has no name for that of 2019.

    [V, pull request 36 of cunninghamp/Test-ExchangeServerHealth.ps1]
    """
    state = index(copy, server)
    if state == "NotApplicable" and here.version[:2] == (15, 0):
        return 11
    return Word(f"{_REPLAY}.ContentIndexStatusType", state, 0)


def _copy_status(organization: Organization, here: Server, database: Database, copy: Copy) -> Thing:
    server = server_of(organization, copy.server)
    dag = organization.dags.get(database.group)
    state = status(database, copy, organization.find)
    active = copy.server == database.server
    newest = int(database.logs)
    inspected = newest - int(copy.copy_queue)
    name = f"{database.name}\\{server.name.upper()}"
    seen = None if active else organization.now - timedelta(seconds=int(copy.copy_queue))

    properties = {
        "Identity": Thing((f"{DATA}.Directory.SystemConfiguration.DatabaseCopyIdParameter",), name),
        "Name": name,
        "DatabaseName": database.name,
        "MailboxServer": server.name.upper(),
        # Always in lower case, unlike the other names [V].
        "ActiveDatabaseCopy": database.server.lower(),
        "ActiveCopy": active,
        "Status": Word(f"{_REPLAY}.CopyStatus", state, _STATUSES.index(state)),
        "ActivationPreference": _shown_preference(database, copy, server),
        "ActivationSuspended": copy.activation_suspended,
        "AutoActivationPolicy": _policy(organization.policy_in(server.site, server)),
        "ActivationDisabledAndMoveNow": server.move_now,
        "ReplaySuspended": copy.lasting.endswith("Suspended"),
        "IsPrimaryActiveManager": dag is not None and dag.cluster.core_owner.lower() == server.name.lower(),
        "SuspendComment": copy.comment,
        "ErrorMessage": "" if copy.lasting in (HEALTHY, "Suspended") else f"The copy is {copy.lasting}.",
        "CopyQueueLength": database.copy_queue(copy, organization.now),
        "ReplayQueueLength": 0 if active else int(copy.replay_queue),
        "ContentIndexState": _index_state(here, server, copy),
        "LatestAvailableLogTime": seen,
        "LastInspectedLogTime": seen,
        "LastLogGenerated": 0 if active else newest,
        "LastLogInspected": 0 if active else inspected,
        "LastLogReplayed": 0 if active else inspected - int(copy.replay_queue),
        "IsValid": True,
    }
    return Thing((f"{_REPLAY}.DatabaseCopyStatusEntry", f"{DATA}.ConfigurableObject"), name, properties)


def _shown_preference(database: Database, copy: Copy, server: Server) -> int:
    """Return the activation preference that the status of a copy shows.

    Before Exchange 2019 that is the number that was set last, for every copy; Get-MailboxDatabase has the right ones.
    [V, a report of practical365.com on 2013 and 2016; I: the copy that was added last has the highest.]
    """
    return copy.preference if server.version >= (15, 2, 0, 0) else max(each.preference for each in database.copies)


def _one_copy(organization: Organization, here: Server, parameters: Parameters) -> Copy:
    """Return the copy that a cmdlet changes. Raises Problem for an active copy, because its logs are not replicated."""
    database, copy = next(copies(organization, here, parameters))
    only = parameters.get("ActivationOnly")
    if copy.server == database.server and not only:
        text = (
            f"The database copy '{parameters['Identity']}' is the active copy; replication can't be suspended for it."
        )
        raise Problem("InvalidOperationException", text, 7)
    return copy


def _suspend_copy(organization: Organization, here: Server, parameters: Parameters) -> Iterator[Thing]:
    copy = _one_copy(organization, here, parameters)
    if not parameters.get("WhatIf"):
        comment = str(parameters.get("SuspendComment") or "")
        copy.suspend(comment, activation_only=bool(parameters.get("ActivationOnly")))
    yield from ()


def _resume_copy(organization: Organization, here: Server, parameters: Parameters) -> Iterator[Thing]:
    """Resume replication and, unless ``-ReplicationOnly`` is set, activation [V]."""
    for unused_database, copy in copies(organization, here, parameters):
        if not parameters.get("WhatIf"):
            copy.lasting = HEALTHY
            copy.comment = ""
            copy.activation_suspended = copy.activation_suspended and bool(parameters.get("ReplicationOnly"))
    yield from ()


DATABASE_CMDLETS: dict[str, Cmdlet] = {
    "Get-MailboxServer": Cmdlet(_get_mailbox_server, ("Identity", "Status", CONTROLLER)),
    "Set-MailboxServer": Cmdlet(
        _set_mailbox_server,
        (
            *("Identity", "DatabaseCopyAutoActivationPolicy", "DatabaseCopyActivationDisabledAndMoveNow"),
            *("MaximumActiveDatabases", "MaximumPreferredActiveDatabases", CONTROLLER, *CHANGES),
        ),
        ("Identity",),
    ),
    "Get-MailboxDatabase": Cmdlet(_get_database, ("Identity", "Server", "Status", CONTROLLER)),
    "Get-MailboxDatabaseCopyStatus": Cmdlet(_get_copy_status, ("Identity", "Server", "Active", CONTROLLER)),
    "Suspend-MailboxDatabaseCopy": Cmdlet(
        _suspend_copy, ("Identity", "ActivationOnly", "SuspendComment", CONTROLLER, *CHANGES), ("Identity",), asks=True
    ),
    "Resume-MailboxDatabaseCopy": Cmdlet(
        _resume_copy, ("Identity", "ReplicationOnly", CONTROLLER, *CHANGES), ("Identity",)
    ),
}
