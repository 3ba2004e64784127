# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The folder of the change record, and everything that can prevent writing to it."""

import errno
import fcntl
import json
import os
import re
import signal
import time
from pathlib import Path
from typing import Any

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.reports import folder as module
from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.folder import (
    RecordFolder,
    lock_folder,
    read_json,
)

FILES = {"record.json": "{}", "record.html": "<p>"}


class Disk:
    """Disk that may be full or read-only. ``error`` is the error of every attempt to write."""

    def __init__(self, monkeypatch: pytest.MonkeyPatch) -> None:
        self.error: int | None = None
        opened = os.fdopen

        def half_written(handle: int, *arguments: Any, **options: Any) -> Any:
            if self.error:
                with opened(handle, *arguments, **options) as file:
                    file.write(b"{")
                raise OSError(self.error, os.strerror(self.error))
            return opened(handle, *arguments, **options)

        monkeypatch.setattr(os, "fdopen", half_written)


@pytest.fixture
def disk(monkeypatch: pytest.MonkeyPatch) -> Disk:
    return Disk(monkeypatch)


def test_the_folder_is_created_with_its_parents(tmp_path: Path) -> None:
    folder = RecordFolder(str(tmp_path / "a" / "b"))
    folder.write(FILES)
    assert folder.complete is True
    assert folder.describe_location() == str(tmp_path / "a" / "b" / "record.html")
    assert sorted(path.name for path in (tmp_path / "a" / "b").iterdir()) == ["record.html", "record.json"]


@pytest.mark.parametrize("below", ["", "below", "far/below"])
def test_a_file_in_the_way_is_named(tmp_path: Path, below: str) -> None:
    (tmp_path / "way").write_text("")
    folder = RecordFolder(str(tmp_path / "way" / below))
    folder.write(FILES)
    assert folder.describe_location() == f"it could not be written: {tmp_path / 'way'} is not a folder"


def test_a_link_that_leads_nowhere_is_named(tmp_path: Path) -> None:
    (tmp_path / "way").symlink_to(tmp_path / "gone")
    folder = RecordFolder(str(tmp_path / "way"))
    folder.write(FILES)
    assert folder.describe_location().endswith(f"{tmp_path / 'way'} is not a folder")


@pytest.mark.parametrize("path", [r"C:\records", r"\\files\records"])
def test_a_path_of_windows_makes_no_odd_folder_here(tmp_path: Path, path: str) -> None:
    folder = RecordFolder(str(tmp_path / path))
    folder.write(FILES)
    assert "a Windows path" in folder.describe_location()
    assert list(tmp_path.iterdir()) == []


@pytest.mark.parametrize("path", ["~nobody-of-this-name/record", "a\0b", "x" * 300])
def test_a_path_that_is_none_is_a_sentence(tmp_path: Path, monkeypatch: pytest.MonkeyPatch, path: str) -> None:
    monkeypatch.chdir(tmp_path)
    folder = RecordFolder(path)
    folder.write(FILES)
    assert folder.complete or folder.describe_location().startswith("it could not be written: ")


@pytest.mark.parametrize("error", [errno.ENOSPC, errno.EACCES, errno.EROFS, errno.EDQUOT, errno.EIO])
def test_a_disk_that_takes_nothing(tmp_path: Path, disk: Disk, error: int) -> None:
    folder = RecordFolder(str(tmp_path))
    disk.error = error
    folder.write(FILES)
    assert folder.describe_location() == f"it could not be written: {tmp_path}: {os.strerror(error)}"
    assert list(tmp_path.iterdir()) == []


def test_a_disk_that_is_full_in_the_midst_and_has_room_again(tmp_path: Path, disk: Disk) -> None:
    folder = RecordFolder(str(tmp_path))
    folder.write({"record.json": "1"})
    disk.error = errno.ENOSPC
    folder.write({"record.json": "2"})
    folder.write({"plan.md": "plan"})
    # The file has the last complete content.
    assert (tmp_path / "record.json").read_text() == "1"
    what, why = folder.describe_location().split(", ", 1)
    assert what == f"{tmp_path / 'record.json'} is not complete"
    assert why == f"the rest could not be written: {tmp_path}: No space left on device"
    disk.error = None
    folder.write({"record.html": "page"})
    assert folder.complete
    assert {path.name: path.read_text() for path in tmp_path.iterdir()} == {
        "record.json": "2",
        "plan.md": "plan",
        "record.html": "page",
    }


def test_something_in_the_way_of_the_plan_alone(tmp_path: Path) -> None:
    (tmp_path / "plan.md").mkdir()
    folder = RecordFolder(str(tmp_path))
    folder.write({"plan.md": "plan", **FILES})
    assert (
        folder.describe_location()
        == f"{tmp_path / 'record.html'}; plan.md could not be written: {tmp_path}/plan.md is a folder"
    )


def test_half_a_character_is_no_obstacle(tmp_path: Path) -> None:
    folder = RecordFolder(str(tmp_path))
    folder.write({"record.json": "B\udcfcro"})
    assert (tmp_path / "record.json").read_text(encoding="utf-8") == "B?ro"


def test_the_record_of_an_earlier_run_is_kept_once(tmp_path: Path) -> None:
    (tmp_path / "record.json").write_text('{"started": "2026-11-22T16:30:00Z"}')
    folder = RecordFolder(str(tmp_path))
    folder.write({"plan.md": "plan"})
    folder.write(FILES)
    folder.write(FILES)
    assert sorted(path.name for path in tmp_path.iterdir()) == [
        "plan.md",
        "record-20261122T163000Z.json",
        "record.html",
        "record.json",
    ]


def written(folder: Path) -> dict[str, str]:
    """Return the run of each record by file name, with times replaced by T."""
    return {re.sub(r"\d{8}T\d{6}Z", "T", path.name): read_json(path)["run_id"] for path in folder.glob("*.json")}


def one(run_id: str, **more: Any) -> dict[str, str]:
    return {
        "record.json": json.dumps({"run_id": run_id, "started": "2026-11-22T16:30:00Z", **more}),
        "record.html": "p",
    }


def test_the_record_of_a_run_keeps_its_name(tmp_path: Path) -> None:
    """Checks of the gates come before it, a read-only start belongs to it, and a verification follows."""
    RecordFolder(str(tmp_path)).write(one("preflight", changed=False), changed=False)
    assert written(tmp_path) == {"record.json": "preflight"}
    for night in ("first", "second"):
        folder = RecordFolder(str(tmp_path))
        folder.write(one(night, changed=False), changed=False)
        folder.write({"record.json": one(night, changed=True)["record.json"]}, changed=True)
        RecordFolder(str(tmp_path)).write(one("verify", changed=False), changed=False, complete=True)
    assert written(tmp_path) == {
        "record-T.json": "preflight",
        "record-T-2.json": "first",
        "record.json": "second",
        "checked-T.json": "verify",
        "checked.json": "verify",
    }
    assert folder.describe_location() == str(tmp_path / "record.html")
    assert (tmp_path / "record.html").exists()


def test_a_run_that_finds_everything_done_completes_one_that_was_stopped(tmp_path: Path) -> None:
    RecordFolder(str(tmp_path)).write(one("killed", changed=True, outcome="stopped"))
    RecordFolder(str(tmp_path)).write(one("again"), changed=False, complete=True)
    assert written(tmp_path) == {"record-T.json": "killed", "record.json": "again"}


def test_an_update_takes_the_name_back_with_its_first_change(tmp_path: Path) -> None:
    """Somebody runs plan while the folder's first apply waits for its answer."""
    apply = RecordFolder(str(tmp_path))
    apply.write(one("apply", changed=False), changed=False)
    RecordFolder(str(tmp_path)).write(one("plan", changed=False), changed=False)
    apply.write({"record.json": one("apply", changed=True)["record.json"]}, changed=True)
    assert sorted(written(tmp_path).values()) == ["apply", "plan"]
    assert written(tmp_path)["record.json"] == "apply"
    assert apply.describe_location() == str(tmp_path / "record.html")
    assert len(list(tmp_path.glob("*.html"))) == 2


@pytest.mark.parametrize(("changed", "owner"), [(True, "apply"), (False, "maintenance")])
def test_only_a_run_with_a_change_takes_the_name_back_at_its_end(tmp_path: Path, changed: bool, owner: str) -> None:
    apply = RecordFolder(str(tmp_path))
    apply.write(one("apply", changed=changed), changed=changed)
    RecordFolder(str(tmp_path)).write(one("maintenance", changed=True))
    apply.reclaim_name()
    apply.write(one("apply", changed=changed), changed=changed)
    assert sorted(written(tmp_path).values()) == ["apply", "maintenance"]
    assert written(tmp_path)["record.json"] == owner


def test_runs_side_by_side_have_a_record_each(tmp_path: Path) -> None:
    runs = {name: RecordFolder(str(tmp_path)) for name in ("one", "two", "three")}
    for number in range(3):
        for name, folder in runs.items():
            folder.write(one(name, number=number))
    assert written(tmp_path) == {"record-T.json": "one", "record-T-2.json": "two", "record.json": "three"}
    assert {read_json(path)["number"] for path in tmp_path.glob("*.json")} == {2}
    assert {folder.describe_location() for folder in runs.values()} == set(map(str, tmp_path.glob("*.html")))


def test_the_record_is_written_without_a_home_or_working_folder(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    def gone() -> str:
        raise FileNotFoundError(errno.ENOENT, os.strerror(errno.ENOENT))

    monkeypatch.setattr(module.Path, "absolute", lambda path: gone())
    monkeypatch.chdir(tmp_path)
    folder = RecordFolder("record")
    folder.write(FILES)
    assert folder.complete


def test_a_locked_folder_does_not_stop_a_run(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    pauses = list[float]()
    monkeypatch.setattr(module, "LOCK_TIMEOUT", 0.1)
    monkeypatch.setattr(time, "sleep", pauses.append)
    folder = RecordFolder(str(tmp_path))
    with lock_folder(tmp_path):
        folder.write(FILES)
        waited = len(pauses)
        folder.write({"plan.md": "plan"})
    assert folder.complete, "once, and not with each file"
    assert 0 < waited == len(pauses), "once, and not with each file"


# The child takes no lock of another thread: it only waits for its end.
@pytest.mark.filterwarnings("ignore:This process .* is multi-threaded:DeprecationWarning")
def test_a_worker_that_begins_meanwhile_does_not_keep_the_folder(tmp_path: Path) -> None:
    """The worker waits until its result is read, and the reader waits for the folder. That would be a deadlock."""
    with lock_folder(tmp_path):
        worker = os.fork()
        if not worker:
            signal.pause()
            os._exit(0)
    handle = os.open(tmp_path, os.O_RDONLY)
    try:
        fcntl.flock(handle, fcntl.LOCK_EX | fcntl.LOCK_NB)
    finally:
        os.close(handle)
        os.kill(worker, signal.SIGKILL)
        os.waitpid(worker, 0)
