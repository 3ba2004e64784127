# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Which request for a component's state counts, if registry and directory differ."""

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.formats.components import merge_requests


@pytest.mark.parametrize(
    ("state", "registry", "directory", "counts"),
    [
        ("Inactive", "Active", "Inactive", "Inactive"),
        ("Inactive", "Inactive", "Active", "Inactive"),
        ("Draining", "Draining", "Inactive", "Draining"),
        ("Inactive", "Active", "Active", "Active"),
        ("Active", "Active", "Inactive", "Active"),
        ("Active", "Inactive", "Active", "Inactive"),
        ("Active", None, "Inactive", "Inactive"),
        (None, "Active", "Inactive", "Inactive"),
    ],
)
def test_the_request_that_counts(state, registry, directory, counts):
    merged = merge_requests(state, registry=registry and {"Functional": registry}, directory={"Functional": directory})
    assert merged == {"Functional": counts}
