# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Faults that can never occur in an estate: they are rejected like other mistakes."""

from pathlib import Path
from typing import Any

import pytest

from ansible_collections.mailops.exchange.lab.estate.loader import EstateError, load_estate, load_faults

TODAY = """
update: [exchange-2026-10-su]
hosts:
  ex1: {product: "2019"}
  ex2: {product: "2019"}
  ex3: {product: "2019", build: 15.2.1748.55}
  edge1: {product: "2019", role: edge}
dags:
  DAG1: {members: [ex1, ex2], databases: {DB01: {}, DB02: {copies: [ex2]}}}
databases:
  Archive: {host: ex3}
"""
OLD = """
update: exchange2003-sp2
hosts:
  n1: {edition: enterprise, cluster: mail}
  fe1: {service_pack: 2}
  old: {os: nt4, product: "5.5", edition: enterprise, cluster: fives}
clusters:
  mail: {virtual_servers: {EVS1: {}}}
  fives: {virtual_servers: {OLD1: {}}}
"""


def read(folder: Path, estate: str, row: str) -> list[dict[str, Any]]:
    for name, text in (("my.yml", estate), ("faults.yml", row)):
        (folder / name).write_text(text, encoding="utf-8")
    return load_faults(folder / "faults.yml", load_estate(folder / "my.yml"))


@pytest.mark.parametrize(
    ("estate", "row", "said"),
    [
        (TODAY, "host: ex3, on: install, do: hang", "host: ex3 gets none of the updates (exchange2016-cu23"),
        (TODAY, "host: ex3, on: install, do: hang", "expected one of ex1, ex2, edge1"),
        (TODAY, "host: ex1, on: install ex3, do: crash", "on: ex3 gets none of the updates"),
        (TODAY, "host: ex3, on: restart, do: stay_down", "and is not restarted; expected one of ex1"),
        (TODAY, "host: ex3, on: mount Archive, do: fail", "host: ex3 gets none of the updates"),
        (TODAY, "host: ex1, on: mount DB02, do: fail", 'found "DB02", expected mount and a database of the host: DB01'),
        (TODAY, "host: ex1, on: mount, do: fail", 'found "", expected mount and a database of the host: DB01'),
        (TODAY, "host: ex1, on: install, do: file_in_use, file: a.dll", "do: that affects no update of this host"),
        (TODAY, "host: ex1, on: install, do: services_disabled, at: mailbox", "at: ex1 gets no cumulative update"),
        (TODAY, "host: edge1, on: shell call 3, do: drop", "edge1 has no Exchange Management Shell; expected one"),
        (TODAY, "host: edge1, on: start MSExchangeRepl, do: fail", 'found "MSExchangeRepl", expected start and a'),
        (TODAY, "host: ex3, on: start ClusSvc, do: fail", 'found "ClusSvc", expected start and a service'),
        (TODAY, "host: ex1, on: start_cluster_service, do: fail", "ex1 is not a cluster node; expected nothing here"),
        (TODAY, "dag: DAG1, on: move DB02, do: fail", "DB02 has one copy, so it is never moved; expected DB01"),
        (TODAY, "host: ex1, on: restart, do: suspend_copy", "copy is missing; expected it with do: suspend_copy"),
        (TODAY, "host: ex1, on: restart, do: suspend_copy, copy: DB02/ex2", "a copy of a database: one of DB01/ex1"),
        (TODAY, "host: ex1, on: start MSExchangeRepl, do: late", "minutes is missing; expected it with do: late"),
        (OLD, "host: n1, on: install, do: services_disabled", "only Exchange 2013 and later has that"),
        (OLD, "host: n1, on: install, do: roll_back", "only a security update has that"),
        (OLD, "host: n1, on: install, do: hang, at: prerequisites", "at: n1 gets no cumulative update"),
        (TODAY, "host: ex1, on: install, do: services_stopped", "only Exchange 5.5, 2000 and 2003 have that"),
        (TODAY, "host: ex1, on: install, do: roll_back, at: files", "a rollback leaves nothing of any step"),
        (OLD, "host: fe1, on: restart, do: stay_down", "fe1 gets none of the updates (exchange2003-sp2)"),
        (OLD, "cluster: mail, on: move EVS1, do: fail", "cluster: mail has one node, so nothing is moved"),
        (OLD, "cluster: fives, on: upgrade OLD1, do: error, code: 5", "Exchange 5.5 is never upgraded"),
    ],
)
def test_an_impossible_fault_is_refused(tmp_path: Path, estate: str, row: str, said: str) -> None:
    with pytest.raises(EstateError) as caught:
        read(tmp_path, estate, f"- {{{row}}}\n")
    assert len(caught.value.problems) == 1
    assert caught.value.problems[0].startswith(f"{tmp_path}/faults.yml:1: [0]")
    assert said in caught.value.problems[0]


@pytest.mark.parametrize(
    ("estate", "rows"),
    [
        (TODAY, ["host: ex1, on: mount DB01, do: fail, times: 9", "host: edge1, on: install, do: services_disabled"]),
        (
            TODAY,
            ["host: ex1, on: install, do: roll_back", "host: ex1, on: install, do: exit, code: 5, at: prerequisites"],
        ),
        (OLD, ["host: n1, on: install, do: services_stopped", "host: n1, on: install, do: die, at: files"]),
        # Even a host without an update can restart, after a crash.
        (TODAY, ["host: ex3, on: call 3, do: crash", "host: ex3, on: mount Archive, do: fail"]),
        (TODAY, ["host: ex1, on: restart, do: suspend_copy, copy: DB01/ex2", "dag: DAG1, on: move DB01, do: fail"]),
        (OLD, ["cluster: mail, on: upgrade EVS1, do: error, code: 5", "host: n1, on: start_cluster_service, do: fail"]),
    ],
)
def test_a_possible_fault_is_accepted(tmp_path: Path, estate: str, rows: list[str]) -> None:
    assert len(read(tmp_path, estate, "".join(f"- {{{row}}}\n" for row in rows))) == len(rows)


def test_the_steps_of_a_setup(tmp_path: Path) -> None:
    estate = "update: [exchange2019-cu15, exchangese-rtm]\n"
    estate += "hosts: {ex1: {product: '2019', build: 15.2.1544.4}, adm1: {product: '2019', role: tools}}\n"
    for host, stage in (("ex1", "mailbox"), ("adm1", "tools"), ("adm1", "files")):
        assert read(tmp_path, estate, f"- {{host: {host}, on: install, do: exit, code: 1, at: {stage}}}\n")
    with pytest.raises(EstateError, match=r'found "mailbox", expected a step of setup on that host: one of .*, tools'):
        read(tmp_path, estate, "- {host: adm1, on: install, do: exit, code: 1, at: mailbox}\n")


def test_by_hand_anything_may_happen(tmp_path: Path) -> None:
    for rows in ("- {host: ex1, on: install, do: hang}\n", "- {host: ex1, on: restart, do: stay_down}\n"):
        assert read(tmp_path, "hosts: {ex1: {product: se}}\n", rows)
