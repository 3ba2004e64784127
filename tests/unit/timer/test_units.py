# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The units that a control node already has, and the files that the playbook ``timer`` may change."""

import shutil
import subprocess
from configparser import ConfigParser
from datetime import UTC, datetime
from pathlib import Path

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.errors import Refused
from ansible_collections.mailops.exchange.plugins.plugin_utils.timer.answers import read_answers
from ansible_collections.mailops.exchange.plugins.plugin_utils.timer.configuration import with_password_file
from ansible_collections.mailops.exchange.plugins.plugin_utils.timer.git_ignore import is_tracked, with_ignored
from ansible_collections.mailops.exchange.plugins.plugin_utils.timer.schedule import format_moment, make_schedule
from ansible_collections.mailops.exchange.plugins.plugin_utils.timer.units import (
    read_installed,
    read_update_timer,
    unit_files,
)

MANUALS = Path(__file__).parents[2] / "lab/timer"
FOLDER = Path("/opt/exchange")
SCHEDULE = make_schedule("Saturday 22:00", "+6h", datetime(2027, 1, 1, tzinfo=UTC))


def enable(system):
    (system / "timers.target.wants").mkdir(exist_ok=True)
    for timer in system.glob("*.timer"):
        (system / "timers.target.wants" / timer.name).touch()


def install(system, folder):
    name = read_installed(folder, system).name
    files = unit_files(name, folder, f"ExecStart=run {folder} mailops.exchange.%i\n", SCHEDULE, catalogue=False)
    for file, text in files.items():
        (system / file).write_text(text, encoding="utf-8")
    enable(system)
    return files


@pytest.mark.parametrize(
    ("release", "folder", "playbooks"),
    [("1.2.0", "/srv/exchange", ["apply"]), ("1.3.0", "/opt/exchange", ["apply", "plan", "preflight", "verify"])],
)
def test_the_timers_of_an_earlier_manual_are_found(tmp_path, release, folder, playbooks):
    shutil.copytree(MANUALS / f"manual-{release}", tmp_path, dirs_exist_ok=True)
    (tmp_path / "exchange@doctor.timer").write_text("[Timer]\nOnCalendar=daily\n", encoding="utf-8")
    files = install(tmp_path, Path(folder))
    installed = read_installed(Path(folder), tmp_path)
    assert installed.hand_made == tuple(f"exchange@{name}.timer" for name in playbooks)
    assert not installed.are_current(files)
    for timer in installed.hand_made:
        (tmp_path / "timers.target.wants" / timer).unlink()
    assert read_installed(Path(folder), tmp_path).are_current(files)


def test_a_timer_of_another_name_is_found_by_its_service(tmp_path):
    (tmp_path / "monthly.timer").write_text("# Jürgen\n[Timer]\nUnit=patch.service\n", encoding="cp1252")
    command = "ExecStart=/bin/sh -c 'cd /opt/exchange; venv/bin/ansible-playbook mailops.exchange.apply'"
    (tmp_path / "patch.service").write_text(f"[Service]\n{command}\n", encoding="utf-8")
    assert read_installed(FOLDER, tmp_path).hand_made_services == ("patch.service",)
    assert read_installed(Path("/opt/exch"), tmp_path).hand_made == ()


def test_a_second_folder_gets_its_own_units_and_learns_of_the_first(tmp_path):
    other = Path("/home/ansible/exchange")
    install(tmp_path, FOLDER)
    install(tmp_path, other)
    for file in tmp_path.glob("mailops-exchange@verify*"):
        file.unlink()
    installed = read_installed(other, tmp_path)
    assert read_installed(FOLDER, tmp_path).name == "mailops-exchange"
    assert installed.name == "mailops-exchange-2"
    assert installed.hand_made == ()
    assert installed.elsewhere == ("mailops-exchange@apply.timer",)


def test_an_edited_unit_is_not_replaced(tmp_path):
    install(tmp_path, FOLDER)
    with (tmp_path / "mailops-exchange@.service").open("a", encoding="utf-8") as unit:
        unit.write("Nice=5\n")
    with pytest.raises(Refused, match="edited by hand"):
        read_installed(FOLDER, tmp_path)


@pytest.mark.parametrize(
    "text",
    [
        "# [defaults]\n[defaults]\ninventory = a\n[inventory]\nx = y",
        "[defaults] ; ours\r\n# a remark\r\n  inventory = ä\r\n  forks = 9\r\n",
        "[inventory]\nx = y\n[defaults]",
        "[inventory]\nx = y",
    ],
)
def test_a_configuration_gets_one_setting_and_keeps_all_others(text):
    expected = ConfigParser()
    expected.read_string(text)
    expected.read_dict({"defaults": {"vault_password_file": ".key"}})
    changed = with_password_file(text.encode(), ".key").decode()
    found = ConfigParser()
    found.read_string(changed)
    assert found == expected
    assert set(text.splitlines()) < set(changed.splitlines())


def next_update(folder, system):
    timer = read_update_timer(folder, system)
    return timer and (format_moment(timer.monthly.next_after(datetime(2027, 1, 1, tzinfo=UTC))), timer.is_installed)


def test_a_timer_of_release_1_4_0_keeps_its_answers_and_dates(tmp_path):
    folder = MANUALS / "release-1.4.0"
    answers = read_answers(folder)
    assert answers.start == "Saturday 22:00 Europe/Berlin"
    assert answers.delay is False
    assert next_update(folder, tmp_path) == ("Sat 16 Jan 2027, 22:00 Europe/Berlin", False)
    schedule = make_schedule(answers.start, answers.end, datetime(2027, 1, 1, tzinfo=UTC))
    timers = unit_files("mailops-exchange", FOLDER, "", schedule, catalogue=False)
    del timers["mailops-exchange@.service"]
    assert timers == {file.name: file.read_text(encoding="utf-8") for file in folder.glob("timer/units/*.timer")}


def test_the_date_is_that_which_systemd_follows(tmp_path):
    folder, system = tmp_path / "exchange", tmp_path / "system"
    system.mkdir()
    assert next_update(folder, system) is None
    (folder / "timer/units").mkdir(parents=True)
    (folder / "timer/units/mailops-exchange@apply.timer").write_text("OnCalendar=Mon *-*-14..20 05:00:00\n")
    install(system, folder)
    assert next_update(folder, system) == ("Sat 16 Jan 2027, 22:00 UTC", True)
    drop_in = system / "mailops-exchange@apply.timer.d/override.conf"
    drop_in.parent.mkdir()
    drop_in.write_text("[Timer]\nOnCalendar=\nOnCalendar=Sat *-*-19..25 21:00:00 UTC\n")
    assert next_update(folder, system) == ("Sat 23 Jan 2027, 21:00 UTC", True)
    for other_form in ("OnCalendar=weekly", "OnCalendar=\nOnCalendar=Sun *-*-19..25 21:00:00 UTC"):
        drop_in.write_text(f"[Timer]\n{other_form}\n")
        assert next_update(folder, system) is None
    drop_in.unlink()
    (system / "timers.target.wants/mailops-exchange@apply.timer").unlink()
    assert next_update(folder, system) is None


@pytest.mark.skipif(not shutil.which("git"), reason="git reads the file")
@pytest.mark.parametrize("own", [b"", b"*.log", b"*.log\r\n"])
@pytest.mark.parametrize("name", [".vault-password", "keys/#my [key]*"])
def test_git_leaves_out_the_vaults_password_file(tmp_path, own, name):
    key = tmp_path / name
    key.parent.mkdir(exist_ok=True)
    key.touch()
    content = with_ignored(own, Path(name))
    assert content.startswith(own)
    assert with_ignored(content, Path(name)) == content
    (tmp_path / ".gitignore").write_bytes(content)
    subprocess.run("git init -q && git add -A", shell=True, cwd=tmp_path, check=True)
    assert is_tracked(tmp_path / ".gitignore")
    assert not is_tracked(key)
