# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A runspace pool of the endpoint: PowerShell's remoting protocol without its transport.

Order and shape of the messages: responses recorded from Windows Server 2016 [V].
"""

import uuid
from collections import deque
from collections.abc import Iterator
from typing import Any

from psrpcore import CreatePipelineEvent, PSRPPayload, ServerPipeline, StreamType
from psrpcore.types import (
    ErrorCategory,
    ErrorCategoryInfo,
    ErrorRecord,
    NETException,
    PSInvocationState,
    PSVersion,
)

from ..protocols.connections import Reset
from .calls import Calls
from .cmdlets import bind, unknown
from .common import Cmdlet
from .error_records import Problem
from .message_numbers import Numbers
from .objects import Thing, write
from .organization import Organization, Server
from .runspaces import AnsweringPool
from .typed_parameters import pair_up

#: Length of a fragment's header: two numbers of eight bytes, a byte of flags, the length of the data.
_HEAD = 21
_NO_LANGUAGE = "The syntax is not supported by this runspace. This can occur if the runspace is in no-language mode."
_NAMESPACES = {
    "ManagementObjectNotFoundException": "Microsoft.Exchange.Configuration.Tasks.",
    "LocalizedException": "Microsoft.Exchange.Data.Common.",
    "ArgumentException": "System.",
    "InvalidOperationException": "System.",
    "NoExchangeRoleInstalledException": "Microsoft.Exchange.Monitoring.",
    "AmDbActionWrapperException": "Microsoft.Exchange.Cluster.Replay.",
    "AmDbMoveMoveSuppressedException": "Microsoft.Exchange.Cluster.Replay.",
    "AmDbMoveMoveSuppressedBlackoutException": "Microsoft.Exchange.Cluster.Replay.",
}
# Identifiers of PowerShell's own errors. For parameters, the name of the cmdlet follows [V: seen in 7.6].
_IDS = {
    "CommandNotFoundException": "CommandNotFoundException",
    "ParseException": "ScriptsNotAllowed",
    "ParameterBindingException": "NamedParameterNotFound",
    "ParameterBindingArgumentTransformationException": "ParameterArgumentTransformationError",
}
POOL = ""
"""The target of messages that belong to no pipeline."""


class Pool:
    """The runspace pool of one shell.

    ``allowed``: the cmdlets of the account's roles, or None for all. ``numbers``: the message counter of the pool's
    process.
    """

    def __init__(
        self,
        organization: Organization,
        here: Server,
        allowed: set[str] | None,
        calls: Calls | None = None,
        *,
        full: bool = False,
        numbers: Numbers | None = None,
    ) -> None:
        self.organization = organization
        self.here = here
        self._allowed = allowed
        self._calls = calls or Calls()
        self._full = full
        versions = {
            "PSVersion": PSVersion("5.1.20348.2849"),
            "PSEdition": "Desktop",
            "CLRVersion": PSVersion("4.0.30319.42000"),
            "WSManStackVersion": PSVersion("3.0"),
        }
        self._pool = AnsweringPool(numbers or Numbers(here.name), {"PSVersionTable": versions})
        self._queues: dict[str, deque[bytes]] = {}
        self._room = 0
        self.ended: set[str] = set()
        """Pipelines whose last message is in their queue."""
        self.lost: set[str] = set()
        """Pipelines whose next response is lost."""

    def take(self, target: str, data: bytes, room: int) -> None:
        """Process what the client sent to a target, and queue the responses in pieces of at most ``room`` bytes."""
        pipeline = uuid.UUID(target) if target else None
        if pipeline is not None and pipeline not in self._pool.pipeline_table:
            ServerPipeline(self._pool, pipeline)
        self._room = room
        self._pool.receive_data(PSRPPayload(data, StreamType.default, pipeline))
        while event := self._pool.next_event():
            if isinstance(event, CreatePipelineEvent):
                self._run(self._pool.pipeline_table[event.pipeline_id], event.pipeline)
            # Each message is split separately, so that no client has to wait for it because the previous one was long.
            self._drain(room)

    def stop(self, target: str, room: int) -> None:
        """Stop a pipeline if it is still running, and queue a last message for its client."""
        pipeline = self._pool.pipeline_table.pop(uuid.UUID(target), None)
        if pipeline is not None and pipeline.state == PSInvocationState.Running:
            pipeline.stop()
            self.ended.add(target)
            self._drain(room)

    def waiting(self, target: str) -> bool:
        """Return whether there is data to send to a target."""
        return bool(self._queues.get(target))

    def send(self, target: str, room: int) -> Iterator[bytes]:
        """Yield the next fragments for a target from its queue: as many as fit, and at least one."""
        queue = self._queues.get(target, deque())
        first = True
        while queue and (first or len(queue[0]) <= room):
            # The pool's last state is sent in a separate response [V].
            if target == POOL and not first and len(queue) == 1:
                return
            first = False
            room -= len(queue[0])
            yield queue.popleft()

    def _drain(self, room: int) -> None:
        while payload := self._pool.data_to_send(room):
            target = str(payload.pipeline_id).upper() if payload.pipeline_id else POOL
            queue = self._queues.setdefault(target, deque())
            data = payload.data
            while data:
                length = _HEAD + int.from_bytes(data[_HEAD - 4 : _HEAD], "big")
                queue.append(data[:length])
                data = data[length:]

    def _run(self, pipeline: ServerPipeline, asked: Any) -> None:
        text = "; ".join(_to_text(command) for command in asked.commands)
        coming = self._calls.begin(text)
        target = str(pipeline.pipeline_id).upper()
        changes = not text.lower().startswith(("get-", "test-")) and "-whatif" not in text.lower()
        if coming.fate == "refuse":
            coming.end(failed=True, changes=False)
            raise Reset
        if coming.fate == "drop":
            self.lost.add(target)
        self.organization.refresh()
        # Windows does not announce that a pipeline has started; psrpcore has no public method that stays silent.
        pipeline._change_state(PSInvocationState.Running, emit=False)

        def work() -> None:
            results = cmdlet.run(self.organization, self.here, parameters)
            told = coming.change(self.organization, self.here, self._who(asked), parameters, results)
            failed = self._put_out(pipeline, asked, told)
            coming.end(failed=failed, changes=changes)

        try:
            cmdlet, parameters = self._bind(asked)
        except Problem as problem:
            self._put_out(pipeline, asked, iter([problem]))
            coming.end(failed=True, changes=changes)
            return
        if cmdlet.slow:
            self.organization.apart(work)
        else:
            work()

    def _put_out(self, pipeline: ServerPipeline, asked: Any, results: Iterator[Thing | Problem]) -> bool:
        """Send the results of a cmdlet, unless its client has stopped it. Return whether the cmdlet has failed."""
        failed = False
        try:
            for thing in results:
                if pipeline.state != PSInvocationState.Running:
                    break
                if isinstance(thing, Problem):
                    failed = True
                    self._write_problem(pipeline, thing, asked)
                else:
                    pipeline.write_output(write(thing, full=self._full))
        except Problem as problem:
            failed = True
            self._write_problem(pipeline, problem, asked)
        if pipeline.state == PSInvocationState.Running:
            pipeline.complete()
        self.ended.add(str(pipeline.pipeline_id).upper())
        self._drain(self._room)
        return failed

    def _write_problem(self, pipeline: ServerPipeline, problem: Problem, asked: Any) -> None:
        """Send an error record. An error of PowerShell itself also ends the pipeline."""
        record = _record(problem, self._who(asked), self.organization, self.here)
        if problem.kind in _IDS:
            pipeline._change_state(PSInvocationState.Failed, error=record)
        else:
            pipeline.write_error(record.Exception, record.CategoryInfo, None, record.FullyQualifiedErrorId)

    @staticmethod
    def _who(asked: Any) -> str:
        return str(getattr(asked.commands[0], "command_text", "")) if asked.commands else ""

    def _bind(self, asked: Any) -> tuple[Cmdlet, dict[str, Any]]:
        if any(command.is_script for command in asked.commands):
            raise Problem("ParseException", _NO_LANGUAGE, 17)
        if len(asked.commands) != 1:
            raise Problem("NotSupportedException", "The lab plays one cmdlet in a pipeline, not several.", 11)
        command = asked.commands[0]
        if self._allowed is not None and command.command_text.lower() not in {name.lower() for name in self._allowed}:
            raise unknown(command.command_text)
        return bind(command.command_text, pair_up(command.parameters), self.here)


def _to_text(command: Any) -> str:
    """Return a command as an administrator would type it."""
    words = [str(command.command_text)]
    for name, value in pair_up(command.parameters):
        listed = ",".join(map(str, value)) if isinstance(value, list) else value
        given = "" if value is True else f":${str(value).lower()}" if value is False else f" {listed}"
        words.append(f"-{name}{given}" if name else str(value))
    return " ".join(words)


def _record(problem: Problem, cmdlet: str, organization: Organization, here: Server) -> ErrorRecord:
    """Return an error record in Exchange's form [V: quoted in public reports; the hash is arbitrary]."""
    exception = NETException(Message=problem.text, HResult=-2146233088)
    name = _NAMESPACES.get(problem.kind, "System.Management.Automation.") + problem.kind
    exception.PSObject.type_names = [name, "System.Exception", "System.Object"]
    exception.PSObject.to_string = f"{name}: {problem.text}"
    category = ErrorCategoryInfo(
        Category=ErrorCategory(problem.category), Activity=cmdlet, Reason=problem.kind, TargetName="", TargetType=""
    )
    identifier = problem.name or _IDS.get(problem.kind)
    if identifier is not None and problem.kind.startswith("Parameter"):
        identifier = f"{identifier},{cmdlet}"
    if identifier is None:
        now = organization.now
        origin = f"Server={here.name.upper()},RequestId={uuid.uuid4()},TimeStamp={now.month}/{now.day}/{now.year}"
        identifier = f"[{origin}] [FailureCategory=Cmdlet-{problem.kind}] 4D8C5D5D,{cmdlet.replace('-', '')}"
    return ErrorRecord(Exception=exception, CategoryInfo=category, FullyQualifiedErrorId=identifier)
