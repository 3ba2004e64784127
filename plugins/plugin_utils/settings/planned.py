# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Compare the settings of a user's play with those from which an earlier play has made the plan.

Variables of one play do not reach another. So a setting that only one of them has may be ignored, or half used.

``start_run``, the user's play and ``finish_run`` share no variables, and facts would leak into a second import. So the
plan's result has digests of its settings, and the role compares its own with them. A setting's row in
``settings/table.py`` says which parts read it.
"""

import hashlib
import json
from collections.abc import Iterable, Iterator, Mapping
from typing import Any, TypedDict

from .check import GivenVariable
from .scopes import by_setting, value_of
from .spec import PREFIX, Setting, settings
from .table import Reader, read_by
from .values import is_blank

READ_BEFORE_ROLE = read_by(Reader.START, Reader.CHECKS)
READ_BY_ROLE_AND_OTHERS = read_by(Reader.ROLE_AND_OTHERS)
_NOT_READ_BY_ROLE = read_by(Reader.OTHER)
_CUSTOM_TASKS = ("hooks", "step_tasks")
"""Their keys are compared one by one. A play can add a place, but the plan has checked the files of the others."""
_MAX_SHOWN_LENGTH = 60
_WHERE_SETTINGS_BELONG = "Put such settings into the inventory, or into group_vars next to it, or give them with -e."


class SettingInPlay(TypedDict):
    """A setting as one play has it, without any secret."""

    digest: str
    """Of its value."""
    template: str
    """The digest of its text, if that is a template."""
    shown: str
    place: str


Snapshot = Mapping[str, SettingInPlay]
"""A server's settings that are given, by their name without the prefix. Custom tasks are listed as ``hooks.always``."""


def take_snapshot(variables: Iterable[GivenVariable], written: Mapping[str, Any]) -> dict[str, SettingInPlay]:
    """Return the settings of a server. ``written``: its variables before their templates are evaluated."""
    given = by_setting(variables)
    snapshot = {}
    for name, variable in given.items():
        value = value_of(name, given)
        text = str(written.get(variable.name))
        template = _digest(text) if "{{" in text and name in READ_BEFORE_ROLE else ""
        parts = (
            {f"{name}.{key}": part for key, part in (value or {}).items()} if name in _CUSTOM_TASKS else {name: value}
        )
        for path, part in parts.items():
            if name not in _NOT_READ_BY_ROLE and not is_blank(part):
                snapshot[path] = _describe(settings()[PREFIX + name], part, template, variable.place)
    return snapshot


def differences(planned: Snapshot, in_play: Snapshot, *, play: str = "this play") -> Iterator[tuple[str, str]]:
    """Yield each setting that would be ignored or half used, with a sentence about it."""
    for path in sorted({*planned, *in_play}):
        if _is_mistake(path, planned.get(path), in_play.get(path)):
            later, earlier = _value_and_place(in_play.get(path)), _value_and_place(planned.get(path))
            yield path, f"{PREFIX}{path} is {later} in {play}, but was {earlier} for the plan."


def refusal(sentences: Iterable[str]) -> str:
    """Return why the run is refused for these differences, or an empty text if there is none."""
    listed = " ".join(dict.fromkeys(sentences))
    if not listed:
        return ""
    return (
        f"{listed} Variables of a play or an import, and group_vars next to a playbook, do not reach the other parts"
        f" of the run. {_WHERE_SETTINGS_BELONG}"
    )


def parameters_refusal(parameters: Iterable[tuple[str, str]]) -> str:
    """Return why the run is refused for these roles, each with a setting. Ansible would fail only at the role."""
    sentences = dict.fromkeys(
        f"{name} is a parameter of the role {role}, which takes none." for role, name in parameters
    )
    return " ".join([*sentences, _WHERE_SETTINGS_BELONG])


def _is_mistake(path: str, planned: SettingInPlay | None, in_play: SettingInPlay | None) -> bool:
    name = path.partition(".")[0]
    default = _default_digest(path)
    if (planned["digest"] if planned else default) == (in_play["digest"] if in_play else default):
        return False
    if path == "update" and in_play is None:
        # The role takes that of the plan.
        return False
    if path in READ_BEFORE_ROLE:
        # A template with the time of day has another value whenever it is read.
        is_same_template = planned and in_play and planned["template"] and planned["template"] == in_play["template"]
        return in_play is not None and not is_same_template
    if path in READ_BY_ROLE_AND_OTHERS:
        return True
    if name in _CUSTOM_TASKS:
        return planned is not None
    # The role's play decides, unless the setting has not reached it.
    return in_play is None


def _default_digest(path: str) -> str:
    return "" if "." in path else _digest(_without_secrets(settings()[PREFIX + path], value_of(path, {})))


def _describe(setting: Setting, value: Any, template: str, place: str) -> SettingInPlay:
    # A command line may have a password.
    is_shown = not (setting.secret or "_command" in setting.name) and len(repr(value)) <= _MAX_SHOWN_LENGTH
    digest = _digest(_without_secrets(setting, value))
    return SettingInPlay(digest=digest, template=template, shown=repr(value) if is_shown else "given", place=place)


def _without_secrets(setting: Setting, value: Any) -> Any:
    """Return a value that only tells whether each secret in it is given. Even the digest of one could betray it."""
    if setting.no_log:
        return not is_blank(value)
    if setting.secret and isinstance(value, Mapping):
        return {key: _without_secrets(option, value.get(key)) for key, option in setting.options.items()}
    return value


def _digest(value: Any) -> str:
    return hashlib.sha256(json.dumps(value, sort_keys=True, default=str).encode()).hexdigest()[:16]


def _value_and_place(given: SettingInPlay | None) -> str:
    if given is None:
        return "not set"
    return f"{given['shown']} ({given['place']})" if given["place"] else given["shown"]
