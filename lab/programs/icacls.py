# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The programs ``icacls`` and ``takeown``, for access lists and owners of files.

Arguments: [V] Microsoft's reference of Windows' commands and the programs' own help. A listing, its last line, and
takeown's messages of success: [V, captured outputs]. Exit codes: 0, and after a failure the error's code for icacls
[R], 1 for takeown [U]. icacls follows a link unless ``/l`` is given [V, its reference]; takeown, too [U]. Server 2003
has icacls with Service Pack 2, without ``/inheritance`` [R]. ``/setowner`` is a separate form, which takes no file by
force [V, icacls' own help]: it requires the right to change the owner.
"""

import re
from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass, field, replace

from ..errors import Win32Error
from ..shell.call import Call, program
from ..shell.filesystem import split_last
from ..windows import identities, rights
from ..windows.rights import Ace, Rights
from ..windows.systems import TODAY

INVALID_PARAMETER = 87
NONE_MAPPED = 1332
_CHANGING = ("/grant", "/deny", "/inheritance", "/remove", "/save", "/setowner")
#: Sets of rights by their letters, then single rights [V, the reference; R for the numbers of W].
_SETS = {"F": rights.FULL, "M": rights.MODIFY, "RX": rights.READ_EXECUTE, "R": 0x120089, "W": 0x100116, "N": 0}
_SINGLE = {
    "DE": rights.DELETE,
    "RC": rights.READ_CONTROL,
    "WDAC": rights.WRITE_DAC,
    "WO": rights.WRITE_OWNER,
    "S": 0x100000,
    "GR": rights.GENERIC_READ,
    "GW": rights.GENERIC_WRITE,
    "GE": rights.GENERIC_EXECUTE,
    "GA": rights.GENERIC_ALL,
    "RD": rights.READ_DATA,
    "WD": rights.WRITE_DATA,
    "AD": rights.APPEND_DATA,
    "REA": 0x8,
    "WEA": 0x10,
    "X": 0x20,
    "DC": rights.DELETE_CHILD,
    "RA": rights.READ_ATTRIBUTES,
    "WA": 0x100,
}
_FLAGS = {"I": rights.INHERITED, "OI": rights.TO_FILES, "CI": rights.TO_FOLDERS, "IO": rights.INHERIT_ONLY}
_ENTRY = re.compile(r"([^:]+):((?:\((?:OI|CI|IO)\))*)\(?([A-Z]+(?:,[A-Z]+)*)\)?", re.IGNORECASE)

#: A change of a file's own rights; the second argument is its whole access list.
Change = Callable[[Rights, Sequence[Ace]], Rights]


class _Refused(Exception):
    """A command line that icacls refuses, with its message and exit code."""

    def __init__(self, said: str, code: int) -> None:
        super().__init__(said)
        self.said = said
        self.code = code


@dataclass
class _Order:
    """The parsed arguments of icacls."""

    changes: list[Change] = field(default_factory=list)
    owner: str = ""
    save: str = ""
    switches: set[str] = field(default_factory=set)


@program(
    "icacls",
    file="%SystemRoot%\\system32\\icacls.exe",
    changing=lambda argv: any(word.lower().startswith(_CHANGING) for word in argv),
)
def icacls(call: Call) -> int:
    """Run ``icacls PATH [/inheritance:e|d|r] [/grant[:r] WHO:RIGHTS ...] [/deny ...] [/remove WHO ...] [/save FILE]``.

    Or ``icacls PATH /setowner WHO``.
    """
    try:
        order = _read(call)
    except _Refused as refused:
        call.complain(refused.said)
        return refused.code

    folder, mask = split_last(call.argv[0])
    paths = [folder + name for name in call.disk.glob(call.argv[0])] if set(mask) & set("*?") else [call.argv[0]]
    if "/t" in order.switches:
        paths = [each for path in paths for each in _tree(call, path)]

    saved = ""
    failed = 0
    code = 0
    for path in paths:
        try:
            saved += _work(call, path, order)
        except Win32Error as problem:
            call.complain(f"{path}: {call.win32(problem.code)}")
            failed = failed + 1
            code = problem.code

    if order.save:
        call.disk.write(order.save, saved.encode("utf-16-le"))
    call.line(call.text("icacls.done", done=len(paths) - failed, failed=failed))
    return code


def _tree(call: Call, path: str) -> Iterator[str]:
    """Yield a path and everything below it; links are not followed [U]."""
    yield path
    if call.disk.is_dir(path) and not call.host.files.entry(path, call.context, itself=True).link:
        for entry in call.disk.entries(path):
            yield from _tree(call, f"{path.rstrip(chr(92))}\\{entry.name}")


def _read(call: Call) -> _Order:
    """Parse the arguments after the path."""
    order = _Order()
    words = list(call.argv[1:])
    if not call.argv:
        raise _Refused(call.text("icacls.parameter", word=""), INVALID_PARAMETER)

    while words:
        word = words.pop(0)
        name, _colon, how = word.lower().partition(":")
        several: list[str] = []
        while name in ("/grant", "/deny", "/remove") and words and not words[0].startswith("/"):
            several.append(words.pop(0))

        if name in ("/q", "/c", "/l", "/t"):
            order.switches.add(name)
        elif name == "/save" and words:
            order.save = words.pop(0)
        elif name == "/setowner" and words and not order.changes:
            order.owner = _who(call, words.pop(0))
        elif order.owner:
            raise _Refused(call.text("icacls.parameter", word=word), INVALID_PARAMETER)
        elif name == "/inheritance" and how in _INHERITANCE and call.host.os in TODAY:
            order.changes.append(_INHERITANCE[how])
        elif name in ("/grant", "/deny") and several:
            order.changes += [_entry(call, each, denies=name == "/deny", anew=how == "r") for each in several]
        elif name == "/remove" and several:
            order.changes += [_removed(_who(call, each)) for each in several]
        else:
            raise _Refused(call.text("icacls.parameter", word=word), INVALID_PARAMETER)

    return order


def _work(call: Call, path: str, order: _Order) -> str:
    """Change, save or show one file, and return its text for /save. Raises Win32Error."""
    files = call.host.files
    context = call.context
    itself = "/l" in order.switches
    files.entry(path, context, itself=itself)
    lineage = files.lineage(path, context, itself=itself)

    def all_changes(own: Rights) -> Rights:
        for change in order.changes:
            own = change(own, rights.access_list(lineage, files.system))
        return own if lineage[-1].is_dir else replace(own, own=tuple(each._replace(flags=0) for each in own.own))

    if order.owner:
        files.change_rights(path, context, rights.WRITE_OWNER, _owned_by(order.owner), itself=itself)
    elif order.changes:
        files.change_rights(path, context, rights.WRITE_DAC, all_changes, itself=itself)
    elif not rights.granted(lineage, files.system, rights.asking(context)) & rights.READ_CONTROL:
        raise Win32Error(rights.ACCESS_DENIED, path)
    aces = rights.access_list(lineage, files.system)
    if not order.changes and not order.save and not order.owner:
        known = {identities.sid_text(each.sid): each.full_name for each in identities.principals(call.world, call.host)}
        for number, ace in enumerate(aces):
            before = " " * len(path) if number else path
            call.line(f"{before} {known.get(ace.sid, ace.sid)}:{_letters(ace)}")
        call.line()
    elif "/q" not in order.switches:
        call.line(call.text("icacls.processed", path=path))
    protected = rights.rights_of(lineage, files.system).protected
    return f"{split_last(path)[1]}\r\n{rights.written(aces, protected=protected)}\r\n"


def _letters(ace: Ace) -> str:
    """Return the rights of an entry as icacls shows them."""
    flags = "".join(f"({name})" for name, flag in _FLAGS.items() if ace.flags & flag)
    mask = rights.FULL if ace.mask == rights.GENERIC_ALL else ace.mask
    together = next((name for name, value in _SETS.items() if value == mask), "")
    single = ",".join(name for name, value in _SINGLE.items() if mask & value)
    return f"{'(DENY)' if ace.denies else ''}{flags}({together or single})"


def _entry(call: Call, text: str, *, denies: bool, anew: bool) -> Change:
    """Return the change that adds ``WHO:(OI)(CI)F``. `anew`: it replaces the account's existing entries."""
    found = _ENTRY.fullmatch(text)
    names = found[3].upper().split(",") if found else [""]
    if found is None or not all(name in _SINGLE or (name in _SETS and len(names) == 1) for name in names):
        raise _Refused(call.text("icacls.parameter", word=text), INVALID_PARAMETER)
    mask = _SETS[names[0]] if names[0] in _SETS else sum(_SINGLE[name] for name in names)
    flags = sum(flag for name, flag in _FLAGS.items() if f"({name})" in found[2].upper())
    made = Ace(_who(call, found[1]), mask, flags, denies)

    def change(own: Rights, unused: Sequence[Ace]) -> Rights:
        others = [each for each in own.own if not (anew and each.sid == made.sid and each.denies == denies)]
        # Entries that deny precede those that allow.
        return replace(own, own=tuple(sorted([*others, made], key=lambda each: not each.denies)))

    return change


def _removed(sid: str) -> Change:
    return lambda own, unused: replace(own, own=tuple(each for each in own.own if each.sid != sid))


def _cut_off(own: Rights, aces: Sequence[Ace]) -> Rights:
    """Disable inheritance, and turn inherited entries into the file's own (``/inheritance:d``)."""
    inherited = (each._replace(flags=each.flags & ~rights.INHERITED) for each in aces[len(own.own) :])
    return own if own.protected else replace(own, own=(*own.own, *inherited), protected=True)


_INHERITANCE: dict[str, Change] = {
    "e": lambda own, aces: replace(own, protected=False, kept=None),
    "d": _cut_off,
    "r": lambda own, aces: replace(own, protected=True),
}


def _owned_by(owner: str) -> Callable[[Rights], Rights]:
    """Return the change of the owner. Inherited CREATOR OWNER entries still apply to the previous owner."""
    return lambda own: replace(own, owner=owner, creator=own.creator or own.owner)


def _who(call: Call, text: str) -> str:
    """Return an account's identifier from its name, or from the identifier itself after a star."""
    if re.fullmatch(r"\*S-1(-\d+)+", text, re.IGNORECASE):
        return text[1:].upper()
    found = identities.by_name(call.world, call.host, text)
    if found is None:
        raise _Refused(f"{text}: {call.win32(NONE_MAPPED)}", NONE_MAPPED)
    return identities.sid_text(found.sid)


@program("takeown", file="%SystemRoot%\\system32\\takeown.exe", changing=True)
def takeown(call: Call) -> int:
    """Run ``takeown /f PATH [/a]``: the new owner is the caller, or the group Administrators with /a."""
    words = [word.lower() for word in call.argv]
    place = words.index("/f") + 1 if "/f" in words else 0
    if not place or place >= len(words) or set(words) - {"/f", "/a", words[place]}:
        call.complain(call.text("takeown.syntax"))
        return 1

    path = call.argv[place]
    user = call.context.user
    to_group = "/a" in words
    if to_group and call.context.token.sids is not None:
        call.complain(call.text("takeown.no_administrator"))
        return 1

    owner = identities.ADMINISTRATORS
    if not to_group:
        own = call.context.token.rights
        owner = own.owner if own else identities.account_sid(call.world, user)

    try:
        # Administrators may take any file, other accounts need the right from the access list.
        wanted = rights.WRITE_OWNER if call.context.token.sids is not None else 0
        call.host.files.change_rights(path, call.context, wanted, _owned_by(owner))
    except Win32Error as problem:
        denied = problem.code == rights.ACCESS_DENIED
        call.complain(call.text("takeown.denied", path=path) if denied else call.text("takeown.none"))
        return 1

    full = call.disk.resolve(path)
    done = call.text("takeown.group", path=full) if to_group else call.text("takeown.user", path=full, user=user)
    call.line(f"\n{done}")
    return 0
