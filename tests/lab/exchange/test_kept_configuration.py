# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Exchange's configuration is saved before setup, and a manipulated note cannot inject commands."""

import json
from collections.abc import Iterator
from pathlib import Path

import pytest

from ansible_collections.mailops.exchange.lab.estate.loader import load_estate
from ansible_collections.mailops.exchange.lab.rehearsal.simulation import Lab
from ansible_collections.mailops.exchange.lab.windows.host import Host
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.maintenance import configuration_backup
from ansible_collections.mailops.exchange.plugins.plugin_utils.wording.follow_up_tasks import describe_task
from ansible_collections.mailops.exchange.tests.support.estates.modern import session_to

pytestmark = pytest.mark.ci

ROOT = r"C:\Program Files\Microsoft\Exchange Server\V15"
NAME = r"FIP-FS\Data\Configuration.xml"
SITE = "<Configuration><System><DatabaseUpdates>\\\\files\\engines</DatabaseUpdates></System></Configuration>"
BUILD = "15.2.1544.25"
UPDATE = "exchange2019-cu15"
PLACE = r"C:\Windows\mailops"
EARLIER = r"C:\mailops"


@pytest.fixture
def lab(tmp_path: Path) -> Iterator[Lab]:
    (tmp_path / "estate.yml").write_text(f"speed: 0\nhosts: {{ex1: {{product: '2019', build: '{BUILD}'}}}}\n")
    running = Lab(load_estate(tmp_path / "estate.yml"))
    running.start()
    yield running
    running.stop()


def write(host: Host, path: str, text: str) -> None:
    host.files.make_dirs(path.rpartition("\\")[0])
    host.files.write(path, text.encode())


def test_it_is_saved_and_what_setup_has_made_of_it_is_told(lab: Lab) -> None:
    """The configuration of the malware filter is saved by its name, because it is no ``*.config`` file."""
    host = lab.world.hosts["ex1"]
    write(host, f"{ROOT}\\{NAME}", SITE)
    with session_to(lab) as session:
        configuration_backup.back_up_files(session, UPDATE, BUILD)
        saved = rf"{PLACE}\configuration\{BUILD}\{NAME}"
        assert host.files.read(saved).decode() == SITE
        host.files.write(f"{ROOT}\\{NAME}", b"<Configuration><System/></Configuration>")
        (told,) = map(describe_task, configuration_backup.find_settings_lost_in_setup(session))
        assert f"{ROOT}\\{NAME}" in told
        assert saved in told
        assert configuration_backup.find_settings_lost_in_setup(session) == []


@pytest.mark.parametrize(
    ("name", "new", "advice"),
    [
        (r"ClientAccess\SharedWebConfig.config", None, rf'-exchangePath "{ROOT}\ClientAccess" -configFile'),
        (r"ClientAccess\Owa\web.config", None, "is gone since Setup"),
        (r"FrontEnd\HttpProxy\owa\auth\logon.aspx", "<%@ Page %>", "make your changes again"),
        (r"Bin\Monitoring\Config\Antimalware.xml", "<Configuration/>", "System/DatabaseUpdates"),
    ],
    ids=["shared-file-gone", "other-file-gone", "logon-page", "cleanup-folders"],
)
def test_a_file_that_is_gone_or_overwritten_is_named_with_its_copy(
    lab: Lab, name: str, new: str | None, advice: str
) -> None:
    host = lab.world.hosts["ex1"]
    write(host, f"{ROOT}\\{name}", SITE)
    write(host, f"{ROOT}\\{NAME}", SITE)
    with session_to(lab) as session:
        configuration_backup.back_up_files(session, UPDATE, BUILD)
        host.files.delete(f"{ROOT}\\{name}")
        if new:
            write(host, f"{ROOT}\\{name}", new)
        (told,) = map(describe_task, configuration_backup.find_settings_lost_in_setup(session))
    saved = rf"{PLACE}\configuration\{BUILD}\{name}"
    assert f"{ROOT}\\{name}" in told
    assert advice in told
    assert saved in told
    assert host.files.read(saved).decode() == SITE


def test_the_state_file_of_an_earlier_release(lab: Lab) -> None:
    """This release completes a cumulative update that the first release has started, and reads its note."""
    host = lab.world.hosts["ex1"]
    folder = rf"{EARLIER}\configuration\{BUILD}"
    write(host, rf"{folder}\{NAME}", SITE)
    write(host, f"{ROOT}\\{NAME}", "<Configuration><System/></Configuration>")
    note = {"folder": folder, "root": ROOT, "told": False, "update": UPDATE}
    write(host, rf"{EARLIER}\roll\configuration.json", json.dumps(note, indent=1))
    with session_to(lab) as session:
        configuration_backup.back_up_files(session, UPDATE, BUILD)
        (told,) = map(describe_task, configuration_backup.find_settings_lost_in_setup(session))
        assert rf"{folder}\{NAME}" in told
        assert configuration_backup.find_settings_lost_in_setup(session) == []
    assert not host.files.exists(rf"{EARLIER}\roll\configuration.json")


@pytest.mark.parametrize("place", [PLACE, EARLIER])
@pytest.mark.parametrize("key", ["root", "folder", "build"])
def test_no_text_of_a_note_gets_into_a_command_line(lab: Lab, place: str, key: str) -> None:
    host, odd = lab.world.hosts["ex1"], r'C:\y" & echo harmless>C:\seen.txt & fc "C:\y'
    write(host, f"{ROOT}\\{NAME}", SITE)
    note = {"folder": rf"{place}\configuration\{BUILD}", "root": ROOT, "told": False, "update": UPDATE, key: odd}
    write(host, rf"{place}\roll\configuration.json", json.dumps(note))
    with session_to(lab) as session:
        configuration_backup.find_settings_lost_in_setup(session)
        configuration_backup.back_up_files(session, "another", BUILD)
    assert not host.files.exists(r"C:\seen.txt")
    assert not [entry["call"] for entry in lab.world.journal.entries if "harmless" in entry["call"]]
