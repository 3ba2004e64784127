# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Services of modern Exchange before and after an installer, besides those that the run has stopped."""

from collections.abc import Iterator
from contextlib import contextmanager
from typing import Any

import pytest

from ansible_collections.mailops.exchange.lab.estate.loader import complete
from ansible_collections.mailops.exchange.lab.rehearsal.simulation import Lab
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.maintenance import (
    interfering_services,
    service_snapshot,
)
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.state_files.server_record import (
    SERVICES,
    write_entries,
)
from ansible_collections.mailops.exchange.plugins.plugin_utils.facts.shared_reads import find_interfering
from ansible_collections.mailops.exchange.plugins.plugin_utils.gates.interfering import is_never_stopped
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.clock import SteppedClock
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.winrm.session import Endpoint
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.winrm.wmi.session import WindowsSession


@contextmanager
def server(**ex1: Any) -> Iterator[tuple[Any, WindowsSession, list[str]]]:
    """Yield the lab's server, a session to it, and the session's progress messages."""
    lab = Lab(complete({"speed": 0, "hosts": {"ex1": {"product": "se", **ex1}}}), None)
    lab.start()
    try:
        host, told = lab.world.hosts["ex1"], list[str]()
        user = {"user": f"{lab.world.prefix}\\exadmin", "password": lab.password("exadmin"), "port": host.port}
        with WindowsSession(Endpoint(host.address, **user), host="ex1", clock=SteppedClock()) as session:
            session._tell = told.append
            yield host, session, told
    finally:
        lab.stop()
    assert lab.trouble == []


@pytest.mark.ci
def test_what_the_run_has_stopped_rests_until_it_is_put_back() -> None:
    """Microsoft's monitoring agent is stopped before the installer, which stops it, too."""
    with server(services={"HealthService": "running"}) as (host, session, _told):
        agent, logs = host.services["HealthService"], host.services["pla"]
        write_entries(session, {SERVICES: service_snapshot.take_snapshot(session)})
        interfering_services.stop(session, find_interfering([], []), is_never_stopped, 60)
        host.service_manager.configure("pla", "disabled")
        service_snapshot.ServiceSnapshot(session).start()
        assert agent.state == "stopped"
        assert agent.start_type == "disabled"
        assert logs.start_type == "manual"
        interfering_services.restore(session, 60)
        assert agent.state == "running"
        assert agent.start_type == "auto"


def test_state_files_of_earlier_setups_keep_nobody_from_the_next_one(monkeypatch: pytest.MonkeyPatch) -> None:
    """Any account may have made such a file, with a name that no command line accepts, or may keep one open."""
    names = ["ServiceStartupMode.xml", "ServiceState%.xml", "ServiceState-held.xml", "ExchangeSetup.log"]
    with server() as (host, session, told):
        folder = r"C:\ExchangeSetupLogs"
        host.files.make_dirs(folder)
        for name in names:
            host.files.write(f"{folder}\\{name}", b"<Objs/>")
        delete = host.files.delete
        monkeypatch.setattr(host.files, "delete", lambda path, *more: "held" in path or delete(path, *more))
        service_snapshot.delete_setup_state_files(session)
        assert [name for name in names if host.files.exists(f"{folder}\\{name}")] == names[2:]
        (line,) = told
        assert line.endswith(": ServiceState-held.xml")
