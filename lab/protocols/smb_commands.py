# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tables of the commands and transactions that the SMB server supports.

The modules that handle them fill the tables.
"""

from collections.abc import Callable
from dataclasses import dataclass

lazy from .smb_connection import Connection
lazy from .smb_packet import Answer, Block, Message

Command = Callable[["Connection", "Message", "Block"], "Answer"]


@dataclass
class Transaction:
    """A complete transaction: setup words, parameters, data, and the size limits of its response."""

    message: Message
    setup: bytes
    name: str
    parameters: bytes
    data: bytes
    max_parameters: int
    max_data: int


@dataclass
class Outcome:
    """The response to a transaction."""

    parameters: bytes = b""
    data: bytes = b""
    status: int = 0


Handler = Callable[["Connection", Transaction], Outcome]

COMMANDS: dict[int, Command] = {}
#: Subcommands of SMB_COM_TRANSACTION2 by number.
TRANSACTIONS2: dict[int, Handler] = {}
#: Subcommands of SMB_COM_TRANSACTION (named pipes) by number.
PIPE_TRANSACTIONS: dict[int, Handler] = {}
#: Functions of SMB_COM_NT_TRANSACT by number.
NT_TRANSACTIONS: dict[int, Handler] = {}


def command(number: int) -> Callable[[Command], Command]:
    """Register the function that handles a command."""

    def register(function: Command) -> Command:
        COMMANDS[number] = function
        return function

    return register


def transaction2(number: int) -> Callable[[Handler], Handler]:
    """Register the function that handles a subcommand of TRANSACTION2."""

    def register(function: Handler) -> Handler:
        TRANSACTIONS2[number] = function
        return function

    return register


def nt_transaction(number: int) -> Callable[[Handler], Handler]:
    """Register the function that handles a function of NT_TRANSACT."""

    def register(function: Handler) -> Handler:
        NT_TRANSACTIONS[number] = function
        return function

    return register


def pipe_transaction(number: int) -> Callable[[Handler], Handler]:
    """Register the function that handles a transaction on a named pipe."""

    def register(function: Handler) -> Handler:
        PIPE_TRANSACTIONS[number] = function
        return function

    return register
