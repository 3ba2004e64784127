# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The servers on which the tests of several modules begin. A file that needs another one overrides the fixture."""

from collections.abc import Iterator
from pathlib import Path

import pytest

# pytest may load this file before the collection can be imported. So each fixture imports what it needs.
lazy from ansible_collections.mailops.exchange.lab.rehearsal.simulation import Lab
lazy from ansible_collections.mailops.exchange.tests.support.sessions.lab_session import LabSession


@pytest.fixture
def server() -> LabSession:
    """Return the standalone server mbx1, with Exchange 2003 SP1."""
    from ansible_collections.mailops.exchange.tests.support.estates.exchange2003 import server_session

    return server_session()


@pytest.fixture
def node() -> LabSession:
    """Return the node N1 of an Exchange 2003 cluster. It has the quorum and the virtual server EVS1."""
    from ansible_collections.mailops.exchange.tests.support.estates.exchange2003 import node_session

    return node_session("n1")


@pytest.fixture
def lab55(tmp_path: Path) -> Iterator[Lab]:
    """Yield a lab whose server mbx1 has Exchange 5.5, with connectors, add-ons and custom tuning."""
    from ansible_collections.mailops.exchange.tests.support.estates.exchange55 import FULL, exchange55_lab

    with exchange55_lab(tmp_path, FULL) as started:
        yield started


@pytest.fixture(scope="module")
def lab(request: pytest.FixtureRequest, tmp_path_factory: pytest.TempPathFactory) -> Iterator[Lab]:
    """Yield one lab for all tests of a file, which describes it in ``ESTATE``."""
    from ansible_collections.mailops.exchange.tests.support.sessions.preflight_on_lab import running, written

    with running(tmp_path_factory.mktemp("lab"), written(request.module.ESTATE)) as started:
        yield started
