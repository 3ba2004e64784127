# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The tasks after a plan get the catalogue exactly as that plan has read it."""

from ansible_collections.mailops.exchange.plugins.plugin_utils.actions.plan import planned_catalogue
from ansible_collections.mailops.exchange.plugins.plugin_utils.actions.plan.planned_catalogue import Catalogue
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.catalogue.harmful import harmful
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.catalogue.load import load
from ansible_collections.mailops.exchange.plugins.plugin_utils.run.run_state import RunState


def test_every_kind_of_entry_survives_the_copy_which_belongs_to_one_run_and_setting() -> None:
    changed = {key: {**update, "minutes": update["minutes"] + 1} for key, update in load().items()}
    planned_catalogue.save(RunState(began=1.0), ["packages"], Catalogue(changed, harmful()))
    assert planned_catalogue.read(RunState(began=1.0), ["packages"]) == Catalogue(changed, harmful())
    assert planned_catalogue.read(RunState(began=2.0), ["packages"]) is None
    assert planned_catalogue.read(RunState(began=1.0), ["packages", "site.yml"]) is None
