# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Make the command for the next step from the command line that the operator has typed."""

from __future__ import annotations

import re
import shlex
from collections.abc import Collection, Iterator, Sequence
from pathlib import PurePath

from .next_step import CONFIRM, SAME, NextStep
from .scrub import names_secret

_OURS = re.compile(r"(mailops\.exchange\.|.*/mailops/exchange/playbooks/)(\w+)(\.yml)?")
_LIMIT, _USER, _CHECK = ("-l", "--limit"), ("-u", "--user"), ("-C", "--check")
_VARIABLES = ("-e", "--extra-vars")
_STATED = re.compile(r"^((?:-e|--extra-vars=)?stated=.*?)('?)$")
# Options that were only for one playbook. The doctor starts with a single server. From `begin` on, the accounts are in
# the inventory.
_DROPPED = {"begin": _USER, "doctor": _LIMIT}
_OWN_VARIABLES = {
    "begin": ("controller", "server", "trust"),
    "doctor": ("capture",),
    "maintenance": ("maintenance", "maintenance_server"),
    "dress_rehearsal": ("faults", "mishaps", "seed", "rehearsal"),
}


def command_for(step: NextStep, typed: Sequence[str], playbooks: Collection[str] = ()) -> str:
    """Return the command with the options of the typed one. ``playbooks``: its words that name a user's own.

    It is empty for a routine step after a user's own playbook, or after several, because these have their own order.
    """
    arguments = _with_statement(typed, step.to_confirm) if step.to_confirm else list(typed)
    if step.playbook == SAME:
        return command(arguments)
    places = [place for place, word in enumerate(arguments) if place and (word in playbooks or _OURS.fullmatch(word))]
    ours = _OURS.fullmatch(arguments[places[0]]) if len(places) == 1 else None
    if not places or (step.is_routine and not ours):
        return ""
    prefix, current, suffix = ours.groups("") if ours else ("mailops.exchange.", "", "")
    arguments[places[0]] = f"{prefix}{step.playbook}{suffix}"
    arguments = [word for place, word in enumerate(arguments) if place not in places[1:]]

    dropped_options = [*_CHECK, *_DROPPED.get(current, ())]
    if step.limit is not None:
        dropped_options += _LIMIT
    dropped_variables = [*_OWN_VARIABLES.get(current, ()), *(each.partition("=")[0] for each in step.variables)]
    if step.playbook in ("doctor", CONFIRM):
        # A confirmation is for one update.
        dropped_variables.append("stated")
    if step.playbook == CONFIRM:
        # It logs on to no server.
        arguments = [word for word in arguments if word not in ("-k", "--ask-pass")]
    arguments = list(_without(arguments, dropped_options, dropped_variables))

    if step.limit:
        arguments += ["--limit", ",".join(step.limit)]
    for variable in step.variables:
        arguments += ["-e", variable]
    if step.check_mode:
        arguments.append("--check")
    return command(arguments)


def _with_statement(arguments: Sequence[str], gates: Sequence[str]) -> list[str]:
    """Return the arguments with a statement on these gates. If there is one already, it is extended."""
    named = " ".join(gates)
    if any(_STATED.search(each) for each in arguments):
        return [_STATED.sub(rf"\1 {named}\2", each) for each in arguments]
    return [*arguments, "-e", f"stated='YOUR NAME: {named}'"]


def _without(arguments: Sequence[str], dropped: Sequence[str], variables: Sequence[str] = ()) -> Iterator[str]:
    """Yield the arguments without these options and their values, and without these variables."""
    words = iter(arguments)
    for word in words:
        if _CHECK[0] in dropped and _is(word, _CHECK):
            if word.startswith("--") or word == _CHECK[0]:
                continue
            word = word.replace("C", "")
        name, separator, value = _split_option(word)
        if name not in (*dropped, *_VARIABLES):
            yield word
            continue
        given = value if separator else next(words, "")
        if name in _VARIABLES and given.partition("=")[0] not in variables:
            yield from [word] if separator else [word, given]


def _split_option(word: str) -> tuple[str, bool, str]:
    """Return an option and its value, if both are in the same word: --limit=ex1, -lex1."""
    if word.startswith("--"):
        name, separator, value = word.partition("=")
        return name, bool(separator), value
    return word[:2], len(word) > 2, word[2:]


def _is(word: str, option: tuple[str, str]) -> bool:
    """Return whether a word is this option without a value, alone or among others: -kC."""
    return word == option[1] or re.fullmatch(rf"-[bCDkKJv]*{option[0][1]}[bCDkKJv]*", word) is not None


def quote_word(word: str) -> str:
    """Return a word for the shell. If it contains single quotes, put it in double ones, as a person would."""
    return f'"{word}"' if "'" in word and not re.search(r'["$`\\!]', word) else shlex.quote(word)


def command(arguments: Sequence[str]) -> str:
    """Return a command line to copy. Variables with the name of a secret are replaced by ``...``."""
    shown, variables = [PurePath(arguments[0]).name], False
    for argument in arguments[1:]:
        given = variables or argument.startswith((f"{_VARIABLES[1]}=", _VARIABLES[0]))
        shown.append("..." if given and names_secret(argument) and "@" not in argument[:4] else quote_word(argument))
        variables = argument in _VARIABLES
    return " ".join(shown)
