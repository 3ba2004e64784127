# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The catalogue file with Microsoft's published builds: its text, and its parser.

Only dates, builds and KB numbers are read. Names and links are made from these, and are in the file for its readers.
"""

import re
from collections.abc import Mapping, Sequence
from dataclasses import asdict
from datetime import date, timedelta
from pathlib import Path
from typing import Any

import yaml

from ...updates.downloads import article_address
from ...updates.guide import Guide, PublishedUpdate, UnclearRow, WindowsBuild
from ...updates.security import MODERN_PRODUCTS
from .catalogue_file import GUIDE, CatalogueFile, read
from .modern_exchange import MODERN_WINDOWS, describe_cumulative_update, product_of
from .package_folder import key_of_new_update

_HEADER = """\
# Builds from Microsoft's Security Update Guide. The playbook mailops.exchange.catalogue replaces this whole file.
# List it in mailops_exchange_catalogue. It tells what is missing, and never decides what is installed.
#   exchange  the builds that the collection does not know yet, each with the last month in which Microsoft listed it
#   windows   the current build of each Windows Server, and its hotpatches
#   unclear   the entries in Microsoft's documents that are incomplete or contradictory, if there are any
#   since     the date of the collection's own catalogue
#   checked   the date up to which this file is current: the last Patch Tuesday, or Microsoft's later revision
"""
_EXCHANGE_BUILD = r"15\.[012]\.[1-9]\d{2,4}\.(0|[1-9]\d{0,2})"
_WINDOWS_NUMBERS = {name: number for number, name in MODERN_WINDOWS.items()}


def published_update(build: str, kb: str, month: str) -> PublishedUpdate:
    """Return an update with the names that follow from its numbers."""
    return PublishedUpdate(
        key=key_of_new_update(build, kb),
        product=str(product_of(build)),
        cumulative_update=describe_cumulative_update(build),
        kb=kb,
        build=build,
        month=month,
    )


def as_text(guide: Guide) -> str:
    """Return the content of the file. Its date comes last, so that a file which was cut off has none."""
    exchange = {
        update.build: {
            "cumulative_update": update.cumulative_update,
            "kb": update.kb,
            "month": update.month,
            "link": article_address(update.kb),
        }
        for update in guide.exchange
    }
    windows = {
        name: {"build": row.build, "kb": row.kb, "link": article_address(row.kb), "hotpatches": dict(row.hotpatches)}
        for name, row in guide.windows.items()
    }
    content: dict[str, object] = {"exchange": exchange, "windows": windows}
    if guide.unclear:
        content["unclear"] = [{key: value for key, value in asdict(row).items() if value} for row in guide.unclear]
    content |= {"since": str(guide.since), "checked": str(guide.checked)}
    return _HEADER + yaml.safe_dump({GUIDE: content}, sort_keys=False, explicit_start=True)


def newest_guide(paths: Sequence[str], built_in: date, today: date) -> Guide | None:
    """Return the newest published builds in these catalogue files, or None. Raises CatalogueError.

    ``built_in``: the date of the collection's own catalogue.
    """
    guides = []
    for file in (read(path) for path in paths if not Path(path).is_dir()):
        guide = parse_guide(file)
        if guide is None:
            continue
        if guide.checked > today + timedelta(days=1):
            raise file.wrong_value(f"{GUIDE}.checked", "a date that is not in the future is expected")
        if guide.since > built_in:
            why = f"a later release of the collection has written this file, so it lacks the updates after {built_in}"
            raise file.mistake(f"{GUIDE}.since", f"{why}. A file of this release is expected")
        guides.append(guide)
    return max(reversed(guides), key=lambda guide: guide.checked, default=None)


def parse_guide(file: CatalogueFile) -> Guide | None:
    """Return the published builds in a file, or None if it has none. Raises CatalogueError."""
    if GUIDE not in (file.content.data or {}):
        return None
    content = _read_mapping(
        file, GUIDE, file.content.data[GUIDE], ("exchange", "windows", "unclear", "since", "checked")
    )
    exchange = _read_mapping(file, f"{GUIDE}.exchange", content.get("exchange"))
    windows = _read_mapping(file, f"{GUIDE}.windows", content.get("windows"), tuple(_WINDOWS_NUMBERS))
    return Guide(
        since=_read_date(file, f"{GUIDE}.since", content.get("since")),
        checked=_read_date(file, f"{GUIDE}.checked", content.get("checked")),
        exchange=tuple(_exchange_update(file, str(build), row) for build, row in exchange.items()),
        windows={name: _windows_build(file, name, row) for name, row in windows.items()},
        unclear=_unclear_rows(file, content.get("unclear", [])),
    )


def _unclear_rows(file: CatalogueFile, written: Any) -> tuple[UnclearRow, ...]:
    key_path = f"{GUIDE}.unclear"
    if not isinstance(written, list):
        raise file.wrong_value(key_path, "a list is expected")
    products = "|".join(["", *MODERN_PRODUCTS, *_WINDOWS_NUMBERS])
    rows = [_read_mapping(file, key_path, item, ("month", "product", "cumulative_update", "kb")) for item in written]
    return tuple(
        UnclearRow(
            month=_read_month(file, key_path, row.get("month")),
            product=_read_matching(
                file, key_path, row.get("product", ""), products, "a product such as se or server2022"
            ),
            cumulative_update=_read_matching(
                file, key_path, row.get("cumulative_update", ""), r"|RTM|CU\d+", "RTM or a CU such as CU1"
            ),
            kb=_read_kb(file, key_path, row["kb"]) if "kb" in row else "",
        )
        for row in rows
    )


def _exchange_update(file: CatalogueFile, build: str, written: Any) -> PublishedUpdate:
    key_path = f"{GUIDE}.exchange.{build}"
    row = _read_mapping(file, key_path, written, ("cumulative_update", "kb", "month", "link"))
    return published_update(
        build=_read_matching(file, key_path, build, _EXCHANGE_BUILD, "a build such as 15.2.2562.58"),
        kb=_read_kb(file, f"{key_path}.kb", row.get("kb")),
        month=_read_month(file, f"{key_path}.month", row.get("month")),
    )


def _windows_build(file: CatalogueFile, name: str, written: Any) -> WindowsBuild:
    key_path = f"{GUIDE}.windows.{name}"
    row = _read_mapping(file, key_path, written, ("build", "kb", "link", "hotpatches"))
    number = _WINDOWS_NUMBERS[name]

    def build_at(key: str, value: Any) -> str:
        # Without quotes, YAML reads 20348.5870 as a number, and drops the last 0.
        text = value if isinstance(value, str) else file.text(f"{key_path}.{key}", value)
        return _read_matching(
            file, f"{key_path}.{key}", text, rf"{number}\.\d{{1,6}}", f"a build such as {number}.5870"
        )

    hotpatches = {
        _read_kb(file, f"{key_path}.hotpatches", kb): build_at(f"hotpatches.{kb}", build)
        for kb, build in _read_mapping(file, f"{key_path}.hotpatches", row.get("hotpatches", {})).items()
    }
    return WindowsBuild(
        build_at("build", row.get("build")), _read_kb(file, f"{key_path}.kb", row.get("kb")), hotpatches
    )


def _read_mapping(file: CatalogueFile, key_path: str, value: Any, keys: Sequence[str] = ()) -> Mapping[Any, Any]:
    if not isinstance(value, Mapping):
        raise file.wrong_value(key_path, "a mapping is expected")
    for key in value:
        if keys and key not in keys:
            raise file.mistake(f"{key_path}.{key}", f"this key is unknown; {', '.join(keys)} are known")
    return value


def _read_matching(file: CatalogueFile, key_path: str, value: Any, pattern: str, expected: str) -> str:
    if not re.fullmatch(pattern, str(value), re.ASCII):
        raise file.wrong_value(key_path, f"{expected} is expected")
    return str(value)


def _read_kb(file: CatalogueFile, key_path: str, value: Any) -> str:
    return _read_matching(file, key_path, value, r"KB\d{6,7}", "a KB number such as KB5133453")


def _read_month(file: CatalogueFile, key_path: str, value: Any) -> str:
    return _read_matching(file, key_path, value, r"20\d\d-(0[1-9]|1[0-2])", "a month such as 2027-01")


def _read_date(file: CatalogueFile, key_path: str, value: Any) -> date:
    try:
        return date.fromisoformat(str(value))
    except ValueError:
        raise file.wrong_value(key_path, "a date such as 2027-01-12 is expected") from None
