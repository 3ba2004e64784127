# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Updates that harm Exchange: each affected server is reported with a remedy, and a site can extend the list."""

from pathlib import Path

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.catalogue.check import CatalogueError
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.catalogue.harmful import harmful
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.catalogue.load import load
from ansible_collections.mailops.exchange.plugins.plugin_utils.updates.harmful import harm_from_updates, harm_on_server

SITE = """
harmful:
  search-2027-01:
    harm: stops its search
    updates: {KB5140001: {from: 15.2.2562.60, until: 15.2.2562.70}}
  clock-2027-02:
    harm: loses its time
    updates: {KB5140009: {from: 20348.6100, until: 20348.6200, repaired_by: KB5140010}}
    meanwhile: restart w32time
"""
SE = "15.2.2562.57"


@pytest.mark.parametrize(
    ("build", "articles", "value", "harmed"),
    [
        ("20348.5761", [], None, True),
        ("20348.5870", ["KB5126655"], None, False),
        ("20348.5700", [], None, False),
        ("20348.5761", [], 65536, False),
        # The build from which this one applies is unknown, but its article is installed.
        ("17763.9400", ["KB5126651"], None, True),
        ("17763.9400", [], None, False),
        (None, ["KB5126651"], None, True),
    ],
)
def test_windows_of_october_2026(build: str | None, articles: list[str], value: int | None, harmed: bool) -> None:
    found = list(harm_on_server(harmful(), [build, SE], articles, {"epmapsavedcontextcap": value}))
    assert bool(found) is harmed
    if found:
        ((what, remedy),) = found
        assert "databases cannot be switched over" in what
        assert remedy.startswith("Install KB51310")
        assert "EpmapSavedContextCap" not in remedy


def test_a_harmful_update_in_the_run_is_reported() -> None:
    known = load()
    ((what, remedy),) = harm_from_updates(harmful(), [known["exchangese-rtm-kb5121573"]])
    assert "published calendar" in what
    assert remedy == "Install KB5128895 or a later update."
    assert not list(harm_from_updates(harmful(), [known["exchangese-rtm-kb5128895"]]))


def test_a_site_adds_to_the_list(tmp_path: Path) -> None:
    site = tmp_path / "site.yml"
    site.write_text(SITE, encoding="utf-8")
    assert load([str(site)]).keys() == load().keys()
    found = dict(harm_on_server(harmful([str(site)]), ["20348.6100", "15.2.2562.61"], [], {}))
    assert found == {
        "it has KB5140001 and stops its search": "See the update's KB article.",
        "it has KB5140009 and loses its time": "Install KB5140010 or a later update; until then restart w32time.",
    }
    site.write_text(SITE.replace("until: 20348.6200", "until: soon"), encoding="utf-8")
    with pytest.raises(CatalogueError, match=r"line 8: .*until: a build is expected"):
        harmful([str(site)])
