# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""An operator at a terminal, who types commands, and does what their last lines say. They know nothing else."""

import argparse
import re
import shlex
import time
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from functools import partial
from typing import Any

from ansible.parsing.splitter import parse_kv
from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.last_lines.command_line import command_for
from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.last_lines.summary import summary
from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.next_step import next_step
from ansible_collections.mailops.exchange.tests.support.estates.for_guards import install_by_hand
from ansible_collections.mailops.exchange.tests.support.faults.administrator import type_commands, wait
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import Bench, Ended

TOMORROW = time.strftime("%Y-%m-%d %H:%M", time.localtime(time.time() + 86400))
BEFORE_WINDOW = f"""-e "mailops_exchange_start_after='{TOMORROW}'\""""
AFTER_WINDOW = """-e "mailops_exchange_stop_after='2000-01-01 00:00'\""""

_OPTIONS = argparse.ArgumentParser()
_OPTIONS.add_argument("playbook")
_OPTIONS.add_argument("--limit")
_OPTIONS.add_argument("--check", action="store_true")
_OPTIONS.add_argument("-e", action="append", default=[])


@dataclass
class Screen:
    """The end of a command."""

    run: Ended
    last_lines: str
    heading: str
    command: str
    """With ``heading``: the next step, without the words that all commands begin with. Empty for a routine one."""
    waited: bool
    """The run began to wait for its window, and the operator has cancelled it."""


def cancel_the_wait(lab: Bench, kill: Callable[[], None]) -> None:
    if any("waits until then" in line for line in lab.said):
        kill()


def type_command(
    lab: Bench, typed: str, standing: Mapping[str, Any] | None = None, saved: Sequence[dict[str, Any]] = ()
) -> Screen:
    """Run a command such as ``verify --limit ex1``. ``standing``: the site's settings. ``saved``: earlier records."""
    words = shlex.split(f"ansible-playbook mailops.exchange.{typed}")
    options = _OPTIONS.parse_args(words[1:])

    run = lab.run(
        options.playbook.rpartition(".")[2],
        check=options.check,
        limit=options.limit.split(",") if options.limit else None,
        extra=dict(standing or {}) | {name: value for each in options.e for name, value in parse_kv(each).items()},
        saved=saved,
        between=partial(cancel_the_wait, lab),
    )
    screen = Screen(run, "\n".join(summary(run.record, "record.html")), "", "", waited=run.killed)
    step = next_step(run.situation)
    if step and step.is_routine and "stopped on purpose" in step.preface:
        # The month's next playbook says nothing about the stopped server.
        screen.heading = step.heading
        screen.command = "verify"
    elif step and not step.is_routine:
        screen.heading = step.heading
        screen.command = command_for(step, words).removeprefix("ansible-playbook mailops.exchange.")
    print(f"$ {typed}{screen.last_lines}{screen.heading}: {screen.command}\n$")
    return screen


def do_handwork(lab: Bench, screen: Screen) -> None:
    """Do what the heading of the next step asks of a person."""
    if "Run the update's package on ex2" in screen.heading:
        install_by_hand(lab)
        lab.settle()
    elif "Wait until the other run" in screen.heading:
        wait(lab, 5 * 3600)
    elif named := re.search(r"Ask who is working on (\w+)", screen.heading):
        commands = re.search(rf"Set-ServerComponentState {named[1].upper()}[\w ;$-]*", screen.last_lines)[0]
        type_commands(lab, named[1], commands.split("; "))
        wait(lab, 600)
    elif named := re.search(r"running on (\w+), or it is stopped on purpose, type on \w+: (.*?)\. ", screen.heading):
        type_commands(lab, named[1], named[2].replace("net start", "Start-Service").split("; "))
        wait(lab, 600)
    elif re.search(r"Bring .*ex2.* up", screen.heading):
        with lab.world.clock.lock:
            lab.world.hosts["ex2"].boot()
        lab.settle()
