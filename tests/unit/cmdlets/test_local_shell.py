# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The server's own Exchange Management Shell: started, used, ended, and nothing left.

``tests/lab/powershell/test_powershell.py`` runs the script with a real PowerShell.
"""

import re
from collections.abc import Iterator
from hashlib import sha256
from pathlib import Path
from typing import Any

import pytest

from ansible_collections.mailops.exchange.lab.estate.loader import complete
from ansible_collections.mailops.exchange.lab.rehearsal.simulation import Lab
from ansible_collections.mailops.exchange.lab.windows import rights
from ansible_collections.mailops.exchange.lab.windows.files import Files
from ansible_collections.mailops.exchange.lab.windows.unprivileged_user import NOBODY
from ansible_collections.mailops.exchange.plugins.plugin_utils.cmdlets.cmdlet_errors import NoAnswer
from ansible_collections.mailops.exchange.plugins.plugin_utils.cmdlets.local_shell import (
    SCRIPT,
    LocalShell,
    end_local_shells,
)
from ansible_collections.mailops.exchange.plugins.plugin_utils.cmdlets.result_fields import fields
from ansible_collections.mailops.exchange.plugins.plugin_utils.cmdlets.shell import ExchangeShell
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.errors import ReadOnlyViolation
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.winrm.wmi.session import WindowsSession
from ansible_collections.mailops.exchange.tests.support.estates.modern import session_to

pytestmark = pytest.mark.ci

ROOT = Path(__file__).parents[3]
PLACE = r"C:\Windows\mailops\cmdlets"
DRAIN = {"Identity": "EX1", "Component": "HubTransport", "Requester": "Maintenance", "State": "Draining"}


@pytest.fixture
def lab() -> Iterator[Lab]:
    with Lab(complete({"speed": 0, "hosts": {"ex1": {"product": "se", "remote_shell": False}}})) as running:
        yield running
        assert running.trouble == []


def session(lab: Lab, **options: Any) -> WindowsSession:
    return session_to(lab, **options)


def shell(lab: Lab, at: WindowsSession, user: str = "exsetup", **options: Any) -> ExchangeShell:
    runner = LocalShell(at, f"CONTOSO\\{user}", options.pop("password", lab.password(user)), limit=120)
    return ExchangeShell(runner, read_only=at.read_only)


def left(lab: Lab) -> list[str]:
    """Return everything of local shells that is on the server."""
    host = lab.world.hosts["ex1"]
    files = host.files.listdir(PLACE) if host.files.exists(PLACE) else []
    running = [each.image for each in host.processes if each.image == "powershell.exe"]
    return [*files, *(name for name in host.tasks if "cmdlets" in name), *running]


def script_on(files: Files) -> str:
    (name,) = files.listdir(PLACE)
    return rf"{PLACE}\{name}\{SCRIPT.name}"


def test_the_security_page_describes_the_script(lab: Lab) -> None:
    files = lab.world.hosts["ex1"].files
    with session(lab) as at, shell(lab, at) as opened:
        assert opened.one("Get-ExchangeServer")["Name"] == "EX1"
        found = files.sha256(script_on(files))
        rights_of_users = rights.granted(files.lineage(script_on(files), itself=True), files.system, NOBODY)
    page = (ROOT / "docs" / "security.md").read_text(encoding="utf-8")
    assert found == sha256(SCRIPT.read_bytes().replace(b"\n", b"\r\n")).hexdigest()
    assert found in page
    assert PLACE in page
    assert SCRIPT.name in page
    assert rights_of_users == 0


def test_the_script_runs_exactly_the_cmdlets_that_are_used() -> None:
    allowed = re.search(r"^\$allowed = (.*?)\nif", SCRIPT.read_text("ascii"), re.DOTALL | re.MULTILINE)
    assert allowed
    texts = [each.read_text(encoding="utf-8") for each in (ROOT / "plugins" / "plugin_utils").rglob("*.py")]
    changes = {name for text in texts for name in re.findall(r'"((?:Set|Move|Mount|Redirect)-[A-Z]\w+)"', text)}
    assert set(re.findall(r"'([\w-]+)'", allowed[1])) == {*fields(), *changes}


def test_check_mode_reads_and_leaves_nothing(lab: Lab) -> None:
    at = session(lab, read_only=True)
    with at, shell(lab, at) as opened:
        assert {each["State"] for each in opened.read("Get-ServerComponentState", Identity="EX1")} >= {"Active"}
        opened.what_if("Set-ServerComponentState", **DRAIN)
        with pytest.raises(ReadOnlyViolation):
            opened.change("Set-ServerComponentState", **DRAIN)
        assert len(left(lab)) == 3
        assert not at.mutated
    assert left(lab) == []


def test_a_cmdlet_runs_once_whatever_gets_lost(lab: Lab) -> None:
    with session(lab) as at, shell(lab, at) as opened:
        opened.ask("Get-ExchangeServer")
        for later in (1, 3):
            number = lab.world.journal.count("ex1") + later
            lab.world.faults.load([{"host": "ex1", "on": f"call {number}", "do": "drop", "times": 1}])
            opened.change("Set-ServerComponentState", **DRAIN)
    calls = [each["call"] for each in lab.world.journal.entries if each["channel"] == "shell"]
    assert len([each for each in calls if each.startswith("Set-")]) == 2


def test_the_next_shell_removes_leftovers_of_a_restart(lab: Lab) -> None:
    with session(lab) as at:
        shell(lab, at).ask("Get-ExchangeServer")
        lab.world.hosts["ex1"].crash()
        lab.world.clock.sleep(900)
        assert len(left(lab)) == 2, "the folder, and the task with the password"
        with shell(lab, at) as opened:
            opened.ask("Get-ExchangeServer")
            assert len(left(lab)) == 3
    assert left(lab) == []


def test_every_shell_ends_before_a_setup(lab: Lab) -> None:
    """Another run may have opened it, or one that was interrupted."""
    with session(lab) as at, session(lab) as other:
        opened = shell(lab, other)
        opened.ask("Get-ExchangeServer")
        end_local_shells(at)
        assert left(lab) == []
        assert opened.ask("Get-ExchangeServer"), "its run opens another one when it needs it"
        opened.close()
    assert left(lab) == []


def test_no_shell_opens_while_setup_runs(lab: Lab) -> None:
    with session(lab) as at, shell(lab, at) as opened:
        lab.world.hosts["ex1"].spawn("ExSetup.exe", "SYSTEM")
        with pytest.raises(NoAnswer, match="Setup is running"):
            opened.ask("Get-ExchangeServer")
    assert left(lab) == []


@pytest.mark.parametrize(
    ("user", "password", "reason"),
    [
        ("exsetup", "wrong", "bad password"),
        ("exadmin", None, "isn't assigned to any management roles"),
        ("updshare", None, "no right to log on as a batch job"),
    ],
)
def test_an_account_that_cannot_open_the_shell_is_reported_with_a_remedy(
    lab: Lab, user: str, password: str | None, reason: str
) -> None:
    given = {} if password is None else {"password": password}
    with session(lab) as at, shell(lab, at, user, **given) as opened, pytest.raises(NoAnswer) as failed:
        opened.ask("Get-ExchangeServer")
    assert reason in failed.value.message
    assert failed.value.remedy
    assert left(lab) == []
