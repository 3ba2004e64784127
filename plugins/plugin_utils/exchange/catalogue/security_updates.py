# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Security updates of Exchange 2013 and later as entries of the catalogue (data/security_updates.yml)."""

from collections.abc import Mapping, Sequence
from datetime import date
from functools import cache
from typing import Any, TypedDict

from ...formats.update import InstallerLog, Update, unknown_update
from ...updates.kinds import has_four_part_build, kind_of
from ...updates.security import describe_release, newest_keys
from ...updates.versions import build_numbers
from .builds import load_data
from .merging import mapping_in, merge
from .modern_exchange import describe_cumulative_update, product_and_cu, product_of

_SOURCE = "Microsoft's table of build numbers and its CVE records"


@cache
def builtin_entries() -> dict[str, dict[str, Any]]:
    """Return the specific fields of each package by its key; ``with_defaults`` adds the common ones."""
    entries = {}
    for name, release in load_data("security_updates.yml")["releases"].items():
        for build, article in release["packages"].items():
            entry = {"release": name, "kb": article, "result": {"build": build}}
            notes = [{"about": f"released {release['date']}", "sureness": "V", "source": _SOURCE}]
            optional_fields = {field: release[field] for field in ("instead", "why", "afterwards") if field in release}
            key = _package_key(name, build, None if release.get("keys_by_release") else article)
            entries[key] = {**entry, "notes": notes, **optional_fields}
    return entries


def catalogue_date() -> date:
    """Return the day up to which the built-in releases are complete."""
    data = load_data("security_updates.yml")
    release_dates = [release["date"] for release in data["releases"].values()]
    # Of old releases only the month is known.
    return max(day for day in (data["checked"], *release_dates) if isinstance(day, date))


def release_of(build: str) -> str | None:
    """Return the release that brought a build, or None for a cumulative update alone and for an unknown build."""
    return next(
        (str(entry["release"]) for entry in builtin_entries().values() if entry["result"]["build"] == build), None
    )


@cache
def _newest_by_cu() -> dict[tuple[int, ...], dict[str, str]]:
    """Return the last security update of each cumulative update that still gets some, by three parts of the build."""
    entries: dict[str, Update] = {
        key: {
            **unknown_update(key),
            "product": str(product_and_cu(entry["result"]["build"])[0]),
            "release": entry["release"],
            "result": entry["result"],
        }
        for key, entry in builtin_entries().items()
    }
    latest = (entries[key] for key in newest_keys(list(entries.values())))
    return {
        build_numbers(update["result"]["build"])[:3]: {
            "name": str(update["release"]),
            "build": str(update["result"]["build"]),
        }
        for update in latest
    }


def newest_for(build: str | None) -> dict[str, str] | None:
    """Return ``name`` and ``build`` of the last security update for a build, or None if it gets none any more."""
    return _newest_by_cu().get(build_numbers(build)[:3])


def gets_no_more_updates(build: str | None) -> bool:
    """Return whether a build's cumulative update gets no more security updates, while a later one of its product does.

    This is never true for the newest one, because its first security update may be newer than this table.
    """
    product = product_and_cu(build)[0]
    own_cu = build_numbers(build)[:3]
    if own_cu in _newest_by_cu():
        return False
    later_builds = [".".join(map(str, (*cu, 0))) for cu in _newest_by_cu() if cu > own_cu]
    return any(product_of(later_build) == product for later_build in later_builds)


def _package_key(release: str, build: str, article: str | None) -> str:
    """Return the key of a package: ``exchange2019-cu15-kb5128896``."""
    product, update = product_and_cu(build)
    suffix = article.lower() if article else release.removeprefix("exchange-")
    return f"exchange{product}-{str(update).lower()}-{suffix}"


def with_defaults(entry: Mapping[str, Any]) -> dict[str, Any]:
    """Return a security update with all fields that are the same for each, or follow from its build.

    The build determines product and cumulative update, the package's name how it is installed. Any other entry is
    returned as it is.
    """
    if not (has_four_part_build(entry) and kind_of(entry).is_security_update):
        return dict(entry)
    common_fields = dict(load_data("security_updates.yml")["every"])
    del common_fields["commands"], common_fields["log_folders"]
    names = [str(mapping_in(entry, "package").get(key) or "") for key in ("file", "path")]
    product = product_and_cu(entry["result"]["build"])[0]
    cumulative_update = describe_cumulative_update(entry["result"]["build"])
    title = f"{describe_release(str(entry.get('release') or 'security update'))} for {cumulative_update}"
    derived: dict[str, Any] = {
        "title": title[0].upper() + title[1:],
        "product": product,
        "from": [],
        "cumulative_update": cumulative_update,
    }
    # A custom command may write its log to {log}.
    if "command" not in entry:
        derived |= _command_and_log(names, common_fields["log"])
    return dict(merge({**common_fields, **derived}, entry))


def for_file(update: Update, path: str) -> Update:
    """Return a complete entry for a package that a task specifies. A custom command stays as it is."""
    usual_commands = load_data("security_updates.yml")["every"]["commands"].values()
    if update["command"] not in usual_commands or not path.lower().endswith((".exe", ".msp")):
        return update.copy()
    return {**update, **_command_and_log([path], update["log"])}


class _CommandAndLog(TypedDict):
    command: str | None
    log: InstallerLog


def _command_and_log(names: Sequence[str], log: InstallerLog) -> _CommandAndLog:
    """Return ``command`` and ``log`` for the form of a package, which its names show."""
    common_fields = load_data("security_updates.yml")["every"]
    form = "exe" if any(name.lower().endswith(".exe") for name in names) else "msp"
    return {
        "command": common_fields["commands"][form],
        "log": {**log, "folder": common_fields["log_folders"].get(form)},
    }
