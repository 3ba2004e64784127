# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The gates, judged as the preflight does it, by data from the hosts of a running lab and without a playbook."""

from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any

import yaml

from ansible_collections.mailops.exchange.lab.estate.loader import complete, load_estate
from ansible_collections.mailops.exchange.lab.rehearsal.inventory import CATALOGUE, inventory, write_files
from ansible_collections.mailops.exchange.lab.rehearsal.simulation import Lab
from ansible_collections.mailops.exchange.plugins.action.directory_info import PRODUCTS_IN_DIRECTORY, _test_logon
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.catalogue.load import load
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.directory.controller import Directory
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.installer import install, package
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.servers.exchange_info import read_exchange
from ansible_collections.mailops.exchange.plugins.plugin_utils.facts.preflight import read_facts
from ansible_collections.mailops.exchange.plugins.plugin_utils.gates import signed_statements
from ansible_collections.mailops.exchange.plugins.plugin_utils.gates.judge import judge
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.clock import SteppedClock
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.errors import HostError
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.session import Session
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.winrm import session as winrm
from ansible_collections.mailops.exchange.plugins.plugin_utils.up_to_2003.cluster.state_reader import read_cluster
from ansible_collections.mailops.exchange.plugins.plugin_utils.up_to_2003.hosts.rpc import session as rpc
from ansible_collections.mailops.exchange.plugins.plugin_utils.updates.updates import with_required
from ansible_collections.mailops.exchange.tests.support.data.preflight_facts import view_of
from ansible_collections.mailops.exchange.tests.support.sessions.lab_session import LabClock
from ansible_collections.mailops.exchange.tests.support.sessions.rpc_sessions import DirectRpcSession, servers
from ansible_collections.mailops.exchange.tests.support.sessions.running_lab import logon

ESTATES = Path(__file__).resolve().parents[3] / "lab" / "estates"


def example(name: str, **changes: Any) -> dict[str, Any]:
    """Return an estate from the examples with other settings."""
    estate = load_estate(ESTATES / f"{name}.yml")
    return {**estate, **changes}


def written(text: str) -> dict[str, Any]:
    """Complete an estate that a test has written like a file."""
    return complete(yaml.safe_load(text))


@contextmanager
def running(folder: Path, estate: dict[str, Any]) -> Iterator[Lab]:
    """Run a lab with this estate, and check at its end that it had no errors of its own."""
    lab = Lab({**estate, "speed": 0}, None)
    lab.start()
    try:
        write_files(lab, folder)
        yield lab
    finally:
        lab.stop()
    assert lab.trouble == []


def session_to(lab: Lab, name: str, *, read_only: bool = True) -> Session:
    """Open a session to a machine over its own channel."""
    machine = lab.world.machines[name]
    settings = logon(lab, name)
    options: dict[str, Any] = {
        "host": name,
        "clock": SteppedClock(),
        "read_only": read_only,
    }
    if machine.channel == "rpc":
        options |= {"clock": LabClock(lab.world), "poll_interval": 15.0}
        endpoint = rpc.Endpoint(machine.address, **settings, signing="when_possible")
        return DirectRpcSession(endpoint, servers(lab)(name), lambda: False, **options)
    return winrm.WinrmSession(winrm.Endpoint(machine.address, **settings), **options)


def read_server(session: Session, updates: list[dict[str, Any]]) -> dict[str, Any]:
    """Return the observations of a server that the gates need, as the roles collect them."""
    found: dict[str, Any] = {"note": None, "connector": None, "exchange": read_exchange(session), "cluster": None}
    if found["exchange"]["clustered"]:
        found["cluster"] = read_cluster(session, 0).to_dict()
    found["packages"] = {
        entry["id"]: package.observe(session, entry, None, session.run_path(entry["id"]))
        for entry in updates
        if entry.get("product") == found["exchange"]["product"]
    }
    found["installations"] = {
        entry["id"]: install.observe(session, entry, found["exchange"])
        for entry in updates
        if entry.get("product") == found["exchange"]["product"]
    }
    found["facts"] = read_facts(session)
    return found


def judged(lab: Lab, folder: Path) -> dict[str, Any]:
    """Read every machine, and judge all gates by the inventory that the lab writes."""
    given = inventory(lab, folder)["all"]["children"]["exchange_servers"]["vars"]
    keys = given["mailops_exchange_update"]
    updates = with_required(load([str(folder / CATALOGUE)]), [keys] if isinstance(keys, str) else keys)
    hosts: dict[str, Any] = {}
    for name in lab.world.hosts:
        with session_to(lab, name) as session:
            hosts[name] = read_server(session, updates)

    controllers: dict[str, Any] = {}
    for name in lab.world.controller_hosts:
        with session_to(lab, name) as session:
            controllers[name] = {"facts": read_facts(session, "controller", updates=updates)}

    directory, problem = None, ""
    settings = given.get("mailops_exchange_directory")
    try:
        if settings:
            read = Directory(**settings)
            servers, databases = read.servers(), read.storage()[0]
            for name, entry in servers.items():
                if entry["product"] in PRODUCTS_IN_DIRECTORY:
                    entry["databases"] = databases.get(name, [])
            directory = {"servers": servers}
            if given.get("mailops_exchange_setup_user"):
                account = given["mailops_exchange_setup_user"], given["mailops_exchange_setup_password"]
                directory["account"] = _test_logon(read, *account)
    except HostError as error:
        problem = error.message

    times = sorted(found["facts"]["time"] for found in hosts.values())
    view = view_of(
        hosts=hosts,
        controllers=controllers,
        directory=directory,
        directory_error=problem,
        directory_given=bool(settings),
        updates=updates,
        now=times[len(times) // 2],
        setup_account=given.get("mailops_exchange_setup_user"),
    )
    return judge(view, signed_statements.read_statements(given["mailops_exchange_statements"]))
