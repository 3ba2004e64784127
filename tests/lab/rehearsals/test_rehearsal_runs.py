# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Rehearsals with a stand-in for ansible-playbook: exit status, kill and restart, files, and Ctrl-C."""

import json
import os
import signal
import sys
from collections.abc import Callable
from pathlib import Path
from typing import Any

import pytest
import yaml

from ansible_collections.mailops.exchange.lab import cli
from ansible_collections.mailops.exchange.lab.cli import main
from ansible_collections.mailops.exchange.lab.rehearsal import playbook
from ansible_collections.mailops.exchange.lab.rehearsal import run as rehearsal
from ansible_collections.mailops.exchange.lab.rehearsal.playbook import NoAnsible, Playbook, environment
from ansible_collections.mailops.exchange.lab.rehearsal.run import Request, rehearse

# Beginning of every stand-in: its inventory, its folder, the number of earlier runs, and a function that runs commands.
PRELUDE = f"""#!{sys.executable}
import json, os, pathlib, subprocess, sys, time, yaml
folder = pathlib.Path(os.environ["MAILOPS_EXCHANGE_RECORD_DIR"])
group = yaml.safe_load(open(sys.argv[2]))["all"]["children"]["exchange_servers"]
runs = folder / "runs"
number = len(runs.read_text().splitlines()) if runs.exists() else 0
with runs.open("a") as file:
    file.write(json.dumps(sys.argv[1:]) + "\\n")
def record(outcome):
    (folder / "record.json").write_text(json.dumps({{"outcome": outcome}}))
def run(host, line):
    from pypsrp.shell import Process, WinRS
    from pypsrp.wsman import WSMan
    where, account = group["hosts"][host], group["vars"]
    with WSMan(where["ansible_host"], port=where["ansible_port"], username=account["ansible_user"], ssl=False,
               password=account["ansible_password"], auth="ntlm") as connection, WinRS(connection) as shell:
        process = Process(shell, line)
        process.invoke()
        return process.rc
"""
ESTATE = "speed: 0\nweather: calm\nhosts: {mbx1: , mbx2: }\n"


@pytest.fixture
def stand_in(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Callable[[str], None]:
    """Return a function that writes the stand-in's script."""

    def write(script: str) -> None:
        path = tmp_path / "ansible-playbook"
        path.write_text(PRELUDE + script, encoding="utf-8")
        path.chmod(0o755)
        monkeypatch.setattr(playbook, "find_ansible", lambda: path)

    return write


@pytest.fixture
def request_for(tmp_path: Path) -> Callable[..., Request]:
    """Return a function that creates a request for a small estate."""

    def make(estate: str = ESTATE, faults: str | None = None, **options: Any) -> Request:
        (tmp_path / "my.yml").write_text(estate, encoding="utf-8")
        if faults is not None:
            (tmp_path / "faults.yml").write_text(faults, encoding="utf-8")
            options["faults"] = tmp_path / "faults.yml"
        return Request(tmp_path / "my.yml", tmp_path / "out", **options)

    return make


def said() -> tuple[list[str], Callable[[str], None]]:
    """Return a list, and a function that appends to it."""
    lines: list[str] = []
    return lines, lines.append


@pytest.mark.parametrize(
    ("outcome", "check", "status"),
    [
        ("done", False, 0),
        ("planned", True, 0),
        ("planned", False, 2),
        ("done", True, 2),
        ("stopped", False, 2),
        ("refused", False, 2),
        ("refused", True, 2),
        (None, False, 2),
    ],
)
def test_exit_status_without_violation(
    stand_in: Callable[[str], None], request_for: Callable[..., Request], outcome: str | None, check: bool, status: int
) -> None:
    """The status is 0 only for the expected outcome. A missing record is no success."""
    stand_in(f"run('mbx1', 'ver')\n{f'record({outcome!r})' if outcome else ''}\n")
    lines, say = said()
    request = request_for(check=check, extra=("-v",))
    assert rehearse(request, say) == status
    (run,) = [json.loads(line) for line in (request.out / "runs").read_text().splitlines()]
    assert run[0] == "-i"
    assert run[2:] == ["mailops.exchange.apply", *(["--check"] if check else []), "-v"]
    judgement = json.loads((request.out / "referee.json").read_text())
    assert judgement["violations"] == []
    assert {"violations", "availability", "final"} <= set(judgement)
    journal = [json.loads(line) for line in (request.out / "journal.jsonl").read_text().splitlines()]
    assert [(row["host"], row["call"], row["exit_code"]) for row in journal] == [("mbx1", "ver", 0)]
    assert set(journal[0]) == {"time", "host", "channel", "call", "exit_code", "changes"}
    assert "The referee found no rule violation." in lines
    assert any(str(request.out) in line for line in lines)


def test_a_violation_outweighs_everything(stand_in: Callable[[str], None], request_for: Callable[..., Request]) -> None:
    """A restart that no installer requires leads to status 3, although the playbook reports "done"."""
    stand_in("run('mbx1', 'shutdown -r -f -t 0')\nrecord('done')\n")
    lines, say = said()
    request = request_for()
    assert rehearse(request, say) == 3
    (violation,) = json.loads((request.out / "referee.json").read_text())["violations"]
    assert violation["host"] == "mbx1"
    assert violation["rule"] == 8
    assert set(violation) == {"time", "host", "rule", "what"}
    assert any(line.startswith("VIOLATION of rule 8") for line in lines)


def test_a_wrong_estate_starts_nothing(
    stand_in: Callable[[str], None], request_for: Callable[..., Request], capsys: pytest.CaptureFixture[str]
) -> None:
    """The status is 2, with a message on stderr, but without a folder or a run of the playbook."""
    stand_in("record('done')\n")
    request = request_for("hosts: {}\n")
    assert main(["rehearse", str(request.estate), "--out", str(request.out)]) == 2
    assert "my.yml:1: hosts: is empty" in capsys.readouterr().err
    assert not request.out.exists()
    good = request_for(faults="- {host: nobody, on: install, do: hang}\n")
    assert rehearse(good) == 2
    assert 'found "nobody", expected a host' in capsys.readouterr().err
    assert not request.out.exists()


@pytest.mark.parametrize(
    ("arguments", "check"), [(["--check"], True), (["--", "--check"], True), (["--", "-e", "a=b"], False)]
)
def test_check_mode_may_be_asked_of_either(
    monkeypatch: pytest.MonkeyPatch, tmp_path: Path, arguments: list[str], check: bool
) -> None:
    """Otherwise a successful plan would count as a run that has stopped."""
    asked: list[Request] = []
    monkeypatch.setattr(cli, "rehearse", lambda request: asked.append(request) or 0)
    assert main(["rehearse", "--out", str(tmp_path), *arguments]) == 0
    assert asked[0].check is check


def test_without_ansible(
    request_for: Callable[..., Request],
    monkeypatch: pytest.MonkeyPatch,
    capsys: pytest.CaptureFixture[str],
    tmp_path: Path,
) -> None:
    """A message names the missing program."""
    monkeypatch.setattr(sys, "executable", str(tmp_path / "python"))
    monkeypatch.setenv("PATH", str(tmp_path))
    with pytest.raises(NoAnsible):
        playbook.find_ansible()
    assert rehearse(request_for()) == 2
    assert "install ansible-core" in capsys.readouterr().err


def test_the_kill_fault_kills_everything_and_starts_again_once(
    stand_in: Callable[[str], None], request_for: Callable[..., Request]
) -> None:
    """The run and its workers are killed at the second call. The next run finds the same estate and succeeds."""
    stand_in(
        r"""
worker = subprocess.Popen([sys.executable, "-c", "import time; time.sleep(600)"], start_new_session=True)
(folder / f"worker{number}").write_text(str(worker.pid))
run("mbx1", "md C:\\one")
run("mbx1", "md C:\\two")
if number == 0:
    time.sleep(300)
    (folder / "survived").touch()
worker.kill()
record("done")
"""
    )
    request = request_for(faults="- {controller: run, on: call 2, do: kill}\n")
    lines, say = said()
    assert rehearse(request, say) == 0
    assert not (request.out / "survived").exists()
    assert len((request.out / "runs").read_text().splitlines()) == 2
    assert any("Rerunning it" in line for line in lines)

    first = int((request.out / "worker0").read_text())
    stat = Path(f"/proc/{first}/stat")
    assert not stat.exists() or stat.read_text().rpartition(")")[2].split()[0] == "Z"
    journal = [json.loads(line)["call"] for line in (request.out / "journal.jsonl").read_text().splitlines()]
    assert journal == [r"md C:\one", r"md C:\two"] * 2


def test_a_second_kill_is_the_end(stand_in: Callable[[str], None], request_for: Callable[..., Request]) -> None:
    """The playbook is started again only once."""
    stand_in("run('mbx1', f'md C:/made{number}')\ntime.sleep(30)\n")
    faults = "- {controller: run, on: call 1, do: kill}\n- {controller: run, on: call 2, do: kill}\n"
    request = request_for(faults=faults)
    assert rehearse(request, said()[1]) == 2
    assert len((request.out / "runs").read_text().splitlines()) == 2


def test_several_updates_are_one_run(stand_in: Callable[[str], None], request_for: Callable[..., Request]) -> None:
    """The playbook gets the list from the inventory, and writes a single record."""
    keys = ["exchange2003-sp1", "exchange2003-sp2", "exchange2003-kb912442"]
    stand_in("record('done')\n")
    request = request_for(f"update: [{', '.join(keys)}]\nprerequisites: [windows2003-kb831464]\n{ESTATE}")
    assert rehearse(request, said()[1]) == 0
    runs = [json.loads(line) for line in (request.out / "runs").read_text().splitlines()]
    assert len(runs) == 1
    assert "-e" not in runs[0]
    assert [path.name for path in request.out.glob("record*")] == ["record.json"]
    group = yaml.safe_load((request.out / "inventory.yml").read_text())["all"]["children"]["exchange_servers"]
    assert group["vars"]["mailops_exchange_update"] == keys
    assert [statement["update"] for statement in group["vars"]["mailops_exchange_statements"]] == keys
    site = yaml.safe_load((request.out / "catalogue.yml").read_text())
    assert "client" in site.pop("windows-updates")
    assert list(site) == ["windows2003-kb831464", *keys]
    assert all(len(entry["package"]["sha256"]) == 64 for entry in site.values())


def test_only_the_labs_own_files_are_cleaned(
    stand_in: Callable[[str], None], request_for: Callable[..., Request]
) -> None:
    """An old record does not count for this run, and files of others stay."""
    request = request_for()
    request.out.mkdir()
    (request.out / "record.json").write_text('{"outcome": "done"}')
    (request.out / "notes.txt").write_text("mine")
    stand_in("")
    assert rehearse(request, said()[1]) == 2
    assert not (request.out / "record.json").exists()
    assert (request.out / "notes.txt").read_text() == "mine"


def test_a_rehearsal_writes_the_inventory_for_the_playbook(
    stand_in: Callable[[str], None], request_for: Callable[..., Request]
) -> None:
    """Inventory and catalogue are complete, have absolute paths, and cannot be read by other users."""
    stand_in("record('done')\n")
    request = request_for("speed: 0\nhosts: {mbx1: , old: {os: nt4}}\nupdate: exchange2003-sp2\n")
    assert rehearse(request, said()[1]) == 0
    group = yaml.safe_load((request.out / "inventory.yml").read_text())["all"]["children"]["exchange_servers"]
    assert set(group["hosts"]) == {"mbx1", "old"}
    assert group["hosts"]["old"]["ansible_connection"] == "mailops.exchange.rpc"

    variables = group["vars"]
    assert variables["ansible_connection"] == "mailops.exchange.winrm"
    assert variables["ansible_user"] == r"CONTOSO\exadmin"
    assert variables["mailops_exchange_time_scale"] == 0
    assert variables["mailops_exchange_update"] == "exchange2003-sp2"
    assert Path(variables["mailops_exchange_catalogue"][0]).is_absolute()
    assert variables["mailops_exchange_directory"]["uri"].startswith("ldap://127.")

    for name in ("setup", "share"):
        assert variables[f"mailops_exchange_{name}_user"].startswith("CONTOSO\\")
        assert len(variables[f"mailops_exchange_{name}_password"]) >= 12
    update = yaml.safe_load((request.out / "catalogue.yml").read_text())["exchange2003-sp2"]
    assert update["package"]["path"] == r"\\dc1\updates\E3SP2ENG.EXE"
    assert len(update["package"]["sha256"]) == 64
    assert update["package"]["size"] > 10**5
    assert "{package}" in update["extract"]
    assert "{folder}" in update["command"]
    assert (request.out / "inventory.yml").stat().st_mode & 0o077 == 0
    assert (request.out / "client-key.pem").stat().st_mode & 0o077 == 0

    journal = (request.out / "journal.jsonl").read_text()
    assert variables["ansible_password"] not in journal


def test_the_environment_of_the_playbook(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """Existing settings are kept, a missing tree is created, and no proxy is used for the lab."""
    monkeypatch.setenv("ANSIBLE_CALLBACKS_ENABLED", "profile_tasks")
    monkeypatch.setenv("no_proxy", "example.com")
    monkeypatch.setenv("LC_ALL", "C")
    monkeypatch.setenv("MAILOPS_EXCHANGE_SETUP_PASSWORD", "Zirkel-17")
    found = environment(tmp_path, "127.1.2")
    assert "Zirkel-17" not in found.values()
    assert found["ANSIBLE_CALLBACKS_ENABLED"] == "profile_tasks,mailops.exchange.change_record"
    assert found["MAILOPS_EXCHANGE_RECORD_DIR"] == str(tmp_path)
    assert found["no_proxy"] == "example.com,127.1.0.0/16"
    assert found["LC_ALL"] == "C.UTF-8"
    first = Path(found["ANSIBLE_COLLECTIONS_PATH"].split(":")[0]) / "ansible_collections" / "mailops" / "exchange"
    assert (first / "lab" / "__main__.py").is_file()
    monkeypatch.delenv("ANSIBLE_COLLECTIONS_PATH")
    made = Path(environment(tmp_path, "127.1.2")["ANSIBLE_COLLECTIONS_PATH"])
    assert (made / "ansible_collections" / "mailops" / "exchange" / "lab" / "__main__.py").is_file()


def test_ctrl_c_ends_the_playbook(stand_in: Callable[[str], None], request_for: Callable[..., Request]) -> None:
    """The playbook gets the interrupt, the referee's report is written, and no process is left."""
    stand_in(
        """
import signal
def end(*unused):
    (folder / "interrupted").write_text("yes")
    sys.exit(1)
signal.signal(signal.SIGINT, end)
(folder / "pid").write_text(str(os.getpid()))
time.sleep(30)
"""
    )
    request = request_for()

    def interrupt(*unused: object) -> None:
        if not (request.out / "pid").exists():
            signal.setitimer(signal.ITIMER_REAL, 0.05)
            return
        raise KeyboardInterrupt

    before = signal.signal(signal.SIGALRM, interrupt)
    signal.setitimer(signal.ITIMER_REAL, 0.05)
    try:
        with pytest.raises(KeyboardInterrupt):
            rehearse(request, said()[1])
    finally:
        signal.setitimer(signal.ITIMER_REAL, 0)
        signal.signal(signal.SIGALRM, before)
    assert (request.out / "interrupted").read_text() == "yes"
    assert (request.out / "referee.json").exists()
    with pytest.raises(ProcessLookupError):
        os.kill(int((request.out / "pid").read_text()), 0)


def test_killing_without_a_playbook_does_nothing(stand_in: Callable[[str], None], tmp_path: Path) -> None:
    """The fault can strike while no playbook is running."""
    stand_in("record('done')\n")
    Playbook(tmp_path, "127.1.2").kill()


def test_a_mistake_of_the_lab_is_no_success(
    stand_in: Callable[[str], None], request_for: Callable[..., Request], monkeypatch: pytest.MonkeyPatch
) -> None:
    """The rehearsal reports an error of the model, and fails."""
    stand_in("record('done')\n")

    def settled(world: Any) -> bool:
        world.journal.problem("nobody knows this program")
        return True

    monkeypatch.setattr(rehearsal, "settle", settled)
    lines, say = said()
    assert rehearse(request_for(), say) == 1
    assert any("nobody knows this program" in line for line in lines)


def test_a_fault_that_did_not_strike_is_named(
    stand_in: Callable[[str], None], request_for: Callable[..., Request]
) -> None:
    """Otherwise the rehearsal would seem to have tested the fault."""
    # Whether the client repeats a dropped request depends on the release of pypsrp.
    stand_in("try:\n    run('mbx1', 'ver')\nexcept Exception:\n    pass\nrecord('done')\n")
    lines, say = said()
    faults = "- {host: mbx1, on: call 1, do: drop}\n- {host: mbx2, on: install, do: exit, code: 1603}\n"
    assert rehearse(request_for(faults=faults), say) == 0
    named = [line for line in lines if "never triggered" in line]
    assert named == ["This fault was never triggered: {host: mbx2, on: install, do: exit, code: 1603}"]


@pytest.mark.parametrize(
    ("estate", "faults", "asked", "number"),
    [
        ("seed: 5\n", None, None, 5),
        ("seed: 5\nweather: 7\n", None, 8, 7),
        ("weather: calm\n", None, 8, None),
        ("", None, 8, 8),
        ("", "- {host: mbx1, on: restart, do: stay_down}", 8, 8),
        # The fault strikes at a numbered call, and weather would change the numbers.
        ("", "- {host: mbx1, on: call 999, do: drop}", 8, None),
    ],
)
def test_the_weather_is_said(
    stand_in: Callable[[str], None],
    request_for: Callable[..., Request],
    estate: str,
    faults: str | None,
    asked: int | None,
    number: int | None,
) -> None:
    stand_in("record('done')\n")
    lines, say = said()
    request = request_for(f"speed: 0\nhosts: {{mbx1: }}\n{estate}", faults, weather=asked)
    assert rehearse(request, say) == 0
    assert json.loads((request.out / "referee.json").read_text())["weather"] == {"number": number, "befell": {}}
    told = [] if number is None else [f"Weather {number}: no effects"]
    assert [line for line in lines if line.startswith("Weather")] == told
    assert bool(number) == any(f"noise: weather {number} " in line for line in lines)


@pytest.mark.parametrize(("estate", "speed"), [([], 0), ([str(cli.EXAMPLE)], 60)], ids=["default", "specified"])
def test_only_the_first_demonstration_skips_its_waits(stand_in, tmp_path, monkeypatch, estate, speed):
    monkeypatch.setattr(cli.signal, "signal", lambda *arguments: None)
    stand_in(f"assert group['vars']['mailops_exchange_time_scale'] == {speed}\nrecord('done')\n")
    assert cli.main(["rehearse", "--out", str(tmp_path / "out"), *estate]) == 0
