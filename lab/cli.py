# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The lab's command line: rehearse, nights, practice, serve, replay, stop, check."""

import argparse
import shlex
import signal
import sys
from collections.abc import Sequence
from functools import partial
from pathlib import Path

from .errors import EstateError
from .estate.file_limits import read_object
from .rehearsal.background_lab import InUse, claimed, running, serve, serve_detached, stop
from .rehearsal.isolation import close_network, may_close
from .rehearsal.nights import nights, play
from .rehearsal.playbook import NoAnsible
from .rehearsal.practice import practice
from .rehearsal.replay import last_words, replay, replay_detached
from .rehearsal.run import GOOD, STOPPED, Request, load, rehearse

EXAMPLE = Path(__file__).with_name("estates") / "example.yml"
INTERRUPTED = 130


def parser() -> argparse.ArgumentParser:
    """Return the parser for the arguments."""
    top = argparse.ArgumentParser(prog="lab", description="A simulated estate of Windows servers with Exchange.")
    commands = top.add_subparsers(dest="command", required=True, metavar="COMMAND")

    def command(name: str, text: str, *, estate: bool = True, out: bool = True) -> argparse.ArgumentParser:
        one = commands.add_parser(name, help=text, description=text)
        if estate:
            one.add_argument("estate", nargs="?", type=Path, default=EXAMPLE, help="the estate (default: the example)")
            one.add_argument("--faults", type=Path, help="file with faults to inject")
        if out:
            folder = Path("build") / "rehearsal"
            text = "output folder (default: %(default)s)"
            one.add_argument("--out", type=Path, default=folder, help=text)
        return one

    about = "Run the playbooks against the estate and check the rules. Arguments after -- go to ansible-playbook."
    run = command("rehearse", about)
    run.add_argument("--check", action="store_true", help="run the playbooks in check mode")
    text = "your own playbook, in place of apply. Its tasks really run: only the servers are simulated"
    run.add_argument("--playbook", type=_playbook, help=text)
    text = "a number, or calm: the simulated network noise, unless the estate sets it (default: random)"
    run.add_argument("--weather", type=_weather, help=text)
    about = "Rehearse an update, then repeat it with injected faults. Each scenario gets a folder in --out."
    several = command("nights", about)
    several.add_argument(
        "--mishaps", type=_count, default=0, help="number of extra scenarios, each with a random fault"
    )
    text = "a failed preflight check to override; can be repeated"
    several.add_argument("--past", action="append", default=[], metavar="GATE", help=text)
    text = "JSON file with your custom task files by hook; they run in check mode"
    several.add_argument("--hooks", type=Path, help=text)
    several.add_argument("--seed", type=int, default=1, help="seed for the random faults (default: %(default)s)")
    shell = command("practice", "Open a shell in which the manual's commands reach the estate.")
    shell.set_defaults(estate=EXAMPLE.with_name("first_update.yml"), out=Path("build") / "practice")
    listen = command("serve", "Serve the estate until the process is stopped.")
    listen.add_argument("--detach", action="store_true", help="run in the background; return when it is ready")
    listen.add_argument("--ready", type=int, help=argparse.SUPPRESS)
    about = "Replay the responses of real servers that the doctor captured with -e capture=FILE."
    play = command("replay", about, estate=False)
    play.add_argument("capture", type=Path, help="the file")
    play.add_argument("--detach", action="store_true", help="run in the background; return when it is ready")
    play.add_argument("--ready", type=int, help=argparse.SUPPRESS)
    command("stop", "Stop a detached lab.", estate=False)
    command("check", "Check an estate (and faults) without starting anything.", out=False)
    return top


def main(arguments: Sequence[str] | None = None) -> int:
    """Run a command and return the exit status."""
    given = list(sys.argv[1:] if arguments is None else arguments)
    extra: list[str] = []
    if "--" in given:
        place = given.index("--")
        extra = given[place + 1 :]
        given = given[:place]

    options = parser().parse_args(given)
    if extra and options.command != "rehearse":
        parser().error("arguments after -- go to ansible-playbook, which only rehearse starts")
    try:
        if options.command == "rehearse":
            return _rehearse(options, extra)
        if options.command == "nights":
            return _nights(options)
        if options.command == "practice":
            return _practice(options)
        if options.command == "serve":
            if options.detach:
                return serve_detached(options.estate, options.out, options.faults)
            return serve(options.estate, options.out, options.faults, options.ready)

        if options.command == "replay":
            if options.detach:
                return replay_detached(options.capture, options.out)
            return replay(options.capture, options.out, options.ready)
        if options.command == "stop":
            was_running = running(options.out) is not None
            status = stop(options.out)
            print(last_words(options.out) if was_running else "", end="")
            return status

        return _check(options)
    except KeyboardInterrupt:
        return INTERRUPTED


def _weather(text: str) -> int | str:
    """Return a number, or the word calm."""
    return text if text == "calm" else int(text)


def _playbook(text: str) -> str:
    if not text.strip():
        raise argparse.ArgumentTypeError("found no name, expected a playbook such as site.yml")
    return text


def _rehearse(options: argparse.Namespace, extra: list[str]) -> int:
    # Ansible takes a further playbook only directly behind the first one.
    if extra and not extra[0].startswith("-"):
        name = shlex.quote(extra[0])
        print(
            f"Found the playbook {name} among the options for ansible-playbook. It would run after the update, and find"
            f" no server to update. To rehearse it, type make rehearse PLAYBOOK={name}, or give the lab --playbook"
            f" {name}.",
            file=sys.stderr,
        )
        return STOPPED

    check = options.check or not {"--check", "-C"}.isdisjoint(extra)
    request = Request(
        options.estate,
        options.out,
        check,
        options.faults,
        tuple(extra),
        weather=options.weather,
        own_playbook=options.playbook,
        # The first demonstration should be quick. `serve` has the same estate, and lets its time pass.
        skips_waits=options.estate is EXAMPLE,
    )

    # SIGTERM works like Ctrl-C, so that ansible-playbook is not left running.
    signal.signal(signal.SIGTERM, _interrupt)
    try:
        load(options.estate, options.faults)
        with claimed(options.out):
            return rehearse(request)
    except (EstateError, InUse, OSError) as error:
        print(error, file=sys.stderr)
        return STOPPED


def _nights(options: argparse.Namespace) -> int:
    # The network must be closed before any thread starts.
    sealed = may_close() and close_network()
    signal.signal(signal.SIGTERM, _interrupt)
    try:
        every = nights(options.estate, options.faults, options.mishaps, options.seed)
        with claimed(options.out):
            say = partial(print, flush=True)
            return play(
                options.estate,
                options.out,
                every,
                seed=options.seed,
                past=options.past,
                hooks=read_object(options.hooks) if options.hooks else {},
                sealed=sealed,
                say=say,
            )
    except (EstateError, InUse, OSError) as error:
        print(error, file=sys.stderr)
        return STOPPED


def _practice(options: argparse.Namespace) -> int:
    signal.signal(signal.SIGTERM, _interrupt)
    try:
        with claimed(options.out):
            return practice(options.estate, options.out, options.faults)
    except (EstateError, InUse, NoAnsible, OSError) as error:
        print(error, file=sys.stderr)
        return STOPPED


def _count(text: str) -> int:
    number = int(text)
    if number < 0:
        raise argparse.ArgumentTypeError(f"found {text}, expected a number of faults, 0 or more")
    return number


def _interrupt(*unused: object) -> None:
    raise KeyboardInterrupt


def _check(options: argparse.Namespace) -> int:
    try:
        estate, faults = load(options.estate, options.faults)
    except EstateError as error:
        print(error, file=sys.stderr)
        return STOPPED
    hosts = estate["hosts"]
    clusters = estate["clusters"]
    servers = sum(len(cluster["virtual_servers"]) for cluster in clusters.values())
    counted = f"{len(hosts)} hosts, {len(clusters)} clusters, {servers} virtual servers, {len(faults)} faults"
    print(f"{options.estate} is valid: {counted}; update {', '.join(estate['updates'])}")
    return GOOD
