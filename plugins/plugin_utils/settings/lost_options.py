# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find the settings in ``-e`` of which Ansible makes no variable. It says nothing of them.

No message quotes a value, or a word that may be the rest of one, because that may be a password.
"""

import re
from collections.abc import Callable, Iterator, Mapping, Sequence
from pathlib import PurePath
from typing import Any

from .check import is_collection_variable
from .run_checks import Problem, run_problem
from .spec import PREFIX, settings
from .values import read
from .written_keys import has_our_prefix

_NAME = re.compile(r"\w[\w-]*+")
_ASSIGNMENT = re.compile(r"\s*+(?P<name>\w[\w-]*+)=(?P<value>.*)", re.DOTALL)
_AFTER_SEPARATOR = re.compile(r"[,;&](\w++)[=:]")
_SUFFIXES_OF_FILES = (".yml", ".yaml", ".json")


def dropped_words(
    words: Sequence[str], is_setting: Callable[[str], bool], is_file: Callable[[str], bool]
) -> Iterator[Problem]:
    """Yield a problem for each word of ``-e NAME=VALUE ...`` that Ansible drops, and that matters to the run."""
    variable = ""
    for word in filter(None, map(str.strip, words)):
        if assignment := _ASSIGNMENT.fullmatch(word):
            variable = assignment["name"]
            if not assignment["value"].startswith(("'", '"')):
                yield from map(_no_variable, filter(is_setting, _AFTER_SEPARATOR.findall(assignment["value"])))
        elif setting := next(filter(is_setting, _NAME.findall(word)), ""):
            # What follows is its value, and needs no problem of its own.
            variable = ""
            yield _no_variable(setting)
        elif is_setting(variable):
            yield run_problem(
                f"The extra variable {variable} has a blank in its value, and Ansible drops what follows it",
                f"""Use two kinds of quotes: -e "{variable}='VALUE'".""",
            )
        elif PurePath(word).suffix in _SUFFIXES_OF_FILES or is_file(word.removeprefix("@")):
            yield run_problem(
                "An option -e names a file that Ansible does not read", "Give each file its own option: -e @FILE."
            )


def _no_variable(setting: str) -> Problem:
    return run_problem(
        f"An option -e names {setting}, but Ansible makes no such variable of it",
        f"Give it its own option, with an equals sign and no blank around that: -e {setting}=VALUE.",
    )


def hidden_keys(extra_vars: Mapping[str, Any]) -> Iterator[tuple[str, Any, Any]]:
    """Yield each setting that is a nested key, or has stray characters in its key: its name, its key and its value."""
    to_search: list[tuple[Any, Any]] = [(None, extra_vars)]
    # An alias repeats a part, and may do so a million times.
    searched: set[int] = set()
    while to_search:
        parent, part = to_search.pop()
        if id(part) in searched:
            continue
        searched.add(id(part))

        if isinstance(part, list):
            to_search += [(parent, item) for item in part]
        elif isinstance(part, Mapping):
            to_search += part.items()
            is_ours = is_collection_variable if parent in (None, "vars") else has_our_prefix
            for key, value in part.items():
                is_variable = part is extra_vars and is_collection_variable(str(key))
                if not is_variable and (name := next(filter(is_ours, _NAME.findall(str(key))), "")):
                    yield name, key, value


def hidden_key(setting: str, place: str) -> Problem:
    """Return the problem of one of the ``hidden_keys``."""
    return run_problem(
        f"This run does not get {setting} from {place}",
        "With -e, only a key of the top level is a variable. Remove the keys above it, such as 'vars:', and whatever"
        " precedes its name in the line.",
    )


def dry_run_without_prefix(value: Any) -> Iterator[Problem]:
    """Yield a problem for ``-e rehearsal=true``. Any other value is the folder of a dress rehearsal."""
    is_asked, mistakes = read(settings()[f"{PREFIX}rehearsal"], value)
    if is_asked and not mistakes:
        yield run_problem(
            "The extra variable rehearsal is no setting, so the run would change servers",
            "For check mode, write --check. If it is a variable of your own, give it another name.",
        )


def ignored_check_mode(place: str) -> Problem:
    """Return the problem of ``check_mode`` on an import of a playbook that changes servers."""
    return run_problem(
        f"Ansible ignores check_mode on import_playbook ({place}), so the run would change servers",
        f"Remove it. For check mode, use --check, or write {PREFIX}rehearsal: true below 'vars:' of the import.",
    )
