# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A service pack for which a site has its own ``log.failure`` or ``log.final``."""

from pathlib import Path

import pytest
import yaml

from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.catalogue.load import load
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.installer.outcome import log_problems

STEP = "failed, returning error code"
SETUP = "Setup failed while"


@pytest.mark.parametrize("key", ["exchange55-sp4", "exchange2000-sp3", "exchange2003-sp2"])
@pytest.mark.parametrize(
    ("logs", "final"),
    [
        ([{}], [STEP, SETUP]),
        ([{"failure": ["did not complete"]}], [SETUP]),
        ([{"failure": []}], [SETUP]),
        ([{"failure": [STEP.upper()]}], [STEP, SETUP]),
        ([{"failure": [], "final": [STEP]}], [STEP]),
        ([{"final": [STEP]}, {"failure": []}], [STEP]),
        ([{"failure": []}, {"failure": [STEP]}], [STEP, SETUP]),
        ([{"final": []}], []),
    ],
)
def test_which_phrases_setup_cannot_revoke(tmp_path: Path, key: str, logs: list[object], final: list[str]) -> None:
    paths = [tmp_path / f"{number}.yml" for number in range(len(logs))]
    for path, log in zip(paths, logs, strict=True):
        path.write_text(yaml.safe_dump({key: {"log": log}}))
    update = load([str(path) for path in paths])[key]
    assert [phrase for phrase in (STEP, SETUP) if log_problems(update, [phrase, "IGNORING PREVIOUS ERRORS"])] == final
    assert load()[key]["log"]["final"] == [STEP, SETUP]
