# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Packages that an estate describes: custom ones, and updates that are newer than the lab.

Missing values are those of the lab's package with the same key, or else the usual ones of its kind.
"""

from typing import Any

from ..exchange.modern_exchange import products
from ..tables import table
from .limits import Estate

#: Names that stand for the newest updates.
NEWEST = ("newest", "exchange-newest-su")
#: Default sizes of packages.
_SIZE = 160 * 2**20
_SMALL = 2**20


def packages_of(estate: Estate) -> dict[str, dict[str, Any]]:
    """Return all packages of an estate, in the form of data/packages.yml."""
    known: dict[str, dict[str, Any]] = table("packages")["packages"]
    return known | own_packages(estate)


def own_packages(estate: Estate) -> dict[str, dict[str, Any]]:
    """Return the packages that the estate itself describes."""
    known: dict[str, dict[str, Any]] = table("packages")["packages"]
    return {key: _whole(key, known.get(key), given) for key, given in (estate.get("packages") or {}).items()}


def releases_of(estate: Estate) -> dict[str, list[str]]:
    """Return names that stand for several packages. Each server gets the package that fits it."""
    found = {name: list(keys) for name, keys in table("packages")["releases"].items()}
    for key, given in (estate.get("packages") or {}).items():
        if given.get("release"):
            keys = found.setdefault(given["release"], [])
            keys += [] if key in keys else [key]
    # The newest updates are those for which the site has packages.
    own = [key for key in estate.get("packages") or {} if key not in (estate.get("prerequisites") or ())]
    newest = own or [key for keys in found.values() for key in keys] + table("packages")["newest"]
    return found | dict.fromkeys(NEWEST, newest)


def _whole(key: str, known: dict[str, Any] | None, given: dict[str, Any]) -> dict[str, Any]:
    own = {name: value for name, value in given.items() if name not in ("release", "by_hand", "directory")}
    if known:
        return {**known, **own}
    kind = given.get("kind", "hotfix")
    product = str(given.get("product", "windows"))

    if kind == "cumulative_update":
        usual = {
            "file": f"{key}\\Setup.exe",
            "size": _SMALL,
            "form": kind,
            "restart": "always",
            "license": "diagnostic_data",
        }
    elif product in products():
        usual = {"file": f"{key}.msp", "size": _SIZE, "hotfix": key, "form": "security_update", "restart": "always"}
    elif product == "windows":
        usual = {"file": f"{key}.msu", "size": _SIZE, "hotfix": key, "os": [], "os_service_packs": [0]}
    else:
        usual = {"file": f"{key}.exe", "size": _SIZE, "hotfix": key, "setup": r"setup\i386\update.exe"}
        usual["from"] = [level["service_pack"] for level in table("products")["products"][product]["levels"]]
        if (product, kind) == ("5.5", "hotfix"):
            usual["form"] = "sms_installer"

    return {"kind": kind, "product": product, "from": [], **usual, **own}
