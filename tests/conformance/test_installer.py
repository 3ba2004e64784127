# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Windows Installer, started as for a security update of Exchange, with a package that is built here.

Exit codes and events: [V, Windows Installer's pages on error codes and on event logging].
"""

import shutil
import subprocess
from collections.abc import Iterator
from pathlib import Path

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.actions.logon.account_options import Account
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.catalogue.builds import DATA, load_data
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.installer.windows_installer import find_causes
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.maintenance import running_installers
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.servers import setup_prerequisites
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.jobs import Job
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.session import Session

from .footprint import KEY, NAME, PRODUCT, Footprint
from .page import relied_on_by

UPDATES = "security_updates.yml"
EVERY = load_data(UPDATES)["every"]


@pytest.fixture(scope="module")
def built(tmp_path_factory: pytest.TempPathFactory) -> Path:
    if shutil.which("wixl") is None:
        pytest.skip("wixl builds the package, and is missing (Debian: wixl)")
    file, source = tmp_path_factory.mktemp("package") / "package.msi", Path(__file__).with_name("data") / "package.wxs"
    names = ["-D", f"Name={NAME}", "-D", f"Code={PRODUCT.strip('{}')}"]
    subprocess.run(["wixl", "-a", "x64", *names, "-o", file, source], check=True, timeout=60)
    return file


@pytest.fixture
def package(built: Path, session: Session, folder: str, footprint: Footprint) -> Iterator[str]:
    """Yield the package on the machine, and remove the product afterwards."""
    with session.open_smb_session() as copying:
        copying.put_file(str(built), rf"{folder}\package.msi")
    yield rf"{folder}\package.msi"
    footprint.remove("product")


def start(session: Session, account: Account, package: str, properties: str) -> Job:
    """Start the catalogue's command lines for a patch. A package takes /i instead of /p."""
    folder = package.rpartition("\\")[0]
    job, log = Job(session, folder, NAME), rf"{folder}\update.log"
    line = EVERY["commands"]["msp"].format(package=package, log=log)
    assert " /norestart " in line
    if package.endswith(".msi"):
        line = f"{line.replace(' /p ', ' /i ')} {properties}"
    job.start([EVERY["extract"], line], *account, log)
    return job


def install(session: Session, account: Account, package: str, properties: str = "") -> Job:
    job = start(session, account, package, properties)
    job.wait(900, "Windows Installer")
    return job


def is_installed(session: Session) -> bool:
    return session.registry_values(f"{KEY}-package") == {"Installed": ("REG_SZ", "yes")}


@relied_on_by(DATA / UPDATES, setup_prerequisites.read)
def test_an_installation(session: Session, account: Account, package: str) -> None:
    """A job waits for msiexec, which ends with 0, and registers the product with a copy of its package."""
    assert install(session, account, package).observe().exit_code == 0
    assert is_installed(session)
    names, packages, _patches, cached, *_others = session.run_all(setup_prerequisites.queries_to_prefetch()["lines"])
    titles = setup_prerequisites._values_by_code(session.host, names, "DisplayName")
    (code,) = [code for code, title in titles.items() if title == NAME]
    path = setup_prerequisites._values_by_code(session.host, packages, "LocalPackage")[code]
    is_cached = path.rpartition("\\")[2].lower() in cached.stdout.lower().split("\n")
    assert is_cached


@relied_on_by(DATA / UPDATES)
def test_a_package_that_asks_for_a_restart(session: Session, account: Account, package: str) -> None:
    """With /norestart, a package that asks for a restart is installed, and ends with 3010."""
    state = install(session, account, package, "ASK=1").observe()
    assert state.exit_code == 3010
    assert state.restart_since is False
    assert is_installed(session) is True


@relied_on_by(running_installers.read_installer)
def test_the_mark_of_an_installation(session: Session, account: Account, package: str) -> None:
    """Until its end, an installation has a mark, as a file or a registry key. An event names its msiexec."""
    job = start(session, account, package, "SLOW=1")
    try:
        session.wait(
            lambda: running_installers.has_open_installation(session) or None, what="the mark", timeout=60, interval=2
        )
        installer = running_installers.read_installer(session)
        events = session.events("Application", source="MsiInstaller", ids=[1040], limit=1)
        clients = {str(process) for process in session.command_lines("msiexec.exe")}
    finally:
        job.wait(900, "Windows Installer")
    assert installer == {"sign": "other_product", "programs": ["msiexec.exe (package.msi)"]}
    assert events[0].strings[1] in clients
    assert running_installers.read_installer(session) is None


@relied_on_by(Job.log_lines, find_causes)
def test_a_failed_installation(session: Session, account: Account, package: str) -> None:
    """A failure ends with 1603, its log can be searched, and an event of MsiInstaller has the cause behind ` -- `."""
    begun = session.local_time()
    job = install(session, account, package, "REFUSE=1")
    assert job.observe().exit_code == 1603
    assert is_installed(session) is False
    assert job.log_lines(["the package refuses"])
    events = [
        each for each in session.events("Application", source="MsiInstaller", since=begun - 2) if NAME in each.text
    ]
    assert 11708 in [each.id for each in events]
    assert find_causes(events)[0]


@relied_on_by(DATA / UPDATES)
def test_a_patch_that_is_not_there(session: Session, account: Account, folder: str) -> None:
    """The command line for a security update is valid: without its patch, msiexec ends with 1635."""
    assert install(session, account, rf"{folder}\missing.msp").observe().exit_code == 1635
