# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The pages of ansible-doc for the role of a topology, and for a public module."""

import re
from pathlib import Path

import pytest
import yaml

from ansible_collections.mailops.exchange.tests.utils import role_pages

ROOT = Path(__file__).resolve().parents[3]
DESCRIBED = role_pages.read_settings()


def test_each_topology_has_a_page() -> None:
    others = {"exchange_maintenance", "exchange_recovery", "exchange_roll"}
    assert set(role_pages.SETTINGS) == {path.name for path in ROOT.glob("roles/exchange*")} - others


@pytest.mark.parametrize("role", role_pages.SETTINGS)
def test_the_page_of_a_role_has_its_playbook_and_the_current_settings(role: str) -> None:
    text = role_pages.specs_of(role).read_text(encoding="utf-8")
    assert text == role_pages.page(role, DESCRIBED), "run make generate"
    page = yaml.load(text, yaml.CSafeLoader)["argument_specs"]["main"]
    assert yaml.safe_load(page["examples"])[1]["roles"] == [f"mailops.exchange.{role}"]
    assert any(paragraph.startswith("C(mailops_exchange_update): The update") for paragraph in page["description"])
    assert "options" not in page, "Ansible would validate them"


def test_the_page_of_a_public_module_refers_to_no_internal_one() -> None:
    internal = "|".join(path.stem for path in ROOT.glob("plugins/modules/*.yml"))
    # The playbooks preflight and dress_rehearsal have the names of internal modules.
    reference = re.compile(
        rf"C\((?:{internal})\)|(?:M|RV|O)\(mailops\.exchange\.(?:{internal})\b|exchange\.(?:{internal}):"
    )
    pages = [*ROOT.glob("plugins/modules/*.py"), *ROOT.glob("plugins/doc_fragments/*.py")]
    found = {(page.name, name) for page in pages for name in reference.findall(page.read_text(encoding="utf-8"))}
    assert {(page, name) for page, name in found if name not in ("C(preflight)", "C(dress_rehearsal)")} == set()
