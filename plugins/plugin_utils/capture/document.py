# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The text of a capture file. Pure.

The format is YAML, and only grows: readers ignore keys that they do not know. These are the keys at the top::

    capture     the version of the format: 1
    updates     the keys of the updates that the run was about
    accounts    who logged on (connection), and who runs Setup (setup)
    servers     by name; controller says whether a server is a domain controller
    left_out    only in older captures: servers of which there is nothing, with the reason
    answers     the entries, one for each request

Every entry has ``server``. Most have ``at``, the time of the answer by the control node's clock. The other keys depend
on the request, and are listed here as request -> answer::

    command line    program -> exit_code; output and errors, with a row for each line; page, the code page
    WMI             wmi (a query, or Class.Method), namespace, keys, arguments -> instances or result, in which a
                    reference to another instance has only its key; fault and said if WMI has refused
    cmdlet          cmdlet, parameters -> objects; warnings; errors with type, reason, category, id, text; failed
    directory       search (the filter), base, scope, attributes -> result (LDAP's code); entries with dn, attributes
    SMB or RPC      asked (see below), of (the key, service, log or path) -> answer, which is null for what does not
                    exist; fault, a Windows error code, if the registry has refused

The connection ``mailops.exchange.rpc`` uses a command line only where there is no call. Only text files are captured
with their content. These are the values of ``asked``, with their ``answer``::

    registry        values with name, type, data; keys, the names of the subkeys
    service         state, start_type
    services        all services, with name, state, display_name
    processes       name, number
    events          time, source, id, type, strings, computer; the request may be limited by sources and ids
    file            size, modified, folder (whether it is one)
    folder          the same for each name in the folder
    text            the lines of a text file
    version         the version of a program
    held            whether a program has the file open
    drive           the free bytes
    clock           the server's own time, in seconds since 1970
    start           when Windows was started
    administrators  the members of that local group
    rights          whether the account of the connection is an administrator

``M000000000000`` stands for a marker that differs in each session. A value for which YAML has no type is a mapping
with the key ``is``, and these further keys::

    object          type, text (how it is displayed), properties
    enumeration     type, text, number
    datetime        text; so have date, time, interval and guid
    timespan        seconds
    table           pairs
    bytes           count; the bytes themselves are not kept
    certificate     thumbprint, subject, names, ends
"""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from typing import Any

import yaml

from .anonymise import anonymise_entry, learn_names, merge_entries
from .answer_entries import Entry
from .known_words import words
from .pseudonyms import Pseudonymiser

VERSION = 1
FIRST_LINE = "# What servers answered to mailops.exchange, for `python -m lab replay`"
"""First line of every capture, by which captures are recognised."""
_HEADER = f"""{FIRST_LINE}
#
# Names, domains, addresses and identifiers are replaced, each always by the same one. Other words are removed, unless
# they are words of Windows or Exchange. Read the file before you share it. You can change or remove anything: the
# replay only lacks that part.
---
"""


@dataclass
class Captured:
    """Text of a capture file, with figures about its content."""

    text: str
    servers: int
    questions: int
    replaced: int


def write(
    entries: Iterable[Entry],
    *,
    hosts: Mapping[str, Sequence[str]],
    names: Iterable[str] = (),
    secrets: Iterable[str] = (),
    about: Mapping[str, Any] | None = None,
    controllers: Iterable[str] = (),
    accounts: Mapping[str, str] | None = None,
) -> Captured:
    """Return the capture file for these entries.

    ``hosts``: each host of the inventory with its other names and addresses; ``names``: other texts known to be names;
    ``about``: keys that are written above the entries unchanged; ``controllers``: hosts that are domain controllers;
    ``accounts``: names of accounts by their purpose.
    """
    controllers = frozenset(controllers)
    known_words = words()
    secrets = sorted(filter(None, set(secrets)))
    pseudonymiser = Pseudonymiser(known_words, servers=hosts, secrets=secrets)
    for name in [*names, *(other for others in hosts.values() for other in others)]:
        pseudonymiser.learn_names_in(name)
        pseudonymiser.learn_name(name)

    order = {host: position for position, host in enumerate(hosts)}
    entries = sorted(merge_entries(entries), key=lambda entry: order.get(entry["server"], len(order)))
    learn_names(pseudonymiser, known_words, entries)
    written = [_with_output_lines(anonymise_entry(pseudonymiser, known_words, entry)) for entry in entries]

    pseudonyms = {host: pseudonymiser.replace_in_text(host) for host in hosts}
    queried_hosts = {entry["server"] for entry in entries} & hosts.keys()
    head = {
        "capture": VERSION,
        **(about or {}),
        "accounts": {purpose: pseudonymiser.replace_in_text(name) for purpose, name in (accounts or {}).items()},
        "servers": {pseudonyms[host]: {"controller": host in controllers} for host in hosts if host in queried_hosts},
    }
    lines = [_HEADER, _yaml(head), "answers:\n", *(_yaml([entry]) for entry in written)]
    return Captured("".join(lines), len(queried_hosts), len(written), pseudonymiser.replacement_count)


def _with_output_lines(entry: Entry) -> Entry:
    """Split the output of a program into a list of lines, because every blank in them counts."""
    rows = {name: entry[name].split("\n") for name in ("output", "errors") if isinstance(entry.get(name), str)}
    return {**entry, **rows}


def _yaml(content: Any) -> str:
    dumper: Any = getattr(yaml, "CSafeDumper", yaml.SafeDumper)
    return str(yaml.dump(content, Dumper=dumper, sort_keys=False, allow_unicode=True, width=100000))
