# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Every ordinary situation ends well on every topology, as the lab's state shows."""

from collections.abc import Callable
from pathlib import Path

import pytest

from ansible_collections.mailops.exchange.tests.lab.parity.scenes import SCENES, Scene
from ansible_collections.mailops.exchange.tests.support.data.parity_table import (
    SITUATIONS,
    TOPOLOGIES,
    Topology,
    exemption,
)
from ansible_collections.mailops.exchange.tests.support.playbooks.parity_stage import Stage

PLAYS = [
    pytest.param(scene, topology, id=f"{scene.__name__}-{topology}")
    for scene, situations in SCENES.items()
    for topology in TOPOLOGIES
    if not all(exemption(situation, topology) for situation in situations)
]


def test_each_situation_has_one_scene() -> None:
    assert sorted(situation for situations in SCENES.values() for situation in situations) == list(SITUATIONS)


@pytest.mark.explore(
    ci=[
        "dead_service-2003-pool",
        "dead_database-2003-cluster",
        "stuck_mail-2003-single",
        "untidy_site-2003-cluster",
        "disabled_service-2000-single",
        "dead_partner-2000-pool",
        "backups-2003-cluster",
        "other_installer-5.5-single",
        "hotfix_before_restart-2003-single",
        "forgotten_serial-2003-cluster",
    ],
    release=[
        "untidy_site-5.5-cluster",
        "after_the_update-2003-single",
        "dead_service-2000-cluster",
        "dead_service-se-dag",
        "late_death-5.5-cluster",
        "stuck_mail-2000-pool",
        "stuck_mail-se-single",
        "failed_setup-5.5-single",
        "failed_component-2003-cluster",
        "dead_partner-se-pool",
        "other_commands-2003-single",
    ],
)
@pytest.mark.parametrize(("scene", "topology"), PLAYS)
def test_the_situations_end_well(
    scene: Scene, topology: Topology, tmp_path: Path, record_property: Callable[[str, object], None]
) -> None:
    with Stage(topology, tmp_path) as stage:
        scene(stage)
    record_property("cells", stage.verdicts)
    assert not stage.mistakes, "\n".join(stage.mistakes)
    assert sorted(stage.verdicts) == list(filter(stage.applies, SCENES[scene]))
