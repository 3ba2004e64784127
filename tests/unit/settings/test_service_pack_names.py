# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A service pack that is specified without its product."""

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.catalogue.load import load
from ansible_collections.mailops.exchange.plugins.plugin_utils.settings.update_keys import UnknownUpdate, update_keys


@pytest.mark.parametrize(
    ("written", "path", "advised"),
    [
        ("SP2", "/srv/E3SP2ENG.EXE", "exchange2003-sp2"),
        ("service-pack-2", None, "exchange2000-sp2, exchange2003-sp2, exchange55-sp2"),
    ],
)
def test_the_advice_names_the_one_whose_package_the_site_has(written: str, path: str | None, advised: str) -> None:
    catalogue = load()
    entry = catalogue["exchange2003-sp2"]
    with pytest.raises(UnknownUpdate) as caught:
        update_keys(written, catalogue | {entry["id"]: entry | {"package": entry["package"] | {"path": path}}})
    assert caught.value.remedy.endswith(f"product: {advised}")
