# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Find what a computer does besides Exchange, all of which stops during a restart."""

from collections.abc import Mapping
from fnmatch import fnmatchcase

from ...hosts.models import Service
from ..catalogue.builds import load_data


def other_work(services: Mapping[str, Service]) -> list[str]:
    """Return that work in words, from the running services, or [] if none is known."""
    running = [name.casefold() for name, service in services.items() if service.state == "running"]
    work_by_pattern: dict[str, str] = load_data("other_work.yml")
    work = []
    for pattern, description in work_by_pattern.items():
        if any(fnmatchcase(name, pattern.casefold()) for name in running):
            work.append(description)
    return list(dict.fromkeys(work))
