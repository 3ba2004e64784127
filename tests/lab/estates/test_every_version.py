# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""One run updates every version from Exchange 5.5 to Subscription Edition, over both channels, in three organisations.

It is run in this process (see test_properties.py). As a whole rehearsal it is one of the examples of test_examples.py.
"""

from pathlib import Path
from typing import Any

import pytest

from ansible_collections.mailops.exchange.lab.estate.loader import load_estate
from ansible_collections.mailops.exchange.tests.support.estates.random_up_to_2003 import Case
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import bench
from ansible_collections.mailops.exchange.tests.support.playbooks.predictions import try_estate
from ansible_collections.mailops.exchange.tests.support.playbooks.rehearsal import ESTATES

LEVELS = {"5.5": 4, "2000": 3, "2003": 2}
BUILDS = {"2013": "15.0.1497.48", "2016": "15.1.2507.77", "2019": "15.2.1748.55", "se": "15.2.2562.56"}


@pytest.fixture(autouse=True)
def record(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """Let the files that belong to the change record be written here."""
    monkeypatch.setenv("MAILOPS_EXCHANGE_RECORD_DIR", str(tmp_path / "record"))


def example(language: str = "en") -> dict[str, Any]:
    """Return the example estate without waits."""
    return load_estate(ESTATES / "every_version.yml") | {"speed": 0, "language": language}


def test_each_server_gets_what_is_for_it_in_the_order_of_its_organisation(tmp_path: Path) -> None:
    """test_examples.py runs this estate to its end."""
    with bench(example(), tmp_path) as lab:
        run = lab.run(check=True)
    assert run.outcome == "planned", run.record["problems"]
    for name, final in run.plan["final"]["hosts"].items():
        level = final["build"] if final["product"] in BUILDS else final["service_pack"]
        assert level == {**LEVELS, **BUILDS}[final["product"]], name
    wave = {name: turn["wave"] for name, turn in run.plan["turns"].items()}
    assert max(wave["fe1"], wave["fe2"]) < min(wave[name] for name in ("mbx1", "mbx2", "n1", "n2"))
    assert wave["o1"] < wave["o2"]
    assert wave["cas1"] == max(wave.values()) > wave["mbx3"]
    assert {entry["product"] for entry in run.plan["entries"]} >= {*LEVELS, *BUILDS}


@pytest.mark.explore(release=["de"])
@pytest.mark.parametrize("language", ["it", "de"])
def test_in_another_language(tmp_path: Path, language: str) -> None:
    assert try_estate(Case(1, {}), example(language), tmp_path) == "done"


@pytest.mark.explore(release=["n2", "ex2"])
@pytest.mark.parametrize("host", ["n2", "o1", "mbx1", "ex2"])
def test_a_failure_is_put_back_by_the_updates_of_its_own_product(tmp_path: Path, host: str) -> None:
    fault = {"host": host, "on": "install", "do": "exit", "code": 1603}
    assert try_estate(Case(1, {}, {}, {"fault": fault}), example(), tmp_path) == "stopped"
