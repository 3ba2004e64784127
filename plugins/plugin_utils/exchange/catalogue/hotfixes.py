# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Hotfixes of Exchange 5.5, 2000 and 2003: the defaults of their entries, and what a plan says about them. Pure.

A short entry has a name such as ``exchange2000-kb123456``, and gets all defaults of its version. A long one has every
required key. It gains nothing that would change its steps or its digest, so the plan names what it lacks.
"""

import re
from collections.abc import Iterator, Mapping
from typing import Any

from ...formats.update import Update
from ...updates.hotfix_log import effective_log_path
from ...updates.kinds import has_four_part_build, kind_of
from ...updates.levels import hotfix_number
from ...updates.procedures import procedure_for, procedure_of
from ...updates.unattended import falls_back_to_operator
from .builds import load_data
from .check import KEYS_OF_NEW_ENTRY
from .merging import mapping_in

_NAME = re.compile(r"exchange(?P<version>55|2000|2003)(?:-sp(?P<service_pack>[0-4]))?-kb(?P<number>[0-9]{6,7}[a-z]?)")
_SAFEGUARDS = {
    "databases": (
        "If the hotfix replaces store.exe, set it to true: the run then waits for the database upgrade, and keeps "
        "virtual servers off nodes without the hotfix. Otherwise set it to false."
    ),
    "returns_early": "Set it to true if the package ends before its installation, as those of Exchange 5.5 do.",
    "restart": "Set it to never, unless the KB article asks for a restart.",
}
"""Keys that a long entry should have if its version has a default for them, with the advice."""


def builtin_defaults(key: str, entry: Mapping[str, Any]) -> dict[str, Any]:
    """Return the defaults of a built-in entry, or nothing if it is no such hotfix."""
    defaults = dict(_table("windows").get(key) or _of_short_entry(key, entry))
    if key in _table("older_than_log_switch"):
        defaults["ignores_log_path"] = True
    return defaults


def site_defaults(key: str, entry: Mapping[str, Any]) -> dict[str, Any]:
    """Return the defaults of a site's own entry, or nothing if it is no such hotfix."""
    is_long = entry.keys() >= KEYS_OF_NEW_ENTRY.keys()
    defaults = _of_long_entry(entry) if is_long else _of_short_entry(key, entry)
    if not defaults:
        return {}
    own_keys = [*entry, "databases"] if entry.get("database_minutes") else list(entry)
    return {**defaults, "own_hotfix": {"is_short": not is_long, "own_keys": own_keys}}


def with_implied_databases(entry: Mapping[str, Any]) -> dict[str, Any]:
    """Return an entry in which a hotfix upgrades the databases if it has an estimate for that."""
    implied = {"databases": True} if _is_old_hotfix(entry) and entry.get("database_minutes") else {}
    return {**implied, **entry}


def _table(name: str) -> Mapping[str, Any]:
    table: Mapping[str, Any] = load_data("hotfixes.yml")[name]
    return table


def _of_version(product: object) -> Mapping[str, Any]:
    defaults: Mapping[str, Any] = _table("versions").get(str(product), {})
    return defaults


def _is_old_hotfix(entry: Mapping[str, Any]) -> bool:
    return kind_of(entry).shown_by == "hotfix" and bool(_of_version(entry.get("product")))


def _of_long_entry(entry: Mapping[str, Any]) -> dict[str, Any]:
    if not _is_old_hotfix(entry):
        return {}
    # ``ignore`` would revoke the site's own phrases.
    log = _of_version(entry["product"])["log"]
    return {"log": {name: phrases for name, phrases in log.items() if name not in ("path", "ignore")}}


def _of_short_entry(key: str, entry: Mapping[str, Any]) -> dict[str, Any]:
    name = _NAME.fullmatch(key)
    if not name or "tasks" in entry or has_four_part_build(entry):
        return {}

    product = next(version for version in _table("versions") if version.replace(".", "") == name["version"])
    identity = {"kind": "hotfix", "product": product}
    if any(entry.get(field, value) != value for field, value in identity.items()):
        return {}

    number = name["number"]
    defaults = {
        **_of_version(product),
        **identity,
        "title": f"Hotfix KB{number} for Exchange {product}",
        "kb": f"KB{number}",
        "result": {"hotfix": f"KB{number}"},
    }
    if name["service_pack"]:
        defaults["from"] = [{"service_pack": int(name["service_pack"])}]

    file = _file_name(entry)
    if not _has_usual_name(product, number, file):
        if _has_name_of_55(product, number, file) and _can_be_proved(entry["package"]):
            defaults["operator_fallback"] = True
        else:
            defaults["command"] = None

    if defaults.get("returns_early"):
        folder = f"Q{number}" if file.upper().startswith("Q") else number
        defaults["log"] = {**defaults["log"], "path": rf"{{exchange}}\{folder}\INSTALL.LOG"}
        defaults["processes"] = list(dict.fromkeys(filter(None, [file, f"Q{number}.exe"])))
    return defaults


def is_named_as_published(update: Update, file: str) -> bool:
    """Return whether a file has a name from which the command of this hotfix follows."""
    name = _NAME.fullmatch(update["id"])
    if not name:
        return False
    product = update["product"]
    return _has_usual_name(product, name["number"], file) or _has_name_of_55(product, name["number"], file)


def _has_usual_name(product: str, number: str, file: str) -> bool:
    # Only this name shows which installer it is [V, KB 817903]. With an older one, /z restarts the computer
    # [V, Q257946].
    return bool(re.fullmatch(rf"Exchange{product.replace('.', '[.]?')}(-.*)?-KB{number}-.*\.exe", file, re.IGNORECASE))


def _has_name_of_55(product: str, number: str, file: str) -> bool:
    # All of these take /s [V, Q257946, Q326322, MS05-029].
    pattern = rf"(Q|Exchange5\.?5-KB){number}(?![0-9]).*\.exe"
    return procedure_of(product).has_sms_installer and bool(re.fullmatch(pattern, file, re.IGNORECASE))


def _can_be_proved(package: Mapping[str, Any]) -> bool:
    """Return whether the entry says enough for a job. An operator may also bring a package, or run it unchecked."""
    path = str(package.get("path") or "")
    if re.match("[A-Za-z]:", path):
        return bool(package.get("sha256")) or package.get("verify") == "size"
    return bool(path)


def _file_name(entry: Mapping[str, Any]) -> str:
    """Return the name of the file that would run, or "". ``package.path`` may be its folder."""
    package = mapping_in(entry, "package")
    end_of_path = re.split(r"[\\/]", str(package.get("path") or ""))[-1]
    return end_of_path if end_of_path.lower().endswith(".exe") else str(package.get("file") or "")


def describe_own_hotfix(update: Update) -> Iterator[str]:
    """Yield the plan's notices on a site's own hotfix: what was assumed, and which safeguards it lacks."""
    if "own_hotfix" not in update:
        return

    key = update["id"]
    own_keys = update["own_hotfix"]["own_keys"]
    if update["own_hotfix"]["is_short"]:
        assumed = [f"{text} ({name})" for name, text in _assumptions(update).items() if name not in own_keys]
        if assumed:
            yield f"Assumed for {key}: {'; '.join(assumed)}. Set these keys if its KB article says otherwise."
    else:
        for name, advice in _SAFEGUARDS.items():
            if name in _of_version(update["product"]) and name not in own_keys:
                yield f"{key}.{name} is not set. {advice}"

    if not effective_log_path(update):
        yield f"{key}.log.path is not set, so a file in use is not noticed. Set it to the installer's log."

    rollup = _table("rollups").get(update["product"])
    if rollup and "requires" not in own_keys and rollup["from"] in update["from"]:
        yield (
            f"{key}.requires is not set. If its KB article asks for the rollup {rollup['title']}, set it to "
            f"[{{update: {rollup['update']}, on: any}}], and otherwise to []."
        )


def _assumptions(update: Update) -> dict[str, str]:
    """Return key -> what its default means."""
    levels = ", ".join(str(level.get("service_pack")) for level in update["from"])
    successes = ", ".join(str(code) for code, meaning in update["exit_codes"].items() if meaning["success"])
    return {
        "from": f"it is for service pack {levels}",
        "command": _describe_command(update),
        "exit_codes": f"it succeeds with {successes}",
        "restart": "it needs no restart" if update["restart"] == "never" else "a restart follows if it asks for one",
        "log": f"it logs to {effective_log_path(update)}",
        "databases": "it upgrades the databases" if update["databases"] else "it upgrades no database",
    }


def _describe_command(update: Update) -> str:
    """Return how the hotfix is installed, and why."""
    if update["command"]:
        return f"it runs as {update['command']}"
    if falls_back_to_operator(update):
        return "an operator installs it, because the check setup_account or package has warned"
    if is_named_as_published(update, _file_name(update)):
        return "an operator installs it, because package.path or package.sha256 is not set"
    article = str(hotfix_number(update))
    names = f"Exchange{update['product']}-{article}-*.exe"
    if procedure_for(update).has_sms_installer:
        names = f"Exchange5.5-{article}*.exe or Q{article.removeprefix('KB')}*.exe"
    return f"an operator installs it, because its file is not named {names}"
