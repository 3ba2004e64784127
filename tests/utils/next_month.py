# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Add a made-up security update to a copy of the collection: ``next_month.py FOLDER``."""

import sys
from datetime import timedelta
from pathlib import Path

import yaml

FILE = "plugins/plugin_utils/exchange/data/security_updates.yml"


def add_release(collection: Path) -> str:
    """Add three lines, with a package for every cumulative update that has ever had one. Return the release's name."""
    text = (collection / FILE).read_text(encoding="utf-8")
    releases = list(yaml.safe_load(text)["releases"].values())
    day = (releases[-1]["date"].replace(day=28) + timedelta(days=4)).replace(day=12)
    last = dict(build.rsplit(".", 1) for release in releases for build in release["packages"])
    packages = (f"{update}.{int(part) + 3}: KB9{day:%y%m}{at:02}" for at, (update, part) in enumerate(last.items()))
    name = f"exchange-{day:%Y-%m}-su"
    text += f"  {name}:\n    date: {day}\n    packages: {{{', '.join(packages)}}}\n"
    (collection / FILE).write_text(text, encoding="utf-8")
    return name


if __name__ == "__main__":
    print(add_release(Path(sys.argv[1])))
