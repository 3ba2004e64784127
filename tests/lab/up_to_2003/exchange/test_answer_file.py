# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Whole runs of service packs that need no operator, from the control node to servers as shipped."""

import hashlib
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any

import pytest
import yaml

from ansible_collections.mailops.exchange.lab.estate.loader import complete
from ansible_collections.mailops.exchange.lab.rehearsal.inventory import CATALOGUE
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.errors import Unreachable
from ansible_collections.mailops.exchange.tests.support.faults.moments import at_command, fault_at
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import Bench, bench
from ansible_collections.mailops.exchange.tests.support.sessions.rpc_sessions import DirectRpcSession

SP2 = "exchange2003-sp2"
SHIPPED = {"lacks": ["KB938397"], "hotfixes": ["KB831464"]}
POOL = {name: {**SHIPPED, "role": "front_end", "load_balanced": "web"} for name in ("fe1", "fe2")}
ANSWERS = b"[Version]\r\nother=secret-of-setup\r\n"
WITH_ANSWERS = {"answer_file": "sp2.ini"}


@contextmanager
def site(folder: Path, key: str, entry: dict[str, str], unpacks: str = "plain", **estate: Any) -> Iterator[Bench]:
    """Yield a lab without an operator, whose catalogue file has only the package and ``entry``."""
    package = {"on_control_node": True, "unpacks": unpacks}
    with bench(complete({"update": key, "speed": 0, "operator": None, "package": package, **estate}), folder) as lab:
        (folder / "sp2.ini").write_bytes(ANSWERS)
        catalogue = yaml.safe_load((folder / CATALOGUE).read_text())
        catalogue[key] = {"package": catalogue[key]["package"], **entry}
        (folder / CATALOGUE).write_text(yaml.safe_dump(catalogue))
        yield lab


@pytest.mark.parametrize(
    ("key", "entry", "hosts"),
    [(SP2, WITH_ANSWERS, POOL), ("exchange55-sp4", {"command": "setup"}, {"mbx1": {"os": "nt4", "service_pack": 3}})],
    ids=["pool", "5.5"],
)
def test_a_package_that_will_not_unpack_stops_the_run_before_any_outage(
    tmp_path: Path, key: str, entry: dict[str, str], hosts: dict[str, Any]
) -> None:
    with site(tmp_path, key, entry, "dialog", hosts=hosts) as lab:
        run = lab.run()
        assert run.outcome == "stopped"
        assert "did not unpack" in str(run.record)
        assert {step["step"] for step in run.record["steps"]} == {"stage_package"}


def test_a_rerun_tries_the_unpacking_again_and_ends_without_an_operator(tmp_path: Path) -> None:
    with site(tmp_path, SP2, WITH_ANSWERS, "dialog", hosts={"mbx1": SHIPPED}) as lab:
        assert lab.run().outcome == "stopped"
        lab.world.estate["package"]["unpacks"] = "subfolder"
        run = lab.run()
        host = lab.world.hosts["mbx1"]
        assert run.outcome == "done"
        assert host.service_pack == 2
        assert run.plan["steps"][0]["step"] == "stage_package"
        for name in ("answers.txt", "unpacked.txt"):
            assert not host.files.exists(rf"{host.system_root}\mailops\{SP2}\{name}")
        shown = f"{run.record} {run.plan} {run.said} {run.calls}"
        assert "secret-of-setup" not in shown
        assert hashlib.sha256(ANSWERS).hexdigest() not in shown


def test_an_answer_file_with_a_password_is_refused_before_any_change(tmp_path: Path) -> None:
    with site(tmp_path, SP2, WITH_ANSWERS, hosts={"mbx1": SHIPPED}) as lab:
        (tmp_path / "sp2.ini").write_bytes(ANSWERS + b"gfn_pid core password=Autumn-2005\r\n")
        run = lab.run()
        assert run.outcome == "refused"
        assert "line 3" in str(run.record["problems"])
        assert "Autumn" not in f"{run.record} {run.said}"
        assert not run.record["steps"]


def test_the_plan_leaves_nodes_to_the_operator_and_covers_the_answers(tmp_path: Path) -> None:
    hosts = {"mbx1": SHIPPED, "n1": {**SHIPPED, "cluster": "mail"}, "n2": {**SHIPPED, "cluster": "mail"}}
    clusters = {"mail": {"virtual_servers": {"EVS1": {"owner": "n1"}}}}
    with site(tmp_path, SP2, WITH_ANSWERS, hosts=hosts, clusters=clusters) as lab:
        plan = lab.run("plan").plan
        by_hand = {step["host"]: step["by_hand"] for step in plan["steps"] if step["step"] == "install_update"}
        assert by_hand == {"mbx1": False, "n1": True, "n2": True}
        assert any(notice.startswith("n1, n2: an operator") for notice in plan["notices"])
        (tmp_path / "sp2.ini").write_bytes(ANSWERS + b"other=1\r\n")
        assert lab.run("plan").plan["digest"] != plan["digest"]


def test_ready_refuses_a_package_on_a_share_only_without_any_way_to_its_hash(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    def refuse_connection(session: DirectRpcSession) -> None:
        raise Unreachable("port 445 does not respond")

    with bench(complete({"update": SP2, "speed": 0, "hosts": {"mbx1": SHIPPED}}), tmp_path) as lab:
        by_operator = {"mailops_exchange_setup_method": "operator"}
        assert lab.run("ready", extra=by_operator).record["readiness"]["ready"]
        monkeypatch.setattr(DirectRpcSession, "new_link", refuse_connection)
        (failure,) = [row for row in lab.run("ready", extra=by_operator).record["gates"] if row["result"] == "failed"]
        assert failure["id"] == "package"
        assert "SHA-256" in failure["observed"]


def test_a_failed_setup_leaves_the_answers_on_no_server_and_is_repeated_with_them(tmp_path: Path) -> None:
    hosts = {"fe1": {**SHIPPED, "role": "front_end"}, "mbx1": SHIPPED}
    with site(tmp_path, SP2, WITH_ANSWERS, hosts=hosts) as lab:
        (tmp_path / "sp2.ini").write_bytes(b"[Something else]\r\n")
        assert lab.run().outcome == "stopped"
        for name in hosts:
            files = lab.world.hosts[name].files
            assert files.exists(rf"C:\WINDOWS\mailops\{SP2}\unpacked.txt")
            assert not files.exists(rf"C:\WINDOWS\mailops\{SP2}\answers.txt")
        (tmp_path / "sp2.ini").write_bytes(ANSWERS)
        assert lab.run().outcome == "done"


def test_the_answers_of_a_killed_run_are_removed_by_the_next(tmp_path: Path) -> None:
    copy = rf"C:\WINDOWS\mailops\{SP2}\answers.txt"
    with site(tmp_path, SP2, WITH_ANSWERS, hosts={"mbx1": SHIPPED}) as lab:
        host = lab.world.hosts["mbx1"]
        with fault_at(lab, at_command("mbx1", "/UnattendFile")(lab), "kill"):
            assert lab.run().killed
        assert host.files.exists(copy)
        assert lab.run().outcome == "done"
        assert host.service_pack == 2
        assert host.files.exists(copy) is False
