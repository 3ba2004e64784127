# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find the updates of an estate that a host still gets.

In doubt an update is included, because the result serves to find what can never happen.
"""

from typing import Any

from .custom_packages import packages_of
from .limits import Estate
from .without_package import due_without_package

Package = dict[str, Any]


def due(estate: Estate, name: str) -> list[Package]:
    """Return the packages for a host. Each is chosen as if those before it were already installed."""
    host = estate["hosts"][name]
    now = {key: host[key] for key in ("build", "service_pack", "hotfixes")}
    known = packages_of(estate)
    found = []

    for key in [*estate["prerequisites"], *estate["updates"]]:
        package = known[key]
        if package["product"] == "windows":
            wanted = host["os"] in package["os"] and package["hotfix"] not in now["hotfixes"]
        elif "build" in package:
            wanted = now["build"] is not None and _newer(package, now["build"])
        elif package["product"] != host["product"]:
            wanted = False
        elif package["kind"] == "service_pack":
            wanted = package["service_pack"] > now["service_pack"] or "suite" in package or host["reinstall_needed"]
        else:
            wanted = package["hotfix"] not in now["hotfixes"]
        if wanted:
            found.append(package)
            now |= {key: package[key] for key in ("build", "service_pack") if key in package}

    return [*found, *due_without_package(estate, name)]


def _newer(package: Package, build: str) -> bool:
    """Return whether a package is newer than a build and can be installed on it.

    A security update belongs to one cumulative update. A cumulative update replaces all earlier ones, whatever the
    edition.
    """
    brings, has = ([int(part) for part in each.split(".")] for each in (str(package["build"]), build))
    same = 2 if package["kind"] == "cumulative_update" else 3
    return brings[:same] == has[:same] and brings > has
