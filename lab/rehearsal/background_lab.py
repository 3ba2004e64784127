# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Run a lab that only listens: in the foreground until it is stopped, or detached with a PID file."""

import contextlib
import fcntl
import os
import shlex
import signal
import subprocess
import sys
import threading
import time
from collections.abc import Iterator
from pathlib import Path

from ..errors import EstateError
from ..protocols.weather import chosen
from .inventory import INVENTORY, PASSWORD, write_files
from .new_runs import watch_new_runs
from .run import BROKEN, GOOD, JOURNAL, STOPPED, clean, load, write_judgement
from .running_tasks import RunningTasks
from .simulation import Lab

PID_FILE = "lab.pid"
LOG_FILE = "lab.log"
#: Maximum of real seconds until a detached lab has ended.
STOP_LIMIT = 20.0


class InUse(Exception):
    """Another lab uses the folder, or the folder is not writable."""


def describe_use(folder: Path) -> str:
    """Return that a lab uses a folder, and how to stop it."""
    # `python -m lab` would prefer a lab.py in the working folder.
    command = shlex.join([sys.executable, str(Path(__file__).resolve().parents[1]), "stop", "--out", str(folder)])
    return f"{folder} is in use by a running lab ({command})"


@contextlib.contextmanager
def claimed(folder: Path) -> Iterator[None]:
    """Lock a folder. The lock on its PID file shows that the process in it is alive."""
    path = folder / PID_FILE
    try:
        folder.mkdir(parents=True, exist_ok=True)
        opened = path.open("a+", encoding="ascii")
    except OSError as error:
        raise InUse(f"{folder}: {error.strerror}; expected a writable folder") from error
    with opened as file:
        try:
            fcntl.flock(file, fcntl.LOCK_EX | fcntl.LOCK_NB)
        except OSError as error:
            raise InUse(describe_use(folder)) from error
        file.truncate(0)
        file.write(f"{os.getpid()}\n")
        file.flush()
        try:
            yield
        finally:
            path.unlink(missing_ok=True)


def running(folder: Path) -> int | None:
    """Return the process ID of the lab that uses a folder, or None."""
    try:
        with (folder / PID_FILE).open("r+", encoding="ascii") as file:
            try:
                fcntl.flock(file, fcntl.LOCK_EX | fcntl.LOCK_NB)
            except OSError:
                return int(file.read().strip() or 0) or None
    except OSError, ValueError:
        return None
    return None


def serve(estate: Path, out: Path, faults: Path | None, ready: int | None = None) -> int:
    """Listen until SIGTERM, SIGINT or SIGHUP, then write the referee's report. Return the exit status."""
    out = out.resolve()
    ended = threading.Event()
    try:
        loaded, strikes = load(estate, faults)
        with claimed(out):
            clean(out)
            for number in (signal.SIGTERM, signal.SIGINT, signal.SIGHUP):
                signal.signal(number, lambda *unused: ended.set())
            with Lab(loaded, strikes, journal=out / JOURNAL) as lab:
                write_files(lab, out)
                lab.world.weather = chosen(loaded)
                RunningTasks(out).watch(lab.world)
                watch_new_runs(lab.world)
                print(f"The lab is listening. Inventory: {out / INVENTORY}", flush=True)
                if ready is not None:
                    os.write(ready, b"ready")
                    os.close(ready)
                # Python runs a signal's handler only between waits of the main thread.
                while not ended.wait(0.5):
                    continue
                (out / PASSWORD).unlink(missing_ok=True)
                lab.world.clock.now()
                write_judgement(lab, out)
    except (EstateError, InUse, OSError) as error:
        print(error, file=sys.stderr)
        return STOPPED

    return BROKEN if lab.trouble else GOOD


def serve_detached(estate: Path, out: Path, faults: Path | None) -> int:
    """Start `serve` in its own session, and return when it listens."""
    out = out.resolve()
    try:
        load(estate, faults)
        if running(out):
            raise InUse(describe_use(out))
        with claimed(out):
            pass
    except (EstateError, InUse, OSError) as error:
        print(error, file=sys.stderr)
        return STOPPED
    return detach(out, ["serve", str(estate), *(["--faults", str(faults)] if faults else [])])


def detach(out: Path, command: list[str]) -> int:
    """Start a listening command of the lab in its own session, and return when it listens."""
    package = (__package__ or "lab.rehearsal").split(".")[:-1]
    root = Path(__file__).resolve().parents[len(package) + 1]
    reading, writing = os.pipe()
    # -P keeps the working folder, to which others may write, off the path.
    command = [sys.executable, "-P", "-m", ".".join(package), *command, "--out", str(out), "--ready", str(writing)]
    path = os.pathsep.join(filter(None, [str(root), os.environ.get("PYTHONPATH", "")]))

    with (out / LOG_FILE).open("w", encoding="utf-8") as log:
        child = subprocess.Popen(
            command,
            stdin=subprocess.DEVNULL,
            stdout=log,
            stderr=log,
            pass_fds=(writing,),
            start_new_session=True,
            env={**os.environ, "PYTHONPATH": path},
        )

    os.close(writing)
    # If the child ends early, the pipe closes without data.
    with os.fdopen(reading, "rb") as pipe:
        if pipe.read(5) == b"ready":
            print(f"The lab is listening as process {child.pid}. Inventory: {out / INVENTORY}")
            return GOOD

    print((out / LOG_FILE).read_text(encoding="utf-8"), file=sys.stderr)
    return STOPPED


def stop(out: Path) -> int:
    """Stop the lab that uses a folder, and wait for its end. It is no error if none is running."""
    pid = running(out)
    if pid is None:
        print(f"No lab is running for {out}.")
        return GOOD
    with contextlib.suppress(ProcessLookupError):
        os.kill(pid, signal.SIGTERM)
    deadline = time.monotonic() + STOP_LIMIT
    while time.monotonic() < deadline:
        if running(out) is None:
            return GOOD
        time.sleep(0.02)
    print(f"The lab (process {pid}) did not stop.", file=sys.stderr)
    return STOPPED
