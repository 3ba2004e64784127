# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The readings of the preflight checks: registry, WMI, services, processes, drives, event logs, a pending restart."""

import re
from collections.abc import Iterator
from typing import Any

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.servers.exchange_info import (
    REBOOT_KEY,
    WINDOWS_KEY,
)
from ansible_collections.mailops.exchange.plugins.plugin_utils.facts import preflight
from ansible_collections.mailops.exchange.plugins.plugin_utils.facts.drives import read_drives
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts import pending_renames, registry_fields, wmi_fields
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.boot_times import boot_epoch, has_boot_time_changed
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.computer import COMPUTER_NAME_KEY
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.console import output, registry
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.host_checks import examine
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.session import Session
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.winrm.wmi import machine as wmi
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.winrm.wmi.session import WindowsSession

from .footprint import KEY, Footprint
from .page import relied_on_by

# The form of PendingFileRenameOperations: one file is deleted, one replaces another [V, the page on MoveFileEx].
RENAMES = (r"\??\C:\Temp\0b1c.tmp", "", r"\??\C:\Temp\new one.dll", r"!\??\C:\Windows\old.dll")


def in_hex(*texts: str) -> str:
    return "".join(f"{text}\0" for text in texts).encode("ascii").hex(",")


@pytest.fixture
def own_key(session: Session, folder: str, footprint: Footprint) -> Iterator[str]:
    """Yield a key with values of each type. Only an import can write an empty text into a list [V, KB 310516]."""
    key = output.full_key(KEY)
    values = ['"Two words"="a  b & c"', '"Number"=dword:fffffffe', f'"Path"=hex(2):{in_hex("%SystemRoot%")}']
    lines = ["REGEDIT4", "", f"[{key}]", *values, f'"Renames"=hex(7):{in_hex(*RENAMES, "")}', "", rf"[{key}\Empty]"]
    session.write_text(rf"{folder}\key.reg", lines)
    session.change(rf'reg import "{folder}\key.reg"', "importing a key")
    yield KEY
    footprint.remove("key")


@relied_on_by(output.registry_sections, registry.write)
def test_the_registry(session: Session, own_key: str) -> None:
    """The program reg.exe prints names, types and data alike in every language, and writes and deletes a number."""
    session.registry_set(own_key, "Set", 7)
    values = dict(session.registry_values(own_key) or {})
    assert values.pop("Renames")[0] == "REG_MULTI_SZ"
    assert values == {
        "Two words": ("REG_SZ", "a  b & c"),
        "Number": ("REG_DWORD", 0xFFFFFFFE),
        "Path": ("REG_EXPAND_SZ", "%SystemRoot%"),
        "Set": ("REG_DWORD", 7),
    }
    session.registry_set(own_key, "Set", None)
    found = session.registry_read(trees=[own_key], subkeys=[own_key])
    assert found.subkeys[own_key] == ["Empty"]
    assert sorted(found.trees[own_key][""]) == ["Number", "Path", "Renames", "Two words"]


@relied_on_by(preflight.read_restart_reasons, pending_renames.pairs)
def test_the_marks_of_a_pending_restart(session: Session, own_key: str) -> None:
    """An empty key differs from a missing one, and a list of renames is printed whole: both mark a pending restart."""
    assert session.registry_many([rf"{own_key}\Empty", rf"{own_key}\Missing"]) == [{}, None]
    assert pending_renames.pairs(session.registry_values(own_key)["Renames"][1]) == [
        (r"C:\Temp\0b1c.tmp", ""),
        (r"C:\Temp\new one.dll", r"C:\Windows\old.dll"),
    ]
    # The real marks are only read.
    servicing, _slash, mark = REBOOT_KEY.rpartition("\\")
    below = session.registry_read(subkeys=[servicing]).subkeys[servicing]
    assert below is not None
    assert (mark in below) == any("parts of Windows" in each for each in preflight.read_restart_reasons(session))


@relied_on_by(registry_fields.Key)
@pytest.mark.parametrize("key", [WINDOWS_KEY, COMPUTER_NAME_KEY, preflight.CODE_PAGE_KEY, preflight.LANGUAGE_KEY])
def test_windows_own_keys(session: Session, key: str) -> None:
    """`{key}` has the values of hosts/data/keys.yml."""
    found = session.registry_key(key)
    # Reading a value raises NotKnown if it is missing or has another form.
    values = [found[name] for name in registry_fields.fields_of(key)]
    assert any(values)


@relied_on_by(wmi_fields.Row)
@pytest.mark.parametrize(
    "class_",
    [
        "Win32_OperatingSystem",
        "Win32_Service",
        "Win32_Process",
        "Win32_LogicalDisk",
        "Win32_Volume",
        "Win32_MountPoint",
    ],
)
def test_the_fields_of_wmi(session: WindowsSession, class_: str) -> None:
    """Each instance of {class_} has the fields of hosts/data/classes.yml."""
    needed = [name for name, kind in wmi_fields.fields()[class_].items() if not kind.endswith("~")]
    wanted = "*" if class_ == "Win32_MountPoint" else ", ".join(needed)
    # Reading a field raises NotKnown if it has another form.
    count = len([[row[name] for name in needed] for row in session.wmi.read(f"SELECT {wanted} FROM {class_}")])
    assert count > 0


@relied_on_by(wmi.date, has_boot_time_changed)
def test_the_clock(session: Session) -> None:
    """WMI's dates include the time zone, and the start time stays the same. Clocks differ by five minutes at most."""
    now, started = session.local_time(), session.boot_time()
    ahead = round(now - session.clock.now())
    assert abs(ahead) < 300
    assert boot_epoch(started) <= now
    assert not has_boot_time_changed(started, session.boot_time())


@relied_on_by(wmi.services, output.service_state)
def test_services(session: WindowsSession) -> None:
    """WMI and sc.exe report the same states and start types, untranslated, and leave a missing service out."""
    by_wmi = {name.lower(): each for name, each in wmi.services(session.wmi)[0].items()}
    names = ["eventlog", "schedule", "winmgmt"]
    for found in (by_wmi, session.services([*names, "nix"])):
        seen = [(found[name].state, found[name].start_type) for name in (*names, "nix") if name in found]
        assert seen == [("running", "auto")] * 3


@relied_on_by(wmi.processes, wmi.process_owner)
def test_processes(session: WindowsSession) -> None:
    """WMI lists the processes with their numbers, and tells whose a process is."""
    found = dict(session.processes())
    system, logon = found.get("System"), found.get("winlogon.exe")
    assert system == 4
    assert logon is not None
    assert wmi.process_owner(session.wmi, logon) == "S-1-5-18"


@relied_on_by(read_drives, wmi.free_space)
def test_drives(session: Session) -> None:
    """The drive of Windows has the same free space as a logical disk and as a mounted volume."""
    drive = session.system_root[:2].upper()
    (mounted,) = [each for each in session.mount_points() if each.place.upper() == drive]
    free, size = mounted.free, mounted.size
    assert None not in (free, size)
    assert 0 < free < size
    assert session.free_space(drive.lower()) == pytest.approx(free, abs=2**30)
    assert "system" in read_drives(session)[drive]["for"]


@relied_on_by(wmi.file_version)
def test_the_version_of_a_program(session: Session) -> None:
    """CIM_DataFile has the version of a program, and nothing for a missing file."""
    version = session.file_version(rf"{session.system_root}\System32\cmd.exe")
    assert re.fullmatch(r"10\.0\.\d+\.\d+", str(version)), f"the version of cmd.exe is {version}"
    assert session.file_version(r"C:\it's not there.exe") is None


@relied_on_by(wmi.administrators)
def test_the_administrators(session: Session) -> None:
    """The group Administrators is found in every language, and its members are read without the lines around them."""
    are_names = [not member.endswith((".", "-", "。")) for member in session.administrators() or ()]
    assert are_names
    assert all(are_names)


@relied_on_by(wmi.events)
def test_the_event_log(session: Session) -> None:
    """The log System can be searched by source, number and time, and has event 6005 of the last start."""
    started, now = boot_epoch(session.boot_time()), session.local_time()
    found = session.events("System", source="EventLog", ids=[6005], since=started - 60)
    if not found and now - started > 30 * 86400:
        pytest.skip("the last start was more than 30 days ago, and the log may have overwritten it")
    assert {(each.source, each.id, each.type) for each in found} == {("EventLog", 6005, "information")}
    assert session.events("System", source="EventLog", ids=[6005], since=now + 3600) == []


@relied_on_by(preflight.read_facts)
def test_the_facts_for_the_preflight_checks(session: Session) -> None:
    """Every fact for the preflight checks can be read."""
    found: dict[str, Any] = preflight.read_facts(session)
    problems, rights = found["problems"], found["rights"]
    assert not problems, problems
    assert rights == "administrator"


@relied_on_by(examine)
def test_the_doctor(session: Session) -> None:
    """The doctor finds the rights, the code page and the programs that are needed, which wmic.exe is not."""
    wrong = [f"{each.id}: {each.seen}" for each in examine(session) if each.result != "ok" and each.id != "clock"]
    assert not wrong, wrong
