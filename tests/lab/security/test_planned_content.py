# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A run copies and includes only what its plan has hashed, and only to the place that the run chooses."""

from collections.abc import Callable, Iterator
from contextlib import contextmanager
from hashlib import sha256
from pathlib import Path
from typing import Any

import pytest

from ansible_collections.mailops.exchange.lab.rehearsal.inventory import CATALOGUE
from ansible_collections.mailops.exchange.tests.support.data.signed_packages import program
from ansible_collections.mailops.exchange.tests.support.estates.for_recovery import (
    ALONE,
    FAILED,
    bench_with_short_setups,
    installations,
)
from ansible_collections.mailops.exchange.tests.support.faults.administrator import after, unavailable
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import Bench, Ended
from ansible_collections.mailops.exchange.tests.support.playbooks.hook_tasks import balancer
from ansible_collections.mailops.exchange.tests.support.playbooks.rehearsal import write

KEY = "exchangese-rtm-kb5128895"
FILE = "ExchangeSubscriptionEdition-KB5128895-x64-en.exe"
OTHER = [{"ansible.builtin.debug": {"msg": "not approved"}}]
CHANGED = "has changed since the plan was made"


def supply(folder: Path, text: str = "genuine", name: str = FILE, **entry: Any) -> dict[str, Any]:
    """Write a package and a catalogue file with its hash, and return the setting for them."""
    (folder / name).write_bytes(content := program({"FileDescription": text}, (15, 2, 2562, 56)))
    package = {"path": str(folder / name), "sha256": sha256(content).hexdigest(), "size": None}
    site = write(folder, "site.yml", {KEY: {"package": package, **entry}})
    return {
        "mailops_exchange_catalogue": [str(folder / CATALOGUE), str(site)],
        "mailops_exchange_verify_package": "hash",
    }


def once_locked(lab: Bench, change: Callable[[], object]) -> Callable[[Any], None]:
    """Return the argument ``between`` of a run, which changes something when the plan has been compared."""
    pending = [change]

    def between(unused: Any) -> None:
        if pending and lab.world.hosts["post"].files.exists(r"C:\Windows\mailops\roll\run.json"):
            pending.pop()()

    return between


def assert_refused(lab: Bench, run: Ended, words: str) -> None:
    lab.settle()
    assert run.status == FAILED
    assert unavailable(lab) == []
    assert words in str(run.record["problems"])
    assert "not approved" not in str(run.said)


def test_the_name_of_a_package_chooses_no_place_on_the_server(tmp_path: Path) -> None:
    with bench_with_short_setups(tmp_path, ALONE) as lab:
        disk = lab.world.hosts["post"].files
        disk.make_dirs(r"C:\Site")
        disk.write(r"C:\Site\backup.exe", b"ours")
        run = lab.run(extra=supply(tmp_path, name=r"KB5128895\..\..\..\..\Site\backup.exe"))
        assert disk.read(r"C:\Site\backup.exe") == b"ours"
        assert_refused(lab, run, "in its name")


@pytest.mark.parametrize("verify", ["hash", "size"])
def test_a_package_that_is_exchanged_after_the_plan_is_not_copied(tmp_path: Path, verify: str) -> None:
    with bench_with_short_setups(tmp_path, ALONE) as lab:
        settings = supply(tmp_path) | {"mailops_exchange_verify_package": verify}
        run = lab.run(extra=settings, between=once_locked(lab, lambda: supply(tmp_path, "another")))
        assert not [call["call"] for call in run.calls if call["changes"] and FILE in call["call"]]
        assert_refused(lab, run, CHANGED)


def test_a_command_line_that_is_exchanged_after_the_plan_is_not_run(tmp_path: Path) -> None:
    with bench_with_short_setups(tmp_path, ALONE) as lab:
        change = once_locked(lab, lambda: supply(tmp_path, command='"{package}" /passive & other.exe'))
        run = lab.run(extra=supply(tmp_path), between=change)
        assert "other.exe" not in str(run.calls)
        assert run.status == 0
        assert installations(lab) == {"post": 1}


def test_the_verified_copy_is_installed_whatever_happens_to_its_source(tmp_path: Path) -> None:
    with bench_with_short_setups(tmp_path, ALONE) as lab:
        disk = lab.world.hosts["post"].files
        run = lab.run(
            extra=supply(tmp_path),
            between=lambda unused: disk.exists(rf"C:\Windows\mailops\{KEY}\{FILE}") and supply(tmp_path, "another"),
        )
        assert run.status == 0, run.record["problems"]
        assert installations(lab) == {"post": 1}, run.record["problems"]


@contextmanager
def with_media(tmp_path: Path) -> Iterator[tuple[Bench, dict[str, Any]]]:
    """Yield a lab that needs the cumulative update in the folder cu15, and the settings for it."""
    key, media = "exchange2019-cu15", tmp_path / "cu15"
    (media / "Setup/ServerRoles/Common").mkdir(parents=True)
    for name in ("Setup.exe", "Setup/ServerRoles/Common/ExSetup.exe"):
        (media / name).write_bytes(content := program({"FileDescription": "Exchange"}, (15, 2, 1748, 10)))
    package = {"path": str(media / "Setup.exe"), "sha256": sha256(content).hexdigest(), "size": None}
    site = write(tmp_path, "site.yml", {key: {"package": package}})
    settings = {"mailops_exchange_catalogue": [str(tmp_path / CATALOGUE), str(site)]}
    hosts = {"post": {"product": "2019", "build": "15.2.1544.25"}}
    with bench_with_short_setups(tmp_path, {"update": key, "directory": {"prepared_for": key}, "hosts": hosts}) as lab:
        yield lab, settings


@pytest.mark.parametrize("moment", ["before the run", "during the run"])
def test_a_file_that_is_added_to_approved_media_reaches_no_server(tmp_path: Path, moment: str) -> None:
    with with_media(tmp_path) as (lab, settings):
        settings["approved_plan"] = lab.run("plan", extra=settings).plan["digest"]
        add = (tmp_path / "cu15/added.dll").touch
        if moment == "before the run":
            add()
        run = lab.run(extra=settings, between=once_locked(lab, add))
        assert "added.dll" not in str(run.calls)
        assert_refused(lab, run, CHANGED if moment == "during the run" else "are not the approved ones")


def test_the_plan_copies_media_again_that_have_changed_since_their_copy(tmp_path: Path) -> None:
    hook = write(tmp_path, "hook.yml", [{"ansible.builtin.fail": {"msg": "not tonight"}}])
    with with_media(tmp_path) as (lab, settings):

        def next_copies() -> bool:
            return any(step["step"] == "stage_package" for step in lab.run("plan", extra=settings).plan["steps"])

        (tmp_path / "cu15/added.dll").touch()
        lab.run(extra=settings | {"mailops_exchange_hooks": {"before_turn": str(hook)}})
        assert not next_copies()
        (tmp_path / "cu15/added.dll").unlink()
        assert next_copies()


@pytest.mark.explore(release=["inner.yml", "role/install.ps1"])
@pytest.mark.parametrize(
    "name",
    ["inner.yml", "hook.yml", "role/install.ps1"],
)
def test_a_hook_that_is_exchanged_is_not_included_and_the_server_comes_back(tmp_path: Path, name: str) -> None:
    tasks = [{"include_tasks": "inner.yml"}, {"include_role": {"name": str(tmp_path / "role")}}]
    for folder, each in ((tmp_path, "inner.yml"), (tmp_path / "role/tasks", "main.yml")):
        write(folder, each, [{"ansible.builtin.debug": {"msg": "approved"}}])
    hooks = {"after_installation": str(write(tmp_path, "hook.yml", tasks))}
    with bench_with_short_setups(tmp_path, ALONE) as lab:
        after(lab, "installer_started", 1, lambda: write(tmp_path, name, OTHER))
        assert_refused(lab, lab.run(extra={"mailops_exchange_hooks": hooks}), f"hook after_installation {CHANGED}")


def test_a_server_rejoins_its_pool_by_the_planned_tasks(tmp_path: Path) -> None:
    settings = balancer(tmp_path, "in")
    (tmp_path / "join.yml").rename(tmp_path / "inner.yml")
    write(tmp_path, "join.yml", [{"include_tasks": "inner.yml"}])
    with bench_with_short_setups(tmp_path, ALONE) as lab:
        after(lab, "installer_started", 1, lambda: write(tmp_path, "inner.yml", OTHER))
        run = lab.run(extra=settings)
        assert "post: ended join owa" in str(run.said), run.record["problems"]
        assert "not approved" not in str(run.said), run.record["problems"]
        assert run.status == 0
        assert unavailable(lab) == []
        assert CHANGED in str(run.record["due"])


def test_a_file_that_an_earlier_task_writes_is_included(tmp_path: Path) -> None:
    hooks = {"after_installation": str(write(tmp_path, "hook.yml", [{"include_tasks": "later.yml"}]))}
    with bench_with_short_setups(tmp_path, ALONE) as lab:
        after(lab, "installer_started", 1, lambda: write(tmp_path, "later.yml", OTHER))
        run = lab.run(extra={"mailops_exchange_hooks": hooks})
        assert run.status == 0, run.record["problems"]
        assert "not approved" in str(run.said), run.record["problems"]
        assert "neither checked nor covered" in str(run.plan["notices"])
