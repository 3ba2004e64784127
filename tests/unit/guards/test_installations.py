# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Installers, running or broken off, that keep a server from a restart or from returning to service."""

from contextlib import contextmanager

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.catalogue.modern_exchange import ROLES_KEY
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.guards import return_to_service
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.guards.installers import (
    read_jobs,
    wait_until_idle,
)
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.installer.installer import Installer
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.installer.task_update_progress import (
    SERVICING_KEY,
)
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.maintenance.running_installers import (
    IN_PROGRESS_KEY,
)
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.state_files.server_record import write_entries
from ansible_collections.mailops.exchange.plugins.plugin_utils.formats.update import unknown_update
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.errors import Refused
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.jobs import Job
from ansible_collections.mailops.exchange.tests.support.estates.modern import modern_lab, session_to

pytestmark = pytest.mark.ci

BUILD = "15.2.1748.10"
LATER_BUILD = "15.2.1748.26"


@contextmanager
def server_after(*events, role="mailbox"):
    """Yield a session to a server after these events. It only reads, so that no guard waits."""
    hosts = {"ex1": {"product": "2019", "build": BUILD, "role": role}, "ex2": {"product": "2019"}}
    with modern_lab(hosts=hosts) as lab, session_to(lab) as session:
        for event in events:
            event(lab.world.hosts["ex1"], session)
        session.read_only = True
        yield session


def saved(**entries):
    return lambda host, session: write_entries(session, entries)


def job_ended(exit_text, build=LATER_BUILD):
    def write_job(host, session):
        folder = session.run_path("su")
        session.make_dir(folder)
        for name, text in {"run.cmd": "", "started.txt": "", "exit.txt": exit_text, "about.txt": build}.items():
            host.files.write(rf"{folder}\{name}", f"{text}\r\n".encode())

    return write_job


def job_runs(host, session):
    installer = Installer(unknown_update("su"), session.run_folder)
    account = host.world.accounts[r"contoso\exsetup"]
    Job(session, installer.folder, installer.task).start(["ping -n 600 127.0.0.1 >nul"], account.name, account.password)


def setup_runs(host, session):
    with host.world.clock.lock:
        host.spawn("ExSetup.exe", "SYSTEM")


def windows_installs(host, session):
    write_entries(session, {"tasks": {"windows-updates": {"state": "begun"}}})
    host.registry.set(SERVICING_KEY, "ServicingInProgress", "REG_DWORD", 2)


def other_product_installs(host, session):
    with host.world.clock.lock:
        host.registry.create(IN_PROGRESS_KEY)
        host.service_manager.set_at_once("msiserver", "running", "command")
        host.spawn("msiexec.exe", "SYSTEM", command="msiexec.exe /i agent.msi")


def setup_broke_off(action="BuildToBuildUpgrade"):
    def leave_watermark(host, session):
        host.registry.set(rf"{ROLES_KEY}\AdminTools", "Watermark", "REG_SZ", "Step1")
        host.registry.set(rf"{ROLES_KEY}\AdminTools", "Action", "REG_SZ", action)

    return leave_watermark


def refusal_of(guard, session):
    """Return message and remedy of a guard's refusal, or an empty text."""
    try:
        guard(session)
    except Refused as error:
        return f"{error.message} {error.remedy}"
    return ""


#: Case -> the event, and the installer that prevents a restart, a return to service, and maintenance mode.
RUNNING = {
    "a job has ended": (job_ended("0"), ["", "", ""]),
    "a job cannot be read": (job_ended("garbled"), ["", "", ""]),
    "a job runs": (job_runs, ["the installer of su", "the installer of su", ""]),
    "Windows Update": (windows_installs, ["Windows Update", "Windows Update", ""]),
    "somebody's Setup": (setup_runs, ["ExSetup.exe", "ExSetup.exe", "ExSetup.exe"]),
    "another product": (other_product_installs, ["msiexec.exe (agent.msi)", "", "msiexec.exe (agent.msi)"]),
}


@pytest.mark.parametrize(("event", "installers"), RUNNING.values(), ids=RUNNING)
def test_a_running_installer(event, installers):
    guards = (wait_until_idle, return_to_service.check_may_return, return_to_service.check_could_return)
    with server_after(event) as session:
        assert [refusal_of(guard, session).partition(" is running")[0] for guard in guards] == installers


HALF_INSTALLED = job_ended("interrupted", BUILD)
MAINTENANCE = {"name": "EX1", "role": "mailbox", "since": 1.0, "components": {}, "transport": True, "mounted": []}
SCANNER = {"Scanner": {"start_type": "auto", "state": "running"}, "Removed": None}
#: Case -> the events, the server's role, and words of the refusal.
KEPT_OUT = {
    "half a security update": ([HALF_INSTALLED, saved(other_services=SCANNER)], "mailbox", "Start-Service Scanner"),
    "half a security update on Edge": ([HALF_INSTALLED], "edge", "there: Restart-Service MSExchangeTransport"),
    "Setup of a run": ([setup_broke_off(), saved(maintenance=MAINTENANCE)], "mailbox", "Setup resumes where"),
    "somebody's Setup": ([setup_broke_off()], "mailbox", "/Mode:Upgrade manually"),
    "Setup of a new server": ([setup_broke_off("Install")], "mailbox", "from the same installation media"),
}


@pytest.mark.parametrize("case", KEPT_OUT)
def test_a_broken_installation_keeps_the_server_out(case):
    events, role, words = KEPT_OUT[case]
    with server_after(*events, role=role) as session:
        refusal = refusal_of(return_to_service.check_may_return, session)
        assert words in refusal
        broken = return_to_service.find_refusal(session, read_jobs(session))
    assert broken.is_setup == ("-Requester Functional" in refusal) == ("Setup" in case)


#: Case -> the events, the server's role, its follow-up tasks, and whether its installation counts as broken.
RETURNED = {
    "nothing has happened": ([], "mailbox", 0, False),
    "interrupted with the old build": ([job_ended("interrupted")], "mailbox", 1, False),
    "it has served like that": (
        [HALF_INSTALLED, saved(maintenance={**MAINTENANCE, "served_broken": True})],
        "mailbox",
        1,
        True,
    ),
    "management tools serve nobody": ([setup_broke_off()], "tools", 1, True),
}


@pytest.mark.parametrize(("events", "role", "follow_ups", "is_broken"), RETURNED.values(), ids=RETURNED)
def test_any_other_server_returns(events, role, follow_ups, is_broken):
    with server_after(*events, role=role) as session:
        assert len(return_to_service.check_may_return(session)) == follow_ups
        assert return_to_service.has_broken_installation(session) == is_broken


@pytest.mark.parametrize(("exit_code", "start_type"), [("1603", "auto"), ("0", "disabled")])
def test_services_are_enabled_first_only_after_a_failed_installer(exit_code, start_type):
    def disable(host, session):
        write_entries(session, {"services": {"W3SVC": {"start_type": "auto", "state": "running"}}})
        session.set_start_type("W3SVC", "disabled")

    with server_after(job_ended(exit_code), disable) as session:
        session.read_only = False
        assert return_to_service.check_may_return(session) == []
        assert session.services(["W3SVC"])["W3SVC"].start_type == start_type
