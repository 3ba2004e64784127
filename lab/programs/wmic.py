# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The program ``wmic`` of Server 2003: a few classes, ``get`` only.

It waits for ever if its input has no end ([V]), so ``<nul`` is necessary. Lines end with CR CR LF ([R]).
"""

import re
from collections.abc import Callable, Sequence

from ..errors import Win32Error
from ..shell.call import Call, program
from ..windows import answer_faults, wmi
from ..windows.balancing import wmi_nodes
from ..windows.wmi import Moment
from .tasklist import csv_row, processes
from .wql import QueryError, Record, parse

COMMAND = re.compile(
    r"\s*(?:path\s+)?(?P<alias>\w+)(?:\s+where\s+(?P<where>\"[^\"]*\"|\([^)]*\)|\S+))?\s+(?P<verb>get|list|call)\b(?P<rest>.*)$",
    re.IGNORECASE | re.DOTALL,
)
CONDITION = re.compile(r"""(\w+)\s*(=|<>|!=|\blike\b)\s*(?:'([^']*)'|"([^"]*)"|(\S+))""", re.IGNORECASE)
END = "\r\r\n"
FAILED = -2147217406  # 0x80041002 WBEM_E_NOT_FOUND [R]
DENIED = -2147217405  # 0x80041003 WBEM_E_ACCESS_DENIED [V, WMI's constants]
INVALID_QUERY = -2147217385  # 0x80041017 WBEM_E_INVALID_QUERY [R]


def _listed(call: Call) -> list[Record]:
    """Return Win32_Process, including wmic itself."""
    return [
        {
            "Caption": row.image,
            "CommandLine": (row.process.command if row.process else "") or row.image,
            "CreationDate": Moment(row.process.started if row.process else call.world.clock.time).cim,
            "Name": row.image,
            "ProcessId": str(row.pid),
            "WorkingSetSize": str(row.memory),
        }
        for row in processes(call, "wmic.exe")
    ]


def _computer(call: Call) -> list[Record]:
    return [{"Domain": call.world.domain, "Name": call.host.computer_name, "NumberOfProcessors": "2"}]


def _file(call: Call, where: str) -> list[Record]:
    """Return the CIM_DataFile whose name the condition gives, with doubled backslashes."""
    found = CONDITION.search(where)
    if found is None or found[1].lower() != "name":
        return []
    path = next(part for part in found.groups()[2:] if part is not None).replace("\\\\", "\\")
    entry = call.disk.find(path)
    return [] if entry is None or entry.is_dir else [wmi.in_words(wmi.file(path, entry))]


def _of(class_: str) -> Callable[[Call], list[Record]]:
    """Return a function that returns the instances of a class as text."""
    return lambda call: [wmi.in_words(each) for each in wmi.CLASSES[wmi.COMMON][class_][1](call.host)]


#: wmic's aliases of classes.
SHORT = {
    "group": "win32_group",
    "logicaldisk": "win32_logicaldisk",
    "ntevent": "win32_ntlogevent",
    "os": "win32_operatingsystem",
    "qfe": "win32_quickfixengineering",
    "service": "win32_service",
}
ALIASES: dict[str, Callable[[Call], list[Record]]] = {
    **{class_: _of(class_) for class_ in wmi.CLASSES[wmi.COMMON]},
    **{alias: _of(class_) for alias, class_ in SHORT.items()},
    "microsoftnlb_node": lambda call: wmi_nodes(call.host),
    "process": _listed,
    "win32_process": _listed,
    "computersystem": _computer,
    "win32_computersystem": _computer,
}
FILES = ("datafile", "cim_datafile")


def _changing(argv: Sequence[str]) -> bool:
    return any(word.lower() in ("call", "set", "create", "delete") for word in argv)


@program("wmic", changing=_changing, systems=("server2003",))
def wmic(call: Call) -> int:
    """Run ``wmic ALIAS [where CONDITION] get NAMES [/value|/format:list|/format:csv]``."""
    source = call.streams.source
    if not source.ends:
        call.shell.timer.hang()
    text = re.sub(r"/(?:namespace|node|user|password|interactive|locale):\S+", "", call.raw, flags=re.IGNORECASE)
    found = COMMAND.match(text)
    if found is None or found["verb"].lower() != "get":
        call.err(call.text("wmic.alias", text=call.raw.strip()) + "\r\n")
        return 44135

    alias = found["alias"].lower()
    where = (found["where"] or "").strip()
    if where[:1] in ('"', "(") and len(where) > 1:
        where = where[1:-1]

    if alias in FILES:
        records = _file(call, where)
    elif alias in ALIASES:
        try:
            fits = parse(where) if where else None
        except QueryError:
            call.err(call.text("wmic.query", text=call.host.computer_name) + "\r\n")
            return INVALID_QUERY
        records = [record for record in ALIASES[alias](call) if fits is None or fits(record)]
    else:
        call.err(call.text("wmic.alias", text=found["alias"]) + "\r\n")
        return 44135

    rest, form = _format(found["rest"])
    wanted = [name.strip() for name in rest.split(",") if name.strip() and name.strip() != "*"]
    if not records:
        call.err(call.text("wmic.none") + "\r\n")
        return 0

    known = {name.lower(): name for name in records[0]}
    if any(name.lower() not in known for name in wanted):
        call.err(call.text("wmic.query", text=call.host.computer_name) + "\r\n")
        return FAILED

    names = sorted((known[name.lower()] for name in wanted), key=str.lower) if wanted else sorted(known.values())
    try:
        told = answer_faults.instances(
            call.host, _class(alias), [{name: each[name] for name in names} for each in records]
        )
    except Win32Error:
        call.err(call.text("wmic.denied", text=call.host.computer_name) + "\r\n")
        return DENIED

    if not told:
        call.err(call.text("wmic.none") + "\r\n")
        return 0
    _print(call, form, [name for name in names if name in told[0]], [wmi.in_words(each) for each in told])
    return 0


def _class(alias: str) -> str:
    """Return the class of an alias."""
    return {"datafile": wmi.FILES, "process": "win32_process"}.get(alias, SHORT.get(alias, alias))


def _format(rest: str) -> tuple[str, str]:
    """Split ``NAMES /value`` into the names and the output format."""
    names, slash, switch = rest.partition("/")
    switch = switch.strip().strip('"').lower()
    if not slash:
        return names, "table"
    return names, "csv" if switch == "format:csv" else "list" if switch in ("value", "format:list") else "table"


def _print(call: Call, form: str, names: list[str], records: list[Record]) -> None:
    if form == "list":
        for record in records:
            call.out(END + END + "".join(f"{name}={record[name]}{END}" for name in names))
        call.out(END + END)
    elif form == "csv":
        call.out(END + csv_line(["Node", *names]))
        for record in records:
            call.out(csv_line([call.host.computer_name, *(record[name] for name in names)]))
    else:
        widths = [max(len(name), *(len(record[name]) for record in records)) + 2 for name in names]
        for cells in [names, *([record[name] for name in names] for record in records)]:
            call.out("".join(f"{cell:<{width}}" for cell, width in zip(cells, widths, strict=True)) + END)
        call.out(END)


def csv_line(cells: Sequence[str]) -> str:
    """Return a row of ``/format:csv``: a field has quotes only if it contains a comma."""
    return ",".join(csv_row([cell]) if "," in cell else cell for cell in cells) + END
