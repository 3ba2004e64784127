# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A real systemd in a container, which has this machine's programs and network, and an ordinary account."""

import fcntl
import os
import secrets
import shutil
import signal
import subprocess
import sys
import time
from collections.abc import Callable, Iterator, Mapping
from contextlib import contextmanager
from pathlib import Path

from ansible_collections.mailops.exchange.tests.support.playbooks.rehearsal import LIMIT, ROOT

ACCOUNT = "ansible"
ACCOUNT_ID = 4711
PATH = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin"
CAN_BOOT = os.geteuid() == 0 and shutil.which("systemd-nspawn") is not None


class Container:
    """A booted container. ``root``: its file system, as this machine sees it."""

    def __init__(self, root: Path, init: int, environment: Mapping[str, str]) -> None:
        self.root = root
        self.units = root / "etc/systemd/system"
        self._init = init
        self._environment = {"PATH": PATH, "LC_ALL": "C.UTF-8", "TZ": "UTC", **environment}

    def run(self, command: str, *, account: str = "root") -> tuple[int, str]:
        """Run a line of the shell. Return its exit code and output."""
        enter = ["nsenter", f"--target={self._init}", "--all", "runuser", "-u", account, "--"]
        done = subprocess.run(
            [*enter, "sh", "-c", command],
            env=self._environment,
            stdin=subprocess.DEVNULL,
            stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT,
            text=True,
            timeout=LIMIT,
            check=False,
        )
        return done.returncode, done.stdout

    def output(self, command: str, *, account: str = "root") -> str:
        """Return the output of a line of the shell, which has to succeed."""
        status, output = self.run(command, account=account)
        assert status == 0, output
        return output.strip()

    def show(self, unit: str, name: str) -> str:
        """Return a property of a unit."""
        return self.output(f"systemctl show --value -p {name} {unit}")

    def timers(self) -> set[str]:
        """Return the timers that are waiting for a date."""
        lines = self.output("systemctl list-units --type=timer --state=active --plain --no-legend").splitlines()
        return {line.split()[0] for line in lines}

    def hand_over(self, folder: Path) -> None:
        """Give a folder with all its files to the account."""
        for path in (folder, *folder.rglob("*")):
            os.lchown(path, ACCOUNT_ID, ACCOUNT_ID)


def wait_until(condition: Callable[[], object], what: str) -> None:
    """Wait until a condition is true."""
    deadline = time.monotonic() + LIMIT
    while not condition():
        assert time.monotonic() < deadline, f"still waiting for {what}"
        time.sleep(0.5)


@contextmanager
def booted(root: Path, readable: Path, cache: Path, environment: Mapping[str, str]) -> Iterator[Container]:
    """Boot a container in an empty folder.

    ``readable``: a further folder of this machine that it can read. ``cache``: becomes the account's /var/cache.
    """
    cache.mkdir(exist_ok=True)
    os.chown(cache, ACCOUNT_ID, ACCOUNT_ID)
    _make_file_system(root, environment)
    installation = {ROOT, Path(sys.prefix), Path(sys.base_prefix)}
    _show_to_services(root, installation)
    folders = {Path("/usr"), *installation, readable}
    command = ["systemd-nspawn", "--quiet", "--register=no", "--keep-unit", "--console=pipe", "--resolv-conf=off"]
    command += [f"--machine=timer-{secrets.token_hex(4)}", f"--directory={root}", "--link-journal=no"]
    command += [f"--bind-ro={folder}" for folder in sorted(folders)]
    command += [f"--bind={root}/programs:/usr/local/sbin", f"--bind={cache}:/var/cache"]
    command += ["--boot", "--", "--unit=basic.target"]

    # With the old control groups, systemd in a container does not learn that a service's last process has ended.
    unified = {**os.environ, "SYSTEMD_NSPAWN_UNIFIED_HIERARCHY": "1"}
    with _only_container(), subprocess.Popen(command, stdin=subprocess.DEVNULL, env=unified) as nspawn:
        init = 0
        try:
            wait_until(lambda: _init_of(nspawn), "systemd")
            init = _init_of(nspawn)
            container = Container(root, init, environment)
            wait_until(lambda: container.run("systemctl is-active basic.target")[0] == 0, "the boot")
            # Lets the journal's group read it.
            container.output("systemd-tmpfiles --create --prefix=/run/log/journal")
            yield container
        finally:
            # The end of its first process ends all others.
            os.kill(init or nspawn.pid, signal.SIGKILL)


@contextmanager
def _only_container() -> Iterator[None]:
    """Wait for the containers of other workers. All share a control group, and would kill each other's services."""
    with Path("/run/mailops-exchange-tests.lock").open("w", encoding="utf-8") as lock:

        def is_acquired() -> bool:
            try:
                fcntl.flock(lock, fcntl.LOCK_EX | fcntl.LOCK_NB)
            except BlockingIOError:
                return False
            return True

        wait_until(is_acquired, "the end of another container")
        yield


def _show_to_services(root: Path, folders: set[Path]) -> None:
    """Let the timer's services read these folders, which stand in for an installation, also if they are in /tmp."""
    drop_in = root / "etc/systemd/system.control/mailops-.service.d/installation.conf"
    drop_in.parent.mkdir(parents=True)
    hidden = [folder for folder in sorted(folders) if any(map(folder.is_relative_to, ("/tmp", "/var/tmp")))]
    lines = ["[Service]", *(f'BindReadOnlyPaths="{folder}"' for folder in hidden)]
    drop_in.write_text("\n".join(lines) + "\n", encoding="utf-8")


def _init_of(nspawn: subprocess.Popen[bytes]) -> int:
    """Return the process of the container's systemd, or 0."""
    assert nspawn.poll() is None, "systemd-nspawn has ended"
    found = subprocess.run(["pgrep", "-x", "-P", str(nspawn.pid), "systemd"], capture_output=True, check=False)
    return int(found.stdout or 0)


def _make_file_system(root: Path, environment: Mapping[str, str]) -> None:
    # Python may lie below /root, which systemd-nspawn would close to the account.
    for folder in ("usr", "etc/systemd/system", "etc/pam.d", "programs", "opt", "root", "srv", f"home/{ACCOUNT}"):
        (root / folder).mkdir(parents=True)
    for link in ("bin", "sbin", "lib", "lib64"):
        (root / link).symlink_to(f"usr/{link}")

    os.chown(root / "home" / ACCOUNT, ACCOUNT_ID, ACCOUNT_ID)
    variables = " ".join(f'"{name}={value}"' for name, value in environment.items())
    files = {
        "passwd": f"root:x:0:0::/root:/bin/sh\n{ACCOUNT}:x:{ACCOUNT_ID}:{ACCOUNT_ID}::/home/{ACCOUNT}:/bin/sh\n",
        "group": f"root:x:0:\nsystemd-journal:x:999:\n{ACCOUNT}:x:{ACCOUNT_ID}:\n",
        "hosts": "127.0.0.1 localhost\n",
        "nsswitch.conf": "hosts: files\n",
        "os-release": Path("/etc/os-release").read_text(encoding="utf-8"),
        # Without it, this would be a first boot, which enables every installed service.
        "machine-id": f"{secrets.token_hex(16)}\n",
        "pam.d/runuser": "auth sufficient pam_rootok.so\nsession required pam_permit.so\n",
        "systemd/system.conf": f"[Manager]\nDefaultEnvironment={variables}\n",
    }
    for name, text in files.items():
        (root / "etc" / name).write_text(text, encoding="utf-8")

    # Of the services of a boot, only the journal is needed.
    for unit in Path("/usr/lib/systemd/system").glob("*.wants/*"):
        link = root / "etc/systemd/system" / unit.name
        if not unit.name.startswith("systemd-journald") and not unit.name.endswith(".target") and not link.is_symlink():
            link.symlink_to("/dev/null")
