# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Windows' installed updates, and the signs of an installation. The tests only read."""

import re
from datetime import UTC, datetime

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.installer import task_update_progress
from ansible_collections.mailops.exchange.plugins.plugin_utils.facts.preflight import read_restart_reasons
from ansible_collections.mailops.exchange.plugins.plugin_utils.gates import concurrent_work
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.hotfix_dates import installed_on
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.process_names import running
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.session import Session

from .page import relied_on_by

DAY = 86400
DOWNLOAD = 1800


@pytest.fixture
def idle(pytestconfig: pytest.Config) -> None:
    if pytestconfig.getoption("--installing"):
        pytest.skip("Windows is installing an update")


def read_progress(session: Session) -> int | None:
    return session.registry_key(task_update_progress.SERVICING_KEY).value("ServicingInProgress")


def read_programs(session: Session) -> set[str]:
    return {image.casefold() for image, unused in session.processes()}


@relied_on_by(concurrent_work.setup_running)
@pytest.mark.usefixtures("idle")
def test_the_processes_after_a_query_of_hotfixes(session: Session) -> None:
    """A query of the hotfixes leaves TiWorker.exe and TrustedInstaller.exe, and nothing that counts as an installer."""
    before = read_programs(session)
    session.windows_updates()
    after = read_programs(session)
    assert running(after - before, (*concurrent_work.INSTALLERS, *concurrent_work.MODERN_INSTALLERS)) == []
    assert running(after, ("tiworker.exe", "trustedinstaller.exe")) == ["tiworker.exe", "trustedinstaller.exe"]


@relied_on_by(task_update_progress.is_windows_installing, read_restart_reasons)
@pytest.mark.usefixtures("idle")
def test_the_values_after_a_query_of_hotfixes(session: Session) -> None:
    """On an idle server ServicingInProgress is not 2, also after a query of the hotfixes, which asks for no restart."""
    before, reasons = read_progress(session), read_restart_reasons(session)
    session.windows_updates()
    after = read_progress(session)
    assert {before, after} <= {None, 0, 1}, f"ServicingInProgress was {before} before, and is {after}"
    assert read_restart_reasons(session) == reasons


@relied_on_by(task_update_progress.is_windows_installing)
def test_the_sign_while_windows_installs(session: Session, pytestconfig: pytest.Config) -> None:
    """ServicingInProgress is 2 while Windows installs an update."""
    if not pytestconfig.getoption("--installing"):
        pytest.skip("this needs an installation that you have started, and ARGS=--installing")
    session.wait(lambda: read_progress(session) == 2 or None, what="ServicingInProgress to be 2", timeout=DOWNLOAD)


@relied_on_by(installed_on)
def test_the_dates_of_installed_updates(session: Session) -> None:
    """InstalledOn can be read in the server's locale, has the month first if it has slashes, and is in the past."""
    texts = sorted(set(session.windows_update_dates().values()) - {""})
    if not texts:
        pytest.skip("no installed update has a date")
    tomorrow = datetime.fromtimestamp(session.local_time() + DAY, UTC).date()
    unread = [text for text in texts if installed_on(text) is None]
    assert not unread, unread
    day_first = [text for text in texts if re.fullmatch(r"(1[3-9]|[23]\d)/\d+/\d{4}", text)]
    swapped = day_first + [text for text in texts if installed_on(text) > tomorrow]
    assert not swapped, swapped
