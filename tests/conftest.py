# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The same environment for all tests on every machine."""

from __future__ import annotations

import gc
import os
import sys
import time
from collections.abc import Callable, Iterator
from itertools import count
from pathlib import Path
from runpy import run_path

import pytest
import yaml
from hypothesis import HealthCheck, settings
from hypothesis.internal.conjecture import providers

# Settings of the person who runs the tests must not decide them; children inherit what is set here.
for name in list(os.environ):
    if name.startswith(("ANSIBLE_", "MAILOPS_")) and name != "ANSIBLE_COLLECTIONS_PATH":
        del os.environ[name]
os.environ["LC_ALL"] = "C.UTF-8"
# Without a maintenance window, times are shown in the time zone of this machine.
os.environ["TZ"] = "UTC"
time.tzset()
# Records of a run from the checkout lie there: a test that runs elsewhere would go on with them.
os.environ.pop("PWD", None)
# How fast an example runs, or is thought of, says nothing but how busy the machine is. The examples are the same
# in each run: what fails here fails everywhere.
settings.register_profile("mailops", deadline=None, derandomize=True, suppress_health_check=[HealthCheck.too_slow])
settings.load_profile("mailops")
# Hypothesis also draws from the constants of all our modules that are loaded, which depend on the tests before.
providers._get_local_constants = lambda: providers._local_constants

# A machine may tell Python to keep no byte code: each of the many processes would compile all that it imports.
os.environ.pop("PYTHONDONTWRITEBYTECODE", None)
os.environ.setdefault("PYTHONPYCACHEPREFIX", str(Path(__file__).parents[1] / ".cache" / "pycache"))
sys.dont_write_bytecode, sys.pycache_prefix = False, os.environ["PYTHONPYCACHEPREFIX"]


ROOT = Path(__file__).parents[1]


def search_first(variable: str, folder: Path) -> None:
    """Put a folder at the beginning of a search path in the environment."""
    others = [entry for entry in os.environ.get(variable, "").split(os.pathsep) if entry not in ("", str(folder))]
    os.environ[variable] = os.pathsep.join([str(folder), *others])


# An editor starts pytest without the Makefile's variables. pytest-ansible reads the path of the collections after this.
search_first("PATH", Path(sys.executable).parent)
search_first("PYTHONPATH", ROOT / "tests/utils/quick")
if (ROOT / ".cache/tree").is_dir():
    search_first("ANSIBLE_COLLECTIONS_PATH", ROOT / ".cache/tree")

# The collection cannot be imported yet.
_rotation = run_path(str(ROOT / "tests/utils/rotation.py"))
_long_tests = run_path(str(ROOT / "tests/utils/long_tests.py"))

# Next month's security update changes no test, neither here nor in the processes that tests start.
_last_release = run_path(str(ROOT / "tests/utils/quick/last_release.py"))
_last_release["hide_later_releases"](yaml)
os.environ[_last_release["VARIABLE"]] = _last_release["LAST"]

SINGLE_ACTIONS = (
    "tests/lab/actions/",
    "tests/lab/exchange/",
    "tests/lab/hosts/",
    "tests/lab/up_to_2003/exchange/",
    "tests/lab/up_to_2003/hosts/",
    "tests/lab/up_to_2003/test_command_processor.py",
    "tests/lab/up_to_2003/test_install55.py",
    "tests/lab/up_to_2003/test_optimizer_client.py",
)
"""The tests in these folders and files have the marker ``integration``. Of sampled ones, only the sample has it."""
FAILURES = (
    "tests/lab/custom_tasks/test_beginning_and_end.py",
    "tests/lab/custom_tasks/test_hooks.py",
    "tests/lab/custom_tasks/test_step_tasks.py",
    "tests/lab/custom_tasks/test_unreachable_tasks.py",
    "tests/lab/guards/",
    "tests/lab/plans/test_window_end.py",
    "tests/lab/reruns/",
)
"""All tests in these files and folders have the marker ``failures``."""
FOREIGN_PROGRAMS = (
    "tests/lab/awx/test_awx.py",
    "tests/lab/foreign_programs/",
    "tests/lab/inventory/test_existing_inventory.py",
    "tests/lab/powershell/",
    "tests/lab/rehearsals/test_conformance.py::test_the_service_is_csharp_5",
    "tests/lab/timer/test_timer.py",
    "tests/lab/timer/test_timer_systemd.py",
    "tests/lab/windows_updates/test_result_forms.py",
)
"""These tests have the marker ``foreign_programs``."""


def pytest_addoption(parser: pytest.Parser) -> None:
    """Offer the whole of what is sampled otherwise."""
    parser.addoption("--quick", action="store_true", help="no long tests, and a sample of each property test")
    parser.addoption("--all-rehearsals", action="store_true", help="every test of the modules that are sampled")
    parser.addoption("--night", type=int, default=0, help="the sweeps also try the faults of this night")
    parser.addoption("--rotate", type=int, metavar="NIGHT", help="of the large tables, only this night's seventh")
    parser.addoption("--random-estates", type=int, default=40, help="so many random estates are rolled (40)")
    parser.addoption("--weather", type=int, default=0, help="all runs have this one (calm, or the test's own)")
    parser.addoption(
        "--weathers",
        type=int,
        default=0,
        help="everything is rolled in so many weathers, from that one on (a few in their own)",
    )
    parser.addoption("--without-network", action="store_true", help="examples in a weather: by their messages alone")
    parser.addoption("--two-runs", type=int, default=4, help="so many random pairs of runs at the same time (4)")
    parser.addoption("--random-groups", type=int, default=60, help="so many availability groups are planned (60)")
    versions = ["5.5", "2000", "2003", "today", "mixed", "all"]
    parser.addoption("--exchange", default="all", choices=versions, help="their version (all)")
    parser.addoption("--first-estate", type=int, default=0, help="the number of the first of them (0)")


def pytest_configure(config: pytest.Config) -> None:
    """Name the markers."""
    for command in ("ci", "explore"):
        config.addinivalue_line("markers", f"{command}: the first command that runs the test")
    config.addinivalue_line("markers", "integration: a test of the lab that runs for each change, not only nightly")
    config.addinivalue_line("markers", "long: a test in tests/unit that make test leaves to make long-tests")
    config.addinivalue_line("markers", "failures: a test of failures, hooks or reruns, for make failures")
    config.addinivalue_line("markers", "foreign_programs: a test with a program of others, for make foreign-programs")
    config.addinivalue_line("markers", "rehearsals(every): about one of so many runs by default, without a number none")
    if config.getoption("--weather"):
        os.environ["LAB_WEATHER"] = str(config.getoption("--weather"))


def is_in_sample(item: pytest.Item) -> bool:
    """Return whether the marker ``rehearsals`` lets a test run by default."""
    marker = item.get_closest_marker("rehearsals")
    if marker is None:
        return True
    return bool(marker.args) and _rotation["group_of"](item.nodeid, marker.args[0]) == 0


def keep_only(config: pytest.Config, items: list[pytest.Item], is_wanted: Callable[[pytest.Item], bool]) -> None:
    """Deselect the other tests."""
    config.hook.pytest_deselected(items=[item for item in items if not is_wanted(item)])
    items[:] = filter(is_wanted, items)


def limit_examples(item: pytest.Item) -> None:
    """Reduce a property test to its first examples. Hypothesis has no public way to override a test's own settings."""
    test = getattr(item, "function", None)
    own = getattr(test, "_hypothesis_internal_use_settings", None)
    if own and own.max_examples > _long_tests["QUICK_EXAMPLES"]:
        test._hypothesis_internal_use_settings = settings(own, max_examples=_long_tests["QUICK_EXAMPLES"])


def pytest_ignore_collect(collection_path: Path, config: pytest.Config) -> bool | None:
    """Do not even import a file of long tests for a quick run."""
    if config.getoption("--quick") and os.path.relpath(collection_path, ROOT) in _long_tests["LONG"]:
        return True
    return None


@pytest.hookimpl(tryfirst=True)  # before -m selects
def pytest_collection_modifyitems(config: pytest.Config, items: list[pytest.Item]) -> None:
    """Add the markers, and leave out the tests that are outside the sample or belong to another night.

    What rolls by Ansible itself takes ten times as long as the rest: it comes first, so that no core waits at the end.
    """
    items.sort(key=lambda item: not {"rehearse", "serving"} & set(vars(getattr(item, "module", item))))
    for item in items:
        if item.nodeid.startswith(SINGLE_ACTIONS) and is_in_sample(item):
            item.add_marker("integration")
        if item.nodeid.startswith(FAILURES):
            item.add_marker("failures")
        if item.nodeid.startswith(FOREIGN_PROGRAMS):
            item.add_marker("foreign_programs")
        if item.nodeid.startswith(_long_tests["LONG"]):
            item.add_marker("long")
    if config.getoption("--quick"):
        keep_only(config, items, lambda item: not item.get_closest_marker("long"))
        for item in items:
            limit_examples(item)
    night = config.getoption("--rotate")
    if night is not None:
        keep_only(config, items, lambda item: _rotation["runs_in_night"](item.nodeid, night))
    if config.getoption("--all-rehearsals") or config.getoption("--night") or any("::" in word for word in config.args):
        return
    keep_only(config, items, is_in_sample)


def pytest_collection_finish() -> None:
    """Exempt the collected tests from garbage collection."""
    gc.freeze()


def pytest_terminal_summary(terminalreporter: pytest.TerminalReporter) -> None:
    """Say in one line which tests were skipped for a missing program."""
    reasons = [report.longrepr[2].removeprefix("Skipped: ") for report in terminalreporter.stats.get("skipped", [])]
    if line := _long_tests["describe_missing_programs"](reasons):
        terminalreporter.write_line(line)


HOMES = count()


@pytest.fixture(autouse=True)
def own_ansible_home(monkeypatch: pytest.MonkeyPatch, tmp_path_factory: pytest.TempPathFactory) -> None:
    """Give each test its own notes, so that it does not wait for hosts that another test has changed."""
    # Only names: most tests write nothing, and to make and remove a folder for each takes longer than they do.
    home = tmp_path_factory.getbasetemp() / f"home-{next(HOMES)}"
    monkeypatch.setenv("ANSIBLE_HOME", str(home / ".ansible"))
    # Who has run a playbook in the checkout has the folder of its record there.
    monkeypatch.setenv("MAILOPS_EXCHANGE_RECORD_DIR", str(home / "record-of-nobody"))


@pytest.fixture(autouse=True)
def passwords_forgotten() -> Iterator[None]:
    """Let the next test try an account that was refused in this one, as another run may."""
    yield
    if constants := sys.modules.get("ansible.constants"):
        for note in Path(vars(constants)["DEFAULT_LOCAL_TMP"]).glob("mailops-logon-*"):
            note.unlink(missing_ok=True)


@pytest.fixture(autouse=True)
def own_clock() -> Iterator[None]:
    """Keep the time zone of one test's maintenance window out of the next test."""
    yield
    if clock := sys.modules.get("ansible_collections.mailops.exchange.plugins.plugin_utils.formats.run_clock"):
        clock.use(None)


@pytest.fixture(autouse=True)
def no_terminal(monkeypatch: pytest.MonkeyPatch) -> None:
    """Keep the width and the colours of the terminal out of what is compared."""
    monkeypatch.setenv("COLUMNS", "120")
    monkeypatch.setenv("ANSIBLE_NOCOLOR", "1")
