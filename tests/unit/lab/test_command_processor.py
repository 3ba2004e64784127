# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Commands that cmd.exe runs at its start because the registry says so."""

import pytest

from ansible_collections.mailops.exchange.lab.rehearsal.world_factory import make_world

from ...support.sessions.console import Console
from .exchange_shell import estate

KEY = r"HKLM\SOFTWARE\Microsoft\Command Processor"


@pytest.fixture
def console() -> Console:
    console = Console("mbx1")
    console.host.registry.set(KEY, "AutoRun", "REG_SZ", "echo Welcome")
    console.host.registry.set(KEY, "DelayedExpansion", "REG_DWORD", 1)
    return console


def test_autorun_comes_before_every_answer(console: Console) -> None:
    assert console.out("echo done") == "Welcome\ndone\n"
    assert console.out("cmd /c echo inner") == "Welcome\nWelcome\ninner\n"
    assert console.out("cmd /d /c echo inner") == "Welcome\ninner\n"
    assert console.code("cmd /d /c exit 7") == 7


def test_a_command_of_for_is_an_instance_and_a_side_of_a_pipe_does_without(console: Console) -> None:
    assert console.out("for /f %a in ('echo one') do @echo [%a]") == "Welcome\n[Welcome]\n[one]\n"
    assert console.out("echo one| findstr o") == "Welcome\none\n"


def test_exclamation_marks_are_lost(console: Console) -> None:
    assert console.out("echo Hello!") == "Welcome\nHello\n"
    assert console.out("cmd /v:off /d /c echo Hello!!") == "Welcome\nHello\n"
    console.host.registry.delete(KEY, "DelayedExpansion")
    assert console.out("echo Hello!") == "Welcome\nHello!\n"


def test_an_estate_says_so() -> None:
    settings = {"autorun": "cd /d C:\\", "delayed_expansion": True}
    world = make_world(
        estate(hosts={"ex1": {"product": "se", "command_processor": settings}, "ex2": {"product": "se"}})
    )
    found = world.hosts["ex1"].registry.values(KEY)
    assert found == {"AutoRun": ("REG_SZ", "cd /d C:\\"), "DelayedExpansion": ("REG_DWORD", 1)}
    assert not world.hosts["ex2"].registry.exists(KEY)
