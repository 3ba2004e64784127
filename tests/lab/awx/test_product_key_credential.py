# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The new product key of Subscription Edition CU1 as a credential of AWX."""

from pathlib import Path

from ansible_collections.mailops.exchange.tests.lab.awx.awx_guide import NEEDS_MODULES, of_the_guide, set_up
from ansible_collections.mailops.exchange.tests.support.services.awx_api import HIDDEN, Awx, serve

KEY = "4711-B2C3-D4E5-F6G7-H8J9"
NAME = "Exchange product key"


@NEEDS_MODULES
def test_the_jobs_get_the_key_and_no_output_shows_it(tmp_path: Path) -> None:
    awx = Awx()
    awx.add("organizations", name="Default")
    settings = {"awx_setup_project": of_the_guide()["awx_setup_project"], "awx_setup_product_key": KEY}
    with serve(awx):
        assert KEY not in set_up(awx, tmp_path, settings)

    injected = awx.named("credential_types", NAME)["injectors"]["extra_vars"]
    assert injected == {"mailops_exchange_product_key": "{{ product_key }}"}
    assert awx.shown(awx.named("credentials", NAME))["inputs"] == {"product_key": HIDDEN}
    assert NAME in awx.names("credentials", awx.named("job_templates", "Exchange apply"), "credentials")


def test_the_export_only_refers_to_the_key(tmp_path: Path) -> None:
    exported = tmp_path / "objects.yml"
    set_up(Awx(), tmp_path, of_the_guide() | {"awx_setup_export_file": str(exported), "awx_setup_product_key": KEY})
    text = exported.read_text(encoding="utf-8")
    assert '{"product_key": "{{ awx_setup_product_key }}"}' in text
    assert KEY not in text
