# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Mount-Database, with which an administrator mounts a database that Exchange does not mount by itself.

Parameters, and that it needs both services: the cmdlet's documentation [V]. Texts of its errors: quoted in the vendor's
support pages [V]; their types, and that a mounted database is no error: [R].
"""

from collections.abc import Iterator

from .common import CHANGES, CONTROLLER, Cmdlet, Parameters, missing, server_of
from .copies import REPLICATION, STORE, Database
from .dags import MOUNTS
from .error_records import Problem
from .objects import Thing
from .organization import Organization, Server

_UNREACHED = (
    "An Active Manager operation failed with a transient error. Please retry the operation. Error:"
    " MapiExceptionNetworkError: Unable to make admin interface connection to server. (hr=0x80040115, ec=-2147221227)"
)
_REFUSED = (
    "An Active Manager operation failed. Error: The database action failed. Error: Operation failed with message:"
    " MapiExceptionCallFailed: Unable to mount database. (hr=0x80004005, ec=-2147467259)"
)


def _mount(organization: Organization, here: Server, parameters: Parameters) -> Iterator[Thing]:
    wanted = str(parameters["Identity"])
    name = wanted.rpartition("\\")[2].lower()
    database = next((each for each in organization.databases if each.name.lower() == name), None)
    if database is None:
        raise missing(organization, wanted)
    if not parameters.get("WhatIf") and not database.mounted:
        _carry_out(organization, database)
    yield from ()


def _carry_out(organization: Organization, database: Database) -> None:
    server = server_of(organization, database.server)
    dag = organization.dags.get(database.group)
    able = server.runs(STORE) and server.runs(REPLICATION) and (dag is None or dag.holds(server))
    if not able or database.moving:
        raise _problem(organization, database, _UNREACHED)
    organization.wait(MOUNTS)
    if not organization.mount(database):
        raise _problem(organization, database, _REFUSED)
    database.dismounted = False
    if dag is not None:
        dag.tell("database_back", database, "command")


def _problem(organization: Organization, database: Database, reason: str) -> Problem:
    where = organization.fqdn(server_of(organization, database.server))
    text = (
        f"Couldn't mount the database that you specified. Specified database: {database.name}; Error code: {reason}"
        f" [Database: {database.name}, Server: {where}]."
    )
    return Problem("InvalidOperationException", text, 7)


MOUNT_CMDLETS: dict[str, Cmdlet] = {
    "Mount-Database": Cmdlet(
        _mount,
        ("Identity", "AcceptDataLoss", "Force", "NewCapacity", CONTROLLER, *CHANGES),
        ("Identity",),
        slow=True,
        since_2016=("NewCapacity",),
    ),
}
