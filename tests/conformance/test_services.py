# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Stopping and restoring services. The tests compile their own, with the C# compiler that Windows includes."""

from collections.abc import Iterator
from pathlib import Path

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.maintenance import interfering_services
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.maintenance.start_types import delayed_services
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.console import service_control, services
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.errors import CommandFailed
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.session import Session

from .footprint import DEPENDENT, NAME, Footprint
from .page import relied_on_by

LIMIT = 120


@pytest.fixture(autouse=True)
def two_services(session: Session, folder: str, footprint: Footprint) -> Iterator[None]:
    """Create and start a service with a delayed start, and one that depends on it."""
    source, program = rf"{folder}\service.cs", rf"{folder}\{NAME}.exe"
    compiler = rf"{session.system_root}\Microsoft.NET\Framework64\v4.0.30319\csc.exe"
    session.write_text(source, (Path(__file__).with_name("data") / "service.cs").read_text("ascii").splitlines())
    try:
        session.change(f"{compiler} /nologo /r:System.ServiceProcess.dll /out:{program} {source}", "compiling")
        for name, more in ((NAME, ""), (DEPENDENT, f" depend= {NAME}")):
            session.change(f"sc create {name} binPath= {program} start= demand{more}", f"creating {name}")
            assert session.start_service(name, LIMIT)
        session.set_start_type(NAME, "delayed")
        yield
    finally:
        footprint.remove("services")


def states(session: Session) -> list[tuple[str, str | None]]:
    return [(each.state, each.start_type) for each in session.services([NAME, DEPENDENT]).values()]


@relied_on_by(interfering_services.stop, interfering_services.restore, service_control.dependents)
@pytest.mark.usefixtures("state_folder")
def test_services_are_stopped_and_restored(session: Session) -> None:
    """A service is disabled and stopped after one that depends on it, and both are restored, with the delayed start."""
    # The action would add the antivirus and backup services of the machine.
    result = interfering_services.stop(
        session,
        lambda table: {NAME: {**table[NAME], "why": "a test"}},
        lambda name: name not in (NAME, DEPENDENT),
        LIMIT,
    )
    assert list(result["running"]) == [DEPENDENT, NAME]
    assert result["left"] == {}
    assert states(session) == [("stopped", "disabled")] * 2
    interfering_services.restore(session, LIMIT)
    assert states(session) == [("running", "auto"), ("running", "manual")]
    assert delayed_services(session, [NAME, DEPENDENT]) == {NAME}


@relied_on_by(services.stop, services.pause, services.start)
def test_the_exit_codes_of_sc(session: Session) -> None:
    """A service can be paused, and sc.exe ends with Windows' error code: 1051, 1056, 1058, 1060 and 1062."""
    assert session.control_service(NAME, "start").exit_code == services.ALREADY_RUNNING
    assert session.control_service(NAME, "stop").exit_code == services.DEPENDENTS_RUNNING
    assert services.pause(session, DEPENDENT, LIMIT)
    assert services.resume(session, DEPENDENT, LIMIT)
    assert session.stop_service(DEPENDENT, LIMIT) is True
    assert session.stop_service(DEPENDENT, LIMIT) is False
    assert session.control_service(DEPENDENT, "stop").exit_code == services.NOT_ACTIVE
    session.set_start_type(DEPENDENT, "disabled")
    for name, code in ((DEPENDENT, 1058), (f"{NAME}-missing", services.NO_SUCH_SERVICE)):
        with pytest.raises(CommandFailed) as caught:
            session.start_service(name, LIMIT)
        assert caught.value.exit_code == code
