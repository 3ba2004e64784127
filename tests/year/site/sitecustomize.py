# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Complete the faked clock of libfaketime 0.9.10 in the playbooks of a year, and load the caches of all tests."""

import os
import runpy
import select
import time
from pathlib import Path
from typing import Any

_CLOCK = Path(os.environ["FAKETIME_TIMESTAMP_FILE"])
_LONG = 30
_CACHED = int(os.environ["FAKETIME_CACHE_DURATION"])
_stat = Path.stat


def stat(path: Path, **options: Any) -> os.stat_result:
    """Return the status of a file, with its time on the faked clock. The library misses this call of glibc 2.33."""
    status = _stat(path, **options)
    fields = {name: getattr(status, name) for name in dir(status) if name.startswith("st_")}
    kept = {name: value for name, value in fields.items() if name not in os.stat_result.__match_args__}
    return os.stat_result(tuple(status), {**kept, "st_mtime": status.st_mtime + float(_CLOCK.read_text())})


def sleep(seconds: float) -> None:
    """Wait. For a long wait, such as that for the maintenance window, the year puts all clocks forward.

    Python's own sleep fails if the library leaves the monotonic clock alone, and its locks hang if not.
    """
    if seconds >= _LONG:
        request = _CLOCK.with_name("wake-at")
        request.symlink_to(str(time.time() + seconds))
        while request.is_symlink():
            sleep(0.05)
        seconds = _CACHED + 1
    select.select([], [], [], seconds)


Path.stat = stat
time.sleep = sleep
CACHES = runpy.run_path(str(Path(__file__).parents[2] / "utils/quick/sitecustomize.py"))
