# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""WMI of a host over WS-Management, with typed fields."""

import re
from collections.abc import Mapping
from dataclasses import dataclass
from functools import partial
from typing import Any

from ...wmi_fields import Row, rows
from .requests import COMMON, Ask, ask_with_longer_retry, call, query

_CLASS = re.compile(r"SELECT .+? FROM (\w+)")


@dataclass(frozen=True)
class Wmi:
    """Client for queries and methods that change nothing. ``ask`` sends a request."""

    ask: Ask
    host: str

    def read(self, wql: str, *, namespace: str = COMMON, slow: bool = False, has_fallback: bool = False) -> list[Row]:
        """Return the instances that a SELECT finds, with typed fields.

        ``slow``: the query may take minutes. ``has_fallback``: the caller has another source, so a slow query fails.
        """
        class_ = _CLASS.match(wql)[1]  # type: ignore[index]
        return rows(class_, self.host, query(self.ask, wql, namespace=namespace, slow=slow, has_fallback=has_fallback))

    def call(self, class_: str, method: str, arguments: Mapping[str, str | bool], **options: Any) -> Row:
        """Return the result of a method that changes nothing. ``options``: see ``requests.call``."""
        return Row(
            f"{class_}.{method}",
            self.host,
            call(partial(ask_with_longer_retry, self.ask), class_, method, arguments, **options),
        )
