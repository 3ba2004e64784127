# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The course of a run: choose and check the machine, give the tests their fixtures, clean up, and report."""

import getpass
import json
import os
import signal
import subprocess
import sys
from collections.abc import Callable, Iterator
from contextlib import ExitStack, contextmanager
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

import pytest

from ansible_collections.mailops.exchange.lab.estate.loader import load_estate
from ansible_collections.mailops.exchange.lab.invariants import leftovers
from ansible_collections.mailops.exchange.lab.rehearsal.inventory import INVENTORY, write_files
from ansible_collections.mailops.exchange.lab.rehearsal.simulation import Lab
from ansible_collections.mailops.exchange.plugins.plugin_utils.actions.capture import CaptureBuffer, save_over
from ansible_collections.mailops.exchange.plugins.plugin_utils.actions.logon.account_options import Account
from ansible_collections.mailops.exchange.plugins.plugin_utils.capture.document import write
from ansible_collections.mailops.exchange.plugins.plugin_utils.files import printable
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts import recording
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.computer import computer_name, to_down_level_name
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.errors import HostError, Refused, refuses_password
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.session import Session, explain, hide

from .footprint import ANNOUNCEMENT, NAME, Footprint, refuse_unfit
from .machine import Machine, is_simulated, read_inventory
from .page import AGREES, DIFFERS, NOT_TRIED, ROOT, Page, Row

PAGE = "conformance.md"
CAPTURE = "conformance.capture"
JOURNAL = "journal.jsonl"
REFUSED = 2
HERE = Path(__file__).resolve().parent


@dataclass
class Run:
    """The data for the report. ``machine`` is None until the tests may begin."""

    page: Page = field(default_factory=Page)
    answers: CaptureBuffer = field(default_factory=CaptureBuffer)
    machine: Machine | None = None
    names: list[str] = field(default_factory=list)

    def secrets(self) -> list[str]:
        """Return the passwords of the inventory and of the sessions, also as Python prints them, the longest first."""
        variables = self.machine.variables if self.machine else {}
        known = {str(value) for name, value in variables.items() if "pass" in name and value}
        known |= {secret for note in self.answers.read() for secret in note.get("secrets", ())}
        return sorted(known | {repr(secret)[1:-1] for secret in known}, key=len, reverse=True)


RUN = pytest.StashKey[Run]()


def pytest_configure(config: pytest.Config) -> None:
    """Begin the report."""
    config.stash[RUN] = Run()


def pytest_sessionstart(session: pytest.Session) -> None:
    """Keep variables out of tracebacks. pytest shortens their values, and a part of a password cannot be recognized."""
    option = session.config.option
    if option.tbstyle in ("auto", "long") or option.showlocals or option.fulltrace:
        option.tbstyle, option.showlocals, option.fulltrace = "short", False, False
        print("Tracebacks are short and without variables, because these hold passwords.")


def pytest_collection_finish(session: pytest.Session) -> None:
    """Give each test its row, and let the restart come last."""
    session.items.sort(key=lambda item: item.path.name == "test_restart.py")
    for item in session.items:
        if item.path.resolve().parent == HERE:
            said = item.function.__doc__.partition("\n")[0].format(**item.callspec.params if "[" in item.name else {})
            session.config.stash[RUN].page.rows[item.nodeid] = Row(said, ", ".join(item.function.relied_on_by))


@pytest.hookimpl(wrapper=True)
def pytest_runtest_makereport(item: pytest.Item, call: pytest.CallInfo[None]) -> Any:
    """Write a test's result into its row. The first difference counts. Hide passwords in what pytest prints."""
    report = yield
    if report.failed:
        secrets = item.config.stash[RUN].secrets()
        report.longrepr = hide(report.longreprtext, secrets)
        report.sections = [(title, hide(text, secrets)) for title, text in report.sections]
    row = item.config.stash[RUN].page.rows.get(item.nodeid)
    if row is None:
        return report
    if call.excinfo is not None and row.result != DIFFERS:
        error = call.excinfo.value
        row.result = NOT_TRIED if report.skipped else DIFFERS
        row.seen = explain(error) if isinstance(error, HostError) else _describe(call.excinfo, report.skipped)
    elif call.when == "call":
        row.result = AGREES
    return report


def _describe(caught: pytest.ExceptionInfo[BaseException], skipped: bool) -> str:
    """Return the reason for a skip, or an error with its line in the test, without the introspection below it."""
    first = str(caught.value).partition("\n")[0]
    own = [each for each in caught.traceback if Path(each.path).resolve().match(f"{HERE}/test_*.py")]
    if skipped:
        return first
    kind = "" if caught.errisinstance(AssertionError) else f"{caught.typename}: "
    if not own:
        return f"{kind}{first}"
    return f"{kind}{first}; in {Path(own[0].path).name}:{own[0].lineno + 1}: {own[0].statement[0].strip()}"


@contextmanager
def _terminal(config: pytest.Config) -> Iterator[None]:
    capture = config.pluginmanager.getplugin("capturemanager")
    capture.suspend_global_capture(in_=True)
    try:
        yield
    finally:
        sys.stdout.flush()
        capture.resume_global_capture()


@contextmanager
def _lab(folder: Path, out: Path) -> Iterator[Path]:
    """Yield the inventory of a lab, which listens within the block."""
    (out / JOURNAL).unlink(missing_ok=True)
    with Lab(load_estate(HERE / "estate.yml") | {"speed": 0}, journal=out / JOURNAL) as lab:
        write_files(lab, folder)
        yield folder / INVENTORY
    assert lab.trouble == []


def _left_in_the_lab(out: Path) -> list[str]:
    """Return the last entry of the lab's journal, unless it says that nothing is left."""
    said = json.loads((out / JOURNAL).read_text(encoding="utf-8").splitlines()[-1])["call"]
    return [] if said == leftovers.NOTHING else [said]


def _choose(config: pytest.Config, inventory: Path) -> Machine:
    """Return the machine, with a password."""
    name = config.getoption("--machine") or (None if config.getoption("--windows") else "srv1")
    found = read_inventory(inventory, name, ask_vault=config.getoption("--ask-vault-pass"))
    if not found.logon.user:
        raise Refused(f"{found.name} has no ansible_user", remedy="name an administrator of the machine")
    if not found.logon.password:
        if not sys.stdin.isatty():
            raise Refused(
                f"{found.name} has no ansible_password", remedy="set it, or run this in a terminal to be asked"
            )
        found.variables["ansible_password"] = getpass.getpass(f"Password of {found.logon.user}: ")
    return found


def _announce(config: pytest.Config, host: str, windows: str) -> None:
    print(f"\n{host}: {printable.line(windows)}\n{ANNOUNCEMENT}")
    if config.getoption("--restart"):
        print(f"They RESTART {host}.")
    if (
        config.getoption("--windows")
        and sys.stdin.isatty()
        and input("Continue? [y/N] ").strip().lower() not in ("y", "yes")
    ):
        raise Refused("you have not agreed")


@pytest.fixture(scope="session")
def prepared(
    pytestconfig: pytest.Config, tmp_path_factory: pytest.TempPathFactory
) -> Iterator[tuple[Machine, Footprint]]:
    """Check the machine, and say what will be created. Remove it at the end, also after Ctrl-C."""
    config, run, own = pytestconfig, pytestconfig.stash[RUN], tmp_path_factory.mktemp("control-node")
    with ExitStack() as stack:
        patch = stack.enter_context(pytest.MonkeyPatch.context())
        patch.setenv("ANSIBLE_HOME", str(own))
        patch.setenv("MAILOPS_EXCHANGE_RECORD_DIR", str(own / "record"))
        patch.setattr(recording, "recorder", run.answers)
        for number in (signal.SIGTERM, signal.SIGHUP):
            stack.callback(signal.signal, number, signal.signal(number, signal.default_int_handler))

        try:
            out = config.getoption("--out")
            out.mkdir(parents=True, exist_ok=True)
            for name in (PAGE, CAPTURE):
                (out / name).unlink(missing_ok=True)

            with _terminal(config):
                found = _choose(config, config.getoption("--windows") or stack.enter_context(_lab(own, out)))
                session = stack.enter_context(found.session())
                run.page.about = refuse_unfit(session)
                run.names = [
                    computer_name(session),
                    session.endpoint.address,
                    found.logon.user,
                    found.setup_account.user,
                ]
                way, where = session.endpoint, ", simulated by the lab" if is_simulated(session) else ""
                run.page.about += f"{where}, code page {session.encoding}, logon by {way.auth} over {way.scheme}"
                _announce(config, found.name, run.page.about)
                footprint = Footprint(session)
                if footprint.begin():
                    print("What an interrupted run had left was removed.")
        except (HostError, OSError) as error:
            why = explain(error) if isinstance(error, HostError) else str(error)
            with _terminal(config):
                print(f"\nRefused: {printable.line(why)}")
            pytest.exit("no test has run", REFUSED)

        run.machine = found
        yield found, footprint
        run.page.left = footprint.remove()

    if not config.getoption("--windows"):
        run.page.left |= {thing: [] for thing in _left_in_the_lab(out)}


@pytest.fixture(scope="session")
def machine(prepared: tuple[Machine, Footprint]) -> Machine:
    return prepared[0]


@pytest.fixture(scope="session")
def footprint(prepared: tuple[Machine, Footprint]) -> Footprint:
    return prepared[1]


@pytest.fixture
def connect(machine: Machine) -> Iterator[Callable[..., Session]]:
    """Yield a function that opens sessions, which end with the test."""
    with ExitStack() as stack:
        yield lambda **changes: stack.enter_context(machine.session(**changes))


@pytest.fixture
def session(connect: Callable[..., Session]) -> Session:
    return connect()


@pytest.fixture
def folder(session: Session, footprint: Footprint) -> str:
    """Return a new folder."""
    path = rf"{footprint.folder}\{os.urandom(3).hex()}"
    session.change(f'md "{path}"', f"creating {path}")
    return path


@pytest.fixture
def state_folder(footprint: Footprint) -> Iterator[None]:
    """Let the collection create its state folder, and remove it after the test."""
    footprint.claim_state_folder()
    yield
    footprint.remove("tasks", "state_folder")


@pytest.fixture(scope="session")
def tried_account(machine: Machine, footprint: Footprint) -> Account:
    """Return the account of jobs. If its password is refused, no test tries it again, which could lock it."""
    with machine.session() as session:
        user, password = machine.setup_account
        found = Account(to_down_level_name(session, user), password)
        try:
            session.starter(footprint.folder, NAME).log_on(*found)
        except HostError as error:
            if refuses_password(error.details.get("exit_code")):
                raise
    return found


@pytest.fixture
def account(tried_account: Account, footprint: Footprint) -> Iterator[Account]:
    """Yield the account of jobs, and let Windows forget its password afterwards."""
    yield tried_account
    footprint.remove("tasks")


@pytest.hookimpl(trylast=True)
def pytest_sessionfinish(session: pytest.Session) -> None:
    """Let the run fail if something is left on the machine."""
    if session.config.stash[RUN].page.left and not session.exitstatus:
        session.exitstatus = pytest.ExitCode.TESTS_FAILED


def pytest_terminal_summary(terminalreporter: Any, config: pytest.Config) -> None:
    """Write the page and the capture, and show the differences."""
    run, out = config.stash[RUN], config.getoption("--out")
    if run.machine is None:
        return
    host, notes, secrets = run.machine.name, run.answers.read(), run.secrets()
    commit = subprocess.run(
        ["git", "describe", "--always", "--dirty"], cwd=ROOT, capture_output=True, text=True, check=False
    )
    run.page.about += f", commit {commit.stdout.strip() or 'unknown'}"
    save_over(out / PAGE, run.page.text(host, run.names, secrets))
    accounts = {"connection": run.machine.logon.user, "setup": run.machine.setup_account.user}
    entries = [note for note in notes if "server" in note]
    capture = write(entries, hosts={host: run.names[:2]}, names=run.names, secrets=secrets, accounts=accounts)
    save_over(out / CAPTURE, capture.text)
    terminalreporter.section(f"{host}: {run.page.totals}")
    for row in run.page.rows.values():
        if row.result != AGREES:
            terminalreporter.line(f"{row.result}: {row.assumption}\n    {hide(printable.line(row.seen), secrets)}")

    for line in (*run.page.removal, f"The page: {out / PAGE}", f"The capture: {out / CAPTURE}"):
        terminalreporter.line(line)
    terminalreporter.line(
        "Names are replaced in both, and nothing was sent anywhere. Review them before you share them."
    )
