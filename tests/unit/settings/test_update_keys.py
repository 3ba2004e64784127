# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The update that an operator means, among those of the catalogue."""

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.catalogue import load as catalogue
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.errors import Refused
from ansible_collections.mailops.exchange.plugins.plugin_utils.settings.update_keys import update_key, update_keys


@pytest.mark.parametrize(
    ("written", "key"),
    [
        ("exchange2003-sp2", "exchange2003-sp2"),
        ("EXCHANGE2003_SP2", "exchange2003-sp2"),
        ("Exchange 2003 SP2", "exchange2003-sp2"),
        ("exchange5.5-sp4", "exchange55-sp4"),
        ("KB831464", "windows2003-kb831464"),
        ("831464", "windows2003-kb831464"),
        ("Q870540", "exchange2000-kb870540"),
    ],
)
def test_spellings_of_a_key(written: str, key: str) -> None:
    assert update_key(written, catalogue.load()) == key


def test_every_key_is_itself() -> None:
    known = catalogue.load()
    assert [update_key(key.upper().replace("-", "_"), known) for key in known] == list(known)


def test_an_article_of_several_updates_is_refused_with_all_of_them() -> None:
    with pytest.raises(Refused) as caught:
        update_key("kb931832", catalogue.load())
    assert "exchange2000-kb931832, exchange2003-kb931832" in caught.value.remedy


@pytest.mark.parametrize(
    ("written", "meant", "others"),
    [
        ("exchange2003-sp3", "exchange2003-sp", "exchange2003-sp1"),
        ("exchage2000-sp3", "exchange2000-sp3", "exchange2000-sp1"),
        ("kb91244", "KB912442", "can add an update"),
        ("2000-servicepack", "", "exchange2000-sp3"),
        ("nonsense", "", "exchange-newest-su"),
    ],
)
def test_another_one_is_refused_with_those_of_its_product(written: str, meant: str, others: str) -> None:
    with pytest.raises(Refused) as caught:
        update_key(written, catalogue.load())
    assert written in caught.value.message
    assert ("Did you mean" in caught.value.remedy) is bool(meant)
    assert meant in caught.value.remedy
    assert others in caught.value.remedy
    assert "exchange55-sp1" not in caught.value.remedy


@pytest.mark.parametrize(
    ("written", "meant"),
    [
        ("exchange-2026-10-sux", "Did you mean exchange-2026-10-su? "),
        ("exchange-202610-s", "Did you mean exchange-2026-10-su? "),
        ("exchange-2026-13-su", ""),
        ("exchange-newst-su", "Did you mean exchange-newest-su? "),
        ("exchangese-rtm-2026-10-sux", ""),
        ("exchangese-rtm-2026-12-sux", "Did you mean exchangese-rtm-2026-12-su? "),
    ],
)
def test_an_update_of_another_month_is_never_suggested(written: str, meant: str) -> None:
    with pytest.raises(Refused) as caught:
        update_keys(written, catalogue.load())
    question = caught.value.remedy.partition("? ")
    assert (f"{question[0]}? " if question[1] else "") == meant


def test_a_product_is_called_as_people_call_it() -> None:
    with pytest.raises(Refused, match="no update exchange-se-x") as caught:
        update_key("exchange-se-x", catalogue.load())
    assert "For Exchange SE it has exchangese-" in caught.value.remedy


@pytest.mark.parametrize("written", ["both", "KB", "KB51288", "exchange-se-x", "2019"])
def test_no_refusal_lists_the_whole_catalogue(written: str) -> None:
    with pytest.raises(Refused) as caught:
        update_keys(written, catalogue.load())
    assert len(caught.value.remedy) < 400
