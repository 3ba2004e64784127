# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Options of the contract tests, which run against the lab or a Windows machine: docs/development/conformance.md."""

from pathlib import Path

import pytest

from ansible.plugins.loader import init_plugin_loader
from ansible.utils.collection_loader import AnsibleCollectionConfig

OUT = Path(__file__).resolve().parents[2] / "build/conformance"


def pytest_addoption(parser: pytest.Parser) -> None:
    """Offer the choice of a machine."""
    group = parser.getgroup("conformance")
    group.addoption("--windows", type=Path, metavar="INVENTORY", help="test its Windows machine instead of the lab")
    group.addoption("--machine", metavar="NAME", help="the host, if the inventory has several")
    group.addoption("--ask-vault-pass", action="store_true", help="ask for the password of the inventory's vault")
    group.addoption("--restart", action="store_true", help="also restart the machine")
    group.addoption("--installing", action="store_true", help="you are installing a Windows update on the machine")
    group.addoption("--out", type=Path, default=OUT, help="folder for the page and the capture")


@pytest.hookimpl(trylast=True)
def pytest_configure(config: pytest.Config) -> None:
    """Make the collection importable, and load the harness. Parallel tests would share names on the machine."""
    if config.getoption("numprocesses", None):
        raise pytest.UsageError("The conformance tests run one after the other: leave -n out.")
    if AnsibleCollectionConfig.collection_finder is None:
        init_plugin_loader()
    config.pluginmanager.import_plugin("ansible_collections.mailops.exchange.tests.conformance.harness")


@pytest.fixture(autouse=True, scope="session")
def only_loopback() -> None:
    """Replace the fixture of all other tests, because these may reach a Windows machine."""
