# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Transactions: requests and responses that can be longer than one message ([MS-CIFS] 2.2.4.33 to 47)."""

import struct
from dataclasses import dataclass, field

from .smb_commands import NT_TRANSACTIONS, PIPE_TRANSACTIONS, TRANSACTIONS2, Outcome, Transaction, command
from .smb_packet import HEADER, Answer, Block, Message
from .smb_status import NtError, Status
lazy from .smb_connection import Connection

#: Length of the words in a response's block, and offset of its parameters.
_WORDS = 20
_PLACE = HEADER.size + 1 + 20 + 2
#: Lowest offset of the parameters in a response to NT_TRANSACT.
_NT_PLACE = HEADER.size + 1 + 36 + 2
#: Most bytes of parameters and data in one message. Every client has a buffer at least as large as that of Windows
#: 2000.
_ROOM = 16384


@dataclass
class Series(Answer):
    """A response in several messages."""

    parts: list[Answer] = field(default_factory=list)


#: Response to a later part of a transaction that is still incomplete: none.
SILENT = Answer()


@dataclass
class Pending:
    """A transaction of which parts are still missing."""

    transaction: Transaction
    total_parameters: int
    total_data: int
    command: int
    missing: int


@command(0x25)
@command(0x32)
def transaction(connection: Connection, message: Message, block: Block) -> Answer:
    """Handle SMB_COM_TRANSACTION and SMB_COM_TRANSACTION2."""
    values = block.unpack("HHHHBBHIHHHHHBB")
    total_parameters, total_data, max_parameters, max_data = values[:4]
    parameter_count, parameter_place, data_count, data_place, setup_count = values[9:14]
    setup = block.words[28 : 28 + 2 * setup_count]
    if len(setup) < 2 * setup_count:
        raise NtError(Status.INVALID_SMB)
    name = message.fields(block).text() if block.command == 0x25 else ""
    parameters = bytearray(total_parameters)
    data = bytearray(total_data)
    _copy(parameters, 0, message.packet, parameter_place, parameter_count)
    _copy(data, 0, message.packet, data_place, data_count)
    whole = Transaction(message, setup, name, bytes(parameters), bytes(data), max_parameters, max_data)
    missing = total_parameters + total_data - parameter_count - data_count
    if missing > 0:
        pending = Pending(whole, total_parameters, total_data, block.command, missing)
        connection.pending[(message.pid, message.mid)] = pending
        return Answer()
    return _run(connection, whole, block.command)


@command(0x26)
@command(0x33)
def secondary(connection: Connection, message: Message, block: Block) -> Answer:
    """Handle a further part of a transaction. The response follows the last part."""
    pending = connection.pending.get((message.pid, message.mid))
    if pending is None:
        raise NtError(Status.INVALID_SMB)
    values = block.unpack("HHHHHHHH")
    whole = pending.transaction
    parameters = bytearray(whole.parameters)
    data = bytearray(whole.data)
    _copy(parameters, values[4], message.packet, values[3], values[2])
    _copy(data, values[7], message.packet, values[6], values[5])
    whole.parameters = bytes(parameters)
    whole.data = bytes(data)
    pending.missing -= values[2] + values[5]
    if pending.missing > 0:
        return SILENT
    del connection.pending[(message.pid, message.mid)]
    return _run(connection, whole, pending.command)


@command(0xA0)
def nt_transact(connection: Connection, message: Message, block: Block) -> Answer:
    """Handle SMB_COM_NT_TRANSACT, for owners and access lists.

    The lab has no notifications and no file system controls. The supported functions fit into one message, so a
    transaction in parts is refused.
    """
    values = block.unpack("BHIIIIIIIIBH")
    total_parameters, total_data, max_parameters, max_data = values[2:6]
    parameter_count, parameter_place, data_count, data_place, setup_count, function = values[6:]
    handler = NT_TRANSACTIONS.get(function)
    if handler is None or (parameter_count, data_count) != (total_parameters, total_data):
        raise NtError(Status.NOT_SUPPORTED)
    if max(parameter_count, data_count) > len(message.packet):
        raise NtError(Status.INVALID_SMB)

    parameters = bytearray(total_parameters)
    data = bytearray(total_data)
    _copy(parameters, 0, message.packet, parameter_place, parameter_count)
    _copy(data, 0, message.packet, data_place, data_count)
    setup = block.words[38 : 38 + 2 * setup_count]
    outcome = handler(
        connection, Transaction(message, setup, "", bytes(parameters), bytes(data), max_parameters, max_data)
    )
    told = outcome.parameters
    content = outcome.data
    place = _NT_PLACE + -_NT_PLACE % 4
    data_place = place + len(told) + -len(told) % 4
    words = bytes(3) + struct.pack(
        *("<IIIIIIIIB", len(told), len(content), len(told), place, 0, len(content), data_place, 0, 0)
    )
    return Answer(words, bytes(place - _NT_PLACE) + told + bytes(-len(told) % 4) + content, outcome.status)


def _copy(target: bytearray, at: int, packet: bytes, place: int, count: int) -> None:
    part = packet[place : place + count]
    if len(part) < count or at + count > len(target):
        raise NtError(Status.INVALID_SMB)
    target[at : at + count] = part


def _run(connection: Connection, whole: Transaction, number: int) -> Answer:
    if len(whole.setup) < 2:
        # A call by name alone belongs to LAN Manager's remote API from before NT.
        raise NtError(Status.NOT_SUPPORTED)
    (function,) = struct.unpack_from("<H", whole.setup)
    handler = (PIPE_TRANSACTIONS if number == 0x25 else TRANSACTIONS2).get(function)
    if handler is None:
        raise NtError(Status.NOT_SUPPORTED)
    outcome = handler(connection, whole)
    return Series(status=outcome.status, parts=_parts(outcome, connection.server.weather.room(_ROOM)), words=b"")


def _parts(outcome: Outcome, room: int) -> list[Answer]:
    """Split a response into messages: the parameters first, then as much data as fits."""
    parts: list[Answer] = []
    told_parameters = told_data = 0
    while not parts or told_parameters < len(outcome.parameters) or told_data < len(outcome.data):
        parameters = outcome.parameters[told_parameters : told_parameters + room]
        data = outcome.data[told_data : told_data + room - len(parameters)]
        place = _PLACE + -_PLACE % 4
        data_place = place + len(parameters) + -len(parameters) % 4

        words = struct.pack(
            "<HHHHHHHHHBB",
            len(outcome.parameters),
            len(outcome.data),
            0,
            len(parameters),
            place,
            told_parameters,
            len(data),
            data_place if data else 0,
            told_data,
            0,
            0,
        )
        body = bytes(place - _PLACE) + parameters + bytes(-len(parameters) % 4 if data else 0) + data
        parts.append(Answer(words, body))
        told_parameters += len(parameters)
        told_data += len(data)

    return parts
