# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The variables of the role awx_setup: the forms that each accepts, by the role's argument specs."""

import re
from collections.abc import Iterator, Mapping, Sequence
from datetime import UTC
from typing import Any
from zoneinfo import ZoneInfo

from .dates import InvalidDate
from .spec import Setting, options_of
from .values import is_boolean, read
from .window import Recurring, read_start

ROLE = "awx_setup"
_UPDATE = f"{ROLE}_update"
_TEAMS = f"{ROLE}_teams"
_SCHEDULE = f"{ROLE}_schedule"
_DELAY = f"{ROLE}_delay"
_RRULE_WEEKDAYS = ("MO", "TU", "WE", "TH", "FR", "SA", "SU")
_EARLIEST_PATCH_TUESDAY = 8
_EXPECTED_BY_TYPE_OR_NAME = {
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
    mistakes = [mistake for name, value in variables.items() for mistake in _mistakes_in(options_of(ROLE)[name], value)]
    is_delayed, _mistakes = read(options_of(ROLE)[_DELAY], variables.get(_DELAY))
    if is_delayed and str(variables.get(_SCHEDULE)).startswith("DTSTART"):
        mistakes.append(f"{_DELAY} cannot move a rule that begins with DTSTART; expected the later dates in that rule.")
    return mistakes


def convert(value: Any, name: str, delay: bool = False) -> Any:
    """Return a valid variable in the form that AWX takes. ``delay``: the schedule is one week later."""
    if name == _SCHEDULE and value:
        return _schedule_rule(str(value), delay=delay)
    return _convert(options_of(ROLE)[name], value)


def _schedule_rule(written: str, *, delay: bool = False) -> str:
    """Return AWX's rule for the first such day after each Patch Tuesday. Raises InvalidDate.

    A rule cannot count from another day, so it lists the seven dates that are possible. AWX requires ``INTERVAL`` and a
    time zone [V, awx/api/serializers.py: validate_rrule]. The first date is fixed, so that a rerun changes nothing.
    """
    if written.startswith("DTSTART"):
        return written
    start_time = read_start(written)
    if not isinstance(start_time, Recurring) or start_time.weekday is None:
        raise InvalidDate("it has no day of the week")
    if not isinstance(start_time.zone, ZoneInfo) and start_time.zone != UTC:
        raise InvalidDate("it has no name of a time zone")
    start = f"20260101T{start_time.clock:%H%M%S}"
    start_part = f"DTSTART:{start}Z" if start_time.zone == UTC else f"DTSTART;TZID={start_time.zone}:{start}"
    days_after_tuesday = (start_time.weekday - _RRULE_WEEKDAYS.index("TU")) % 7 or 7
    if delay:
        days_after_tuesday += 7
    earliest_day = _EARLIEST_PATCH_TUESDAY + days_after_tuesday
    month_days = ",".join(str(day) for day in range(earliest_day, earliest_day + 7))
    weekday = _RRULE_WEEKDAYS[start_time.weekday]
    return f"{start_part} RRULE:FREQ=MONTHLY;INTERVAL=1;BYDAY={weekday};BYMONTHDAY={month_days}"


def _mistakes_in(setting: Setting, value: Any) -> Iterator[str]:
    if not value and not setting.default:
        return
    if not _has_expected_type(setting, value):
        expected = _EXPECTED_BY_TYPE_OR_NAME.get(setting.name) or _EXPECTED_BY_TYPE_OR_NAME[setting.type]
        yield f"{setting.name} is {_describe_type(value)}; expected {expected}."
    elif setting.name == _SCHEDULE:
        try:
            _schedule_rule(str(value))
        except InvalidDate as error:
            reason = f": {error}" if str(error) else ""
            yield f"{setting.name} is invalid{reason}; expected {_EXPECTED_BY_TYPE_OR_NAME[setting.name]}."
    elif setting.choices and not {*_convert(setting, value)} <= {*setting.choices}:
        yield f"{setting.name} has an unknown name; expected {', '.join(setting.choices)}."
    elif setting.options:
        if unknown_keys := [str(key) for key in value if key not in setting.options]:
            yield f"{setting.name} has {' and '.join(unknown_keys)}; expected {', '.join(setting.options)}."
        for key in value:
            if key in setting.options:
                yield from _mistakes_in(setting.options[key], value[key])


def _has_expected_type(setting: Setting, value: Any) -> bool:
    if setting.type == "dict":
        return isinstance(value, Mapping)
    if setting.type == "bool":
        return is_boolean(value)
    if setting.type == "int":
        return bool(re.fullmatch(r"[0-9]{1,9}", str(value)))
    accepts_list = setting.type == "list" or setting.name == _UPDATE
    if accepts_list and _is_list(value):
        return all(map(_is_text, value))
    return _is_text(value)


def _convert(setting: Setting, value: Any) -> Any:
    if setting.options:
        return {key: _convert(setting.options[key], item) for key, item in (value or {}).items()}
    if setting.type != "list":
        return ", ".join(map(str, value)) if _is_list(value) else str(value or "")
    if not _is_list(value):
        # The modules of awx.awx split a text at its commas, too. The name of a team may contain one.
        text = str(value or "")
        value = [text] if setting.name.startswith(_TEAMS) else [item.strip() for item in text.split(",")]
    return [str(item) for item in value if item != ""]


def _is_list(value: Any) -> bool:
    return isinstance(value, Sequence) and not isinstance(value, str | bytes)


def _is_text(value: Any) -> bool:
    """Return whether a value can be a name. YAML makes a number of 2026."""
    return isinstance(value, str | int | float) and not isinstance(value, bool) and bool(str(value).strip())


def _describe_type(value: Any) -> str:
    if isinstance(value, Mapping):
        return "a mapping"
    if _is_list(value):
        return "a list" if all(map(_is_text, value)) else "a list with an item that is not a text"
    if isinstance(value, bool):
        return str(value).lower()
    if not str(value or "").strip():
        return "blank"
    return "a text" if isinstance(value, str) else "a number or date"
