# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Samba judges each kind of request that the rpc channel can send. The lab alone could share the channel's mistakes.

If you add a call to the channel, let ``send_every_kind`` send it.
"""

import ast
import shutil
import struct
from collections import defaultdict
from dataclasses import replace
from importlib import import_module
from pathlib import Path
from types import ModuleType
from typing import Any

import pytest
from impacket.dcerpc.v5.ndr import NDRCALL

from ansible_collections.mailops.exchange.lab.rehearsal.simulation import Lab
from ansible_collections.mailops.exchange.plugins.plugin_utils.up_to_2003.hosts import rpc
from ansible_collections.mailops.exchange.plugins.plugin_utils.up_to_2003.hosts.rpc import library
from ansible_collections.mailops.exchange.plugins.plugin_utils.up_to_2003.hosts.rpc.pipes import Interface, Pipes
from ansible_collections.mailops.exchange.plugins.plugin_utils.up_to_2003.hosts.rpc.session import RpcSession
from ansible_collections.mailops.exchange.tests.lab.foreign_programs.ndrdump import Request, compare_with_samba
from ansible_collections.mailops.exchange.tests.support.sessions.rpc_lab import lab_with_one_host, opened

Samples = dict[str, dict[int, Request]]
"""Name of a call's class -> a request for each length. One of another length has other texts, pointers or padding."""

HARMLESS = {
    # MS-RRP 3.1.5.10 ignores the content of the class. impacket itself sends 64 characters there.
    ("winreg_EnumKey", "length 2, not 0"),
    # MS-RRP 3.1.5.11 asks for the length 0. The recorded request in Samba's torture/ndr/winreg.c has it, too.
    ("winreg_EnumValue", "length 0, not 2"),
    # This is the room for the class (MS-RRP 3.1.5.16), which Samba's type cannot state. impacket itself sends 1024.
    ("winreg_QueryInfoKey", "name_size 512, not 2"),
    # impacket's own definition of the call has an unused number after the handle.
    ("samr_Close", "24 bytes, where Samba has 20"),
}
#: NT 4.0 restarts by another interface. Its message has a character that takes four bytes.
RESTART_MESSAGES = {"nt4": "Größe \U0001d11e", "2000": "", "server2003": "Exchange update"}


def send_every_kind(lab: Lab, session: RpcSession, restart_message: str) -> None:
    """Make each call of the channel at least once, the restart last."""
    setup = r"HKLM\SOFTWARE\Microsoft\Exchange\Setup"
    session.registry_read([setup, r"HKCR\.txt", r"HKU\.DEFAULT"], subkeys=[r"HKLM\SOFTWARE"])
    session.registry_set(setup, "Odd", 1)
    session.registry_set(setup, "Odd", None)
    session.processes()

    session.boot_time()
    session.administrators()
    session.events("Application")
    session.events("System")

    session.all_services()
    session.services(["MSExchangeIS"])
    session.dependent_services("MSExchangeSA")
    session.control_service("TrendServer", "stop")
    session.set_start_type("TrendServer", "manual")
    session.run("ver", changes=False)
    session.starter(r"C:\trial", "trial").log_on(rf"{lab.world.prefix}\exsetup", lab.password("exsetup"))

    session.restart(30, restart_message)


@pytest.fixture(scope="module")
def samples(tmp_path_factory: pytest.TempPathFactory) -> Samples:
    """Return the requests that the channel sends to each version of Windows."""
    recorded: Samples = defaultdict(dict)
    call = Pipes.call

    def record(pipes: Pipes, interface: Interface, request: Any, *arguments: Any, **options: Any) -> Any:
        encoded = request.getData()
        recorded[type(request).__name__][len(encoded)] = Request(interface.uuid, request.opnum, encoded)
        return call(pipes, interface, request, *arguments, **options)

    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(Pipes, "call", record)
        for system, message in RESTART_MESSAGES.items():
            with lab_with_one_host(tmp_path_factory.mktemp("lab"), system, speed=0) as lab, opened(lab) as session:
                send_every_kind(lab, session, message)
    return dict(recorded)


@pytest.fixture
def ndrdump(pytestconfig: pytest.Config) -> None:
    """Skip a test without the program, except in the release check, which must not pass without this judge."""
    if shutil.which("ndrdump"):
        return
    if pytestconfig.getoption("command") == ["release"]:
        pytest.fail("The release check needs ndrdump (Debian: samba-testsuite). Run .ci/packages install.")
    pytest.skip("ndrdump is not installed")


def calls_of(module: ModuleType) -> set[str]:
    """Return the names of a module's classes for requests."""
    classes = [value for value in vars(module).values() if isinstance(value, type) and issubclass(value, NDRCALL)]
    return {each.__name__ for each in classes if hasattr(each, "opnum")}


def names_in(source: str) -> set[str]:
    """Return the names and texts in Python code, except for names of which only an attribute is read."""
    nodes = list(ast.walk(ast.parse(source)))
    owners = {node.value for node in nodes if isinstance(node, ast.Attribute)}
    attributes = {node.attr for node in nodes if isinstance(node, ast.Attribute) and node not in owners}
    texts = {node.value for node in nodes if isinstance(node, ast.Constant) and isinstance(node.value, str)}
    # impacket has a function hNAME that sends the request NAME.
    return attributes | texts | {name.removeprefix("h") for name in attributes}


def calls_of_the_channel() -> set[str]:
    """Return the calls that the channel's code defines, and those of impacket that it mentions."""
    imported = [value for value in vars(library).values() if isinstance(value, ModuleType)]
    of_impacket = {name for module in imported for name in calls_of(module)}
    calls = set()
    for path in Path(rpc.__file__).parent.glob("[!_]*.py"):
        calls |= calls_of(import_module(f"{rpc.__name__}.{path.stem}"))
        calls |= names_in(path.read_text()) & of_impacket
    return calls


@pytest.mark.ci
def test_every_kind_of_request_has_a_sample(samples: Samples) -> None:
    assert set(samples) == calls_of_the_channel()


@pytest.mark.usefixtures("ndrdump")
def test_samba_encodes_every_request_alike_except_for_harmless_differences(samples: Samples, tmp_path: Path) -> None:
    requests = [request for by_length in samples.values() for request in by_length.values()]
    results = {compare_with_samba(request, tmp_path) for request in requests}
    assert {(name, difference) for name, difference in results if difference} == HARMLESS


@pytest.mark.usefixtures("ndrdump")
def test_samba_notices_a_restart_message_without_room_for_its_nul(samples: Samples, tmp_path: Path) -> None:
    right = max(samples["BaseInitiateShutdown"].values(), key=lambda request: len(request.arguments))
    arguments = bytearray(right.arguments)
    # After two pointers: the length, the room in bytes, a pointer, and the room in characters.
    (length,) = struct.unpack_from("<H", arguments, 8)
    struct.pack_into("<H", arguments, 10, length)
    struct.pack_into("<I", arguments, 16, length // 2)
    wrong = replace(right, arguments=bytes(arguments))
    assert compare_with_samba(wrong, tmp_path) == ("initshutdown_Init", "size 30, not 32")


@pytest.mark.usefixtures("ndrdump")
def test_samba_notices_a_truncated_request(samples: Samples, tmp_path: Path) -> None:
    right, *_others = samples["BaseRegOpenKey"].values()
    truncated = replace(right, arguments=right.arguments[:-4])
    assert compare_with_samba(truncated, tmp_path)[1] == "Samba cannot read it"
