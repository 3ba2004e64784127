# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find the odd answers that a run can get, and check how a run with such an answer ends.

The data that a run reads are taken from the lab's journal of an undisturbed run, and from the lab's own tables. The
source of the collection is not used.
"""

import os
import re
import signal
import sys
import traceback
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass, field
from functools import cache
from pathlib import Path
from tempfile import TemporaryDirectory
from types import FrameType
from typing import Any
from unittest.mock import patch

from ansible.errors import AnsibleError
from ansible_collections.mailops.exchange.lab.estate.loader import complete
from ansible_collections.mailops.exchange.lab.shell.call import PROGRAMS
from ansible_collections.mailops.exchange.lab.tables import table
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.errors import HostError
from ansible_collections.mailops.exchange.tests.support.estates.topologies import ESTATES, extra
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import Bench, Ended, bench
from ansible_collections.mailops.exchange.tests.support.sessions.direct_calls import DirectCalls

Fault = dict[str, Any]

#: Topologies with modern servers.
TODAY = ("today's server", "availability group", "2013 client access", "edge")
#: Changes to a whole answer, to a part of it, and to the output of a program.
WHOLE: tuple[Fault, ...] = ({"do": "missing"}, {"do": "refused"})
PART: tuple[Fault, ...] = (
    {"do": "missing"},
    {"do": "null"},
    {"do": "other"},
    {"do": "other", "value": ["Unknown", "Other"]},
)
PRINTED: tuple[Fault, ...] = (*WHOLE, {"do": "other"}, {"do": "exit", "code": 1})
#: Moment from which answers are odd (at once, in maintenance, after the restart) -> a call by which the journal shows
#: it.
SINCE = {"": "", "out": r"^Set-ServerComponentState|^sc (?:pause|stop)", "restart": r"\bshutdown\b"}
#: More often than any run sends a request.
ALWAYS = 9999
#: Seconds after which a run counts as hanging. The longest run takes about ten.
PATIENCE = 240

_SELECT = re.compile(r"WMI SELECT (.+?) FROM (\w+)", re.IGNORECASE)
_KEY = re.compile(r'reg query "([^"]+)"', re.IGNORECASE)
_COMMAND = re.compile(r"(?:^|[(&|]\s*)(\w+)(?:\.exe)?(?=\s)", re.IGNORECASE)
#: Signs of a message that was not written for people.
_PYTHON = re.compile(
    r"Unexpected failure|Traceback|(?:^|: )'[^' ]*'\s*$|"
    r"\b(?:Assertion|Attribute|Index|Key|Name|OS|Recursion|Runtime|Type|Unicode\w*|Value|ZeroDivision)Error\b",
    re.MULTILINE,
)


class Hangs(BaseException):
    """A run does not end."""


@dataclass
class Tried:
    """A run with an odd answer."""

    run: Ended | None
    violations: list[dict[str, Any]] = field(default_factory=list)
    errors: list[str] = field(default_factory=list)
    """Tracebacks of Python errors in actions."""
    raised: dict[str, str] = field(default_factory=dict)
    """Message of each error that the collection has raised -> the line that raised it."""
    final: dict[str, Any] = field(default_factory=dict)
    """Final state of the servers."""
    struck: int = 0
    where: str = ""

    def wrong(self, usual: dict[str, Any]) -> str:
        """Return what is wrong with the end of the run, or an empty text. ``usual``: see `undisturbed`."""
        if self.run is None:
            return f"hangs at {self.where}"
        problems = [f"{each['host']}: {each['what']}" for each in self.run.record["problems"]]
        if self.errors or any(_PYTHON.search(each) for each in problems):
            return f"Python error: {problems}"
        if self.violations:
            return f"{self.run.outcome}, and {self.violations[0]['host']}: {self.violations[0]['what']}"
        if self.run.outcome == "done":
            return "" if self.final == usual else f"done, and differs: {_differences(self.final, usual)}"
        return "" if problems else f"{self.run.outcome} without a word"


def _differences(found: dict[str, Any], usual: dict[str, Any]) -> dict[str, Any]:
    return {
        host: {key: value for key, value in found[host].items() if value != usual[host].get(key)}
        for host in found
        if found[host] != usual[host]
    }


def _final(lab: Bench) -> dict[str, Any]:
    """Return the final state of the servers, as the referee reports it."""
    final = lab.world.referee.report()["final"]
    return {name: final[name] for name in lab.world.hosts}


def _where(frame: FrameType | None) -> str:
    """Return the innermost line of the collection in a stack, except for the modules with its errors."""
    while frame is not None:
        _before, own, path = frame.f_code.co_filename.partition("/exchange/plugins/")
        if own and not path.endswith("/errors.py"):
            return f"plugins/{path}:{frame.f_lineno}"
        frame = frame.f_back
    return "?"


@contextmanager
def _watched(tried: Tried) -> Iterator[None]:
    """Record the traceback of a Python error in an action, which Ansible only turns into a failed task."""
    do = DirectCalls.do

    def caught(calls: DirectCalls, *arguments: Any) -> dict[str, Any]:
        try:
            return do(calls, *arguments)
        except AnsibleError:
            raise
        except Exception as error:
            tried.errors.append(traceback.format_exc())
            raise AnsibleError(f"Unexpected failure during module execution: {error!r}") from error

    def alarm(unused: int, frame: FrameType | None) -> None:
        tried.where = _where(frame)
        raise Hangs

    made = HostError.__init__

    def raised(problem: HostError, message: str, **more: Any) -> None:
        tried.raised[message] = _where(sys._getframe())
        made(problem, message, **more)

    before = signal.signal(signal.SIGALRM, alarm)
    signal.alarm(PATIENCE)
    try:
        with patch.object(DirectCalls, "do", caught), patch.object(HostError, "__init__", raised):
            yield
    finally:
        signal.alarm(0)
        signal.signal(signal.SIGALRM, before)


def drive(name: str, faults: list[Fault], folder: Path) -> Tried:
    """Update a topology with odd answers."""
    tried = Tried(None)
    estate = complete({"speed": 0, **ESTATES[name]})
    with bench(estate, folder, faults=faults, extra=extra(name), imitated=True) as lab:
        try:
            with _watched(tried):
                tried.run = lab.run()
                lab.settle()
        except Hangs:
            return tried
        # Errors of the lab itself do not count as errors of the collection.
        assert lab.lab.trouble == []
        tried.violations, tried.final = lab.world.referee.report()["violations"], _final(lab)
        tried.struck = sum(fault.struck for fault in lab.world.faults.faults)
    return tried


@cache
def undisturbed(name: str) -> tuple[dict[str, Any], tuple[Fault, ...]]:
    """Return the final state after an undisturbed run, and the odd answers that the run could have got."""
    estate = complete({"speed": 0, **ESTATES[name]})
    with (
        TemporaryDirectory() as folder,
        # The next run must not find what the control node has cached about these servers.
        patch.dict(os.environ, ANSIBLE_HOME=f"{folder}/.ansible"),
        bench(estate, Path(folder), extra=extra(name), imitated=True) as lab,
    ):
        run = lab.run()
        lab.settle()
        assert run.outcome == "done", run.record["problems"]
        return _final(lab), tuple(_odd(lab, run))


def _odd(lab: Bench, run: Ended) -> Iterator[Fault]:
    """Yield every odd answer that the run could have got."""
    hosts = list(lab.world.hosts)
    last: dict[tuple[str, str, str], int] = {}
    forms: dict[tuple[str, str, str], tuple[Fault, ...]] = {}
    changing = set()
    for number, call in enumerate(run.calls):
        for (host, source, part), possible in _read(lab, call, hosts):
            last[host, source, part], forms[host, source, part] = number, possible
            if call["changes"]:
                changing.add(source)
    for (host, source, part), possible in forms.items():
        for moment, sign in SINCE.items():
            if sign and (host not in hosts or last[host, source, part] < _first(run, sign)):
                continue
            for form in possible:
                # An account that has lost the right to return a server to service cannot do so.
                if not (sign and source in changing and form["do"] == "refused"):
                    since = {"after": moment} if moment else {}
                    yield {"host": host, "on": f"answer {source} {part}".strip(), **form, **since, "times": ALWAYS}


def _first(run: Ended, sign: str) -> int:
    """Return the position of the first matching call in the journal."""
    found = (number for number, call in enumerate(run.calls) if re.search(sign, call["call"]))
    return next(found, len(run.calls))


def _read(
    lab: Bench, call: dict[str, Any], hosts: list[str]
) -> Iterator[tuple[tuple[str, str, str], tuple[Fault, ...]]]:
    """Yield the sources and parts that a call reads, each with the possible odd answers."""
    tables = table("answers")
    host, text = call["host"], call["call"]
    if call["channel"] == "shell":
        cmdlet = text.partition(" ")[0]
        # A cmdlet without a name concerns all servers.
        named = [each for each in hosts if re.search(rf" {each}\b", text, re.IGNORECASE)]
        for about in named or hosts:
            yield (about, cmdlet, ""), WHOLE
            yield from (((about, cmdlet, each), PART) for each in tables["cmdlets"][cmdlet])
    elif call["channel"] == "ldap" and text.startswith("search"):
        yield (host, "ldap", ""), WHOLE
        yield from (((host, "ldap", each), PART) for each in tables["ldap"])
    elif found := _SELECT.match(text):
        yield (host, found[2], ""), WHOLE
        yield from (((host, found[2], each.strip()), PART) for each in found[1].split(","))
    elif call["channel"] == "winrm":
        registry = lab.world.machines[host].registry
        for key in (each for each in _KEY.findall(text) if registry.exists(each)):
            yield (host, key, ""), WHOLE
            yield from (((host, key, f"/v {each}"), PART) for each in registry.values(key) if each)
        for program in _COMMAND.findall(text):
            if program.lower() in PROGRAMS:
                yield (host, f"{program.lower()}.exe", ""), PRINTED
