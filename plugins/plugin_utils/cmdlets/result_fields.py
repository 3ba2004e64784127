# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The one place that reads the objects of Exchange's cmdlets: each field by its kind, or not at all.

    for queue in shell.read("Get-Queue", Server="ex1"):
        queue["MessageCount"]            # a whole number. Raises NotKnown, with what could not be read and where
        queue.value("MessageCount")      # None where it is not known: for what nothing depends on

data/fields.yml lists the fields with their kinds; ``hosts/typed_fields`` says what the kinds mean.
"""

from collections.abc import Mapping, Sequence
from functools import cache
from pathlib import Path
from typing import Any

from ..hosts import typed_fields as common
from ..hosts.typed_fields import NotKnown

__all__ = ["Answer", "NotKnown", "fields", "parse_results"]

_ROLE_IS_MISSING = "the account lacks a management role (Organization Management has all)"


@cache
def fields() -> dict[str, dict[str, str]]:
    """Return cmdlet -> field -> kind (data/fields.yml)."""
    return common.table(Path(__file__).with_name("data") / "fields.yml")


class Answer(common.Answer):
    """One object of a cmdlet. ``server``: the server that has run the cmdlet."""

    def __init__(self, cmdlet: str, server: str, properties: Mapping[str, Any]) -> None:
        """No field is checked before it is read."""
        super().__init__(cmdlet, f"{cmdlet} on {server}", properties, fields()[cmdlet])

    @property
    def about(self) -> str:
        """The name of the thing that the object describes, as an administrator knows it."""
        names = (self._found.get(field) for field in (*list(self._fields)[:2], "Name", "Identity"))
        return next((str(name) for name in names if isinstance(name, str) and name), "an object")

    def _remedy(self, name: str) -> str:
        command = f"{self._source} | Format-List {name}"
        return f"run {command} in the Exchange Management Shell; if that shows it, {_ROLE_IS_MISSING}"


def parse_results(cmdlet: str, server: str, objects: Sequence[Any]) -> tuple[list[Answer], int]:
    """Return the objects of a cmdlet, and how many were left out because they do not name their thing.

    Raises NotKnown if no object names its thing: then the output is not empty, but has another form.
    """
    answers = [Answer(cmdlet, server, values) for values in objects if isinstance(values, Mapping)]
    named = [answer for answer in answers if answer.has_name]
    if objects and not named:
        key = next(iter(fields()[cmdlet]))
        raise NotKnown(
            f"{cmdlet} on {server} returned an unexpected format: its objects have no {key}",
            remedy=f"run {cmdlet} in the Exchange Management Shell; if it shows {key}, {_ROLE_IS_MISSING}",
        )
    return named, len(objects) - len(named)
