# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The variables of the role awx_setup: the forms that each accepts, by the role's argument specs."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping, Sequence
from datetime import UTC
from typing import Any
from zoneinfo import ZoneInfo

from .dates import InvalidDate
from .spec import Setting, options_of
from .values import is_truth
from .window import Recurring, read_start

ROLE = "awx_setup"
_UPDATE, _TEAMS, _SCHEDULE = f"{ROLE}_update", f"{ROLE}_teams", f"{ROLE}_schedule"
_RULE_DAYS = ("MO", "TU", "WE", "TH", "FR", "SA", "SU")
_EARLIEST_PATCH_TUESDAY = 8
_EXPECTED = {
    "str": "a text",
    "list": "a name, or a list of names",
    "dict": "a mapping",
    "bool": "true or false",
    f"{ROLE}_approval_timeout": "a number of seconds, or 0 for no timeout",
    f"{ROLE}_forks": "a whole number",
    _UPDATE: "the key of an update, or a list of keys",
    _SCHEDULE: "day, time and time zone, such as Wednesday 09:00 Europe/Berlin, or a rule that begins with DTSTART",
}


def find_mistakes(variables: Mapping[str, Any]) -> list[str]:
    """Return a sentence for each mistake in the variables. No value is shown, because some are secret."""
    return [mistake for name, value in variables.items() for mistake in _mistakes(options_of(ROLE)[name], value)]


def convert(value: Any, name: str) -> Any:
    """Return a valid variable in the form that AWX takes."""
    return _schedule_rule(str(value)) if name == _SCHEDULE and value else _convert(options_of(ROLE)[name], value)


def _schedule_rule(written: str) -> str:
    """Return AWX's rule for the first such day after each Patch Tuesday. Raises InvalidDate.

    A rule cannot count from another day, so it lists the seven dates that are possible. AWX requires ``INTERVAL`` and a
    time zone [V, awx/api/serializers.py: validate_rrule]. The first date is fixed, so that a rerun changes nothing.
    """
    if written.startswith("DTSTART"):
        return written
    rule = read_start(written)
    if not isinstance(rule, Recurring) or rule.weekday is None:
        raise InvalidDate("it has no day of the week")
    if not isinstance(rule.zone, ZoneInfo) and rule.zone != UTC:
        raise InvalidDate("it has no name of a time zone")
    start = f"20260101T{rule.clock:%H%M%S}"
    first = _EARLIEST_PATCH_TUESDAY + ((rule.weekday - _RULE_DAYS.index("TU")) % 7 or 7)
    return (
        f"DTSTART{f':{start}Z' if rule.zone == UTC else f';TZID={rule.zone}:{start}'} RRULE:FREQ=MONTHLY;INTERVAL=1;"
        f"BYDAY={_RULE_DAYS[rule.weekday]};BYMONTHDAY={','.join(map(str, range(first, first + 7)))}"
    )


def _mistakes(rules: Setting, value: Any) -> Iterator[str]:
    if not value and not rules.default:
        return
    if not _fits(rules, value):
        yield f"{rules.name} is {_form(value)}; expected {_EXPECTED.get(rules.name) or _EXPECTED[rules.type]}."
    elif rules.name == _SCHEDULE:
        try:
            _schedule_rule(str(value))
        except InvalidDate as error:
            yield f"{rules.name} is invalid{f': {error}' if str(error) else ''}; expected {_EXPECTED[rules.name]}."
    elif rules.choices and not {*_convert(rules, value)} <= {*rules.choices}:
        yield f"{rules.name} has an unknown name; expected {', '.join(rules.choices)}."
    elif rules.options:
        if unknown := [str(key) for key in value if key not in rules.options]:
            yield f"{rules.name} has {' and '.join(unknown)}; expected {', '.join(rules.options)}."
        for key in (key for key in value if key in rules.options):
            yield from _mistakes(rules.options[key], value[key])


def _fits(rules: Setting, value: Any) -> bool:
    if rules.type == "dict":
        return isinstance(value, Mapping)
    if rules.type == "bool":
        return is_truth(value)
    if rules.type == "int":
        return bool(re.fullmatch(r"[0-9]{1,9}", str(value)))
    several = rules.type == "list" or rules.name == _UPDATE
    return all(map(_is_text, value)) if several and _is_list(value) else _is_text(value)


def _convert(rules: Setting, value: Any) -> Any:
    if rules.options:
        return {key: _convert(rules.options[key], each) for key, each in (value or {}).items()}
    if rules.type != "list":
        return ", ".join(map(str, value)) if _is_list(value) else str(value or "")
    if not _is_list(value):
        # As the modules of awx.awx read a text. The name of a team has always been taken whole.
        text = str(value or "")
        value = [text] if rules.name.startswith(_TEAMS) else [each.strip() for each in text.split(",")]
    return [str(each) for each in value if each != ""]


def _is_list(value: Any) -> bool:
    return isinstance(value, Sequence) and not isinstance(value, str | bytes)


def _is_text(value: Any) -> bool:
    """Return whether a value can be a name. YAML makes a number of 2026."""
    return isinstance(value, str | int | float) and not isinstance(value, bool) and bool(str(value).strip())


def _form(value: Any) -> str:
    if isinstance(value, Mapping):
        return "a mapping"
    if _is_list(value):
        return "a list" if all(map(_is_text, value)) else "a list with an item that is not a text"
    if isinstance(value, bool):
        return str(value).lower()
    return "blank" if not str(value or "").strip() else "a text" if isinstance(value, str) else "a number or date"
