# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The supported versions of ansible-core. As a program it prints all of them for make, or the ``oldest``."""

import re
import sys
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
#: Has an environment for each of them.
ENVIRONMENTS = ROOT / ".cache" / "ansible"

_RANGE = r'"ansible-core>=2\.(\d+)\.(\d+),<2\.(\d+)"'
((_FIRST, _PATCH, _BEYOND),) = re.findall(_RANGE, (ROOT / "pyproject.toml").read_text("utf-8"))
CORES = [f"2.{minor}" for minor in range(int(_FIRST), int(_BEYOND))]
OLDEST = CORES[0]
NEWEST = CORES[-1]
#: The first release that is supported, and the one before it.
LEAST = f"{OLDEST}.{_PATCH}"
REFUSED = f"{OLDEST}.{int(_PATCH) - 1}"

if __name__ == "__main__":
    cores = [OLDEST] if sys.argv[1:] == ["oldest"] else CORES
    print(*cores, LEAST, REFUSED)
