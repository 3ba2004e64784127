# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Add the file of the playbook ``catalogue`` to the collection's own catalogue: ``add_releases.py FILE``."""

import re
import sys
from datetime import date
from pathlib import Path
from typing import Any

import yaml

CATALOGUE = Path(__file__).parents[2] / "plugins/plugin_utils/exchange/data/security_updates.yml"


def with_releases(text: str, guide: dict[str, Any]) -> str:
    """Return the catalogue with the published updates and their date. Raises ValueError if a person has to decide."""
    if unclear := [row for row in guide.get("unclear", []) if not row.get("product", "").startswith("server")]:
        raise ValueError(f"Add these updates by hand first, and delete them from the file: {unclear}")
    releases = yaml.safe_load(text)["releases"]
    known = {build for release in releases.values() for build in release["packages"]}
    months: dict[str, dict[str, str]] = {}
    # A known build stays without its KB number: that would change its key, which approvals and state files contain.
    for build, row in guide["exchange"].items():
        if build not in known:
            months.setdefault(row["month"], {})[build] = row["kb"]
    for month, packages in sorted(months.items()):
        name = f"exchange-{month}-su"
        listed = ", ".join(f"{build}: {kb}" for build, kb in packages.items())
        if name in releases or len({build.rpartition(".")[0] for build in packages}) < len(packages):
            raise ValueError(f"{month} has more than one release. Add these by hand first: {listed}")
        second_week = (date.fromisoformat(f"{month}-{day:02}") for day in range(8, 15))
        tuesday = next(day for day in second_week if day.weekday() == 1)
        text += f"  {name}:\n    date: {tuesday}\n    packages: {{{listed}}}\n"
    return re.sub(r"(?m)^checked: (.*)$", lambda old: f"checked: {max(old[1], guide['checked'])}", text)


if __name__ == "__main__":
    if len(sys.argv) != 2:
        sys.exit(__doc__)
    try:
        published = yaml.safe_load(Path(sys.argv[1]).read_text(encoding="utf-8"))["security_update_guide"]
        CATALOGUE.write_text(with_releases(CATALOGUE.read_text(encoding="utf-8"), published), encoding="utf-8")
    except (OSError, ValueError) as error:
        sys.exit(str(error))
