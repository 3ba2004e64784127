# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The examples that ansible-doc shows of each public module run on the lab, in check mode and for real.

Each has a lab of its own, and only a site's own values are replaced.
"""

from __future__ import annotations

from pathlib import Path

import pytest

from ansible_collections.mailops.exchange.tests.lab.own_play.examples import (
    WHERE,
    at_site,
    documentation,
    examples,
    provide_files_and_vault,
)
from ansible_collections.mailops.exchange.tests.lab.own_tasks import site
from ansible_collections.mailops.exchange.tests.lab.support import ROOT


@pytest.mark.ci
def test_every_example_of_every_public_module_has_an_estate() -> None:
    public = [path.stem for path in (ROOT / "plugins/modules").glob("*.py")]
    assert {name: len(examples(name)) for name in public} == {name: len(each) for name, each in WHERE.items()}


@pytest.mark.parametrize(
    ("name", "number"),
    [(name, number) for name, each in WHERE.items() for number in range(len(each))],
)
def test_an_example_runs_in_check_mode_and_for_real(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, name: str, number: int
) -> None:
    written, host = WHERE[name][number]
    monkeypatch.chdir(tmp_path)
    with site(written, tmp_path) as here:
        vault = provide_files_and_vault(here, tmp_path)
        tasks = at_site(examples(name)[number], here, tmp_path)
        checked = here.run(host, tasks, check=True, vars=vault).succeeded()
        assert checked.changes == []
        real = here.run(host, tasks, vars=vault).succeeded()
        assert not [result for _module, result in real.results if "expects" in result]
        if "attributes.CHANGES" in documentation(name).DOCUMENTATION:
            assert any(result["changed"] for _module, result in checked.results)
            changed = any(result["changed"] for module, result in real.results if module == name)
            assert changed != ("state: verified" in examples(name)[number])
        # The referee objects to a restart that no installer has asked for.
        assert [each["rule"] for each in here.violations()] == ([8] if (name, number) == ("host_restart", 0) else [])
