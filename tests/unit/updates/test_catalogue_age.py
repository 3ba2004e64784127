# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A site learns how old its catalogue is, and where to look for what the catalogue does not know."""

import calendar
import re
from datetime import date

import pytest
from hypothesis import given
from hypothesis import strategies as st
from jinja2.utils import urlize

from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.catalogue import load as catalogue
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.catalogue import security_updates
from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.patches.patch_report import metrics, page, table
from ansible_collections.mailops.exchange.plugins.plugin_utils.updates import downloads
from ansible_collections.mailops.exchange.plugins.plugin_utils.updates.catalogue_age import last_patch_tuesday
from ansible_collections.mailops.exchange.plugins.plugin_utils.updates.patches import describe_verdict
from ansible_collections.mailops.exchange.tests.support.data.reported_servers import AT, server
from ansible_collections.mailops.exchange.tests.support.data.reported_servers import report as rows_of

SEARCH = "https://www.catalog.update.microsoft.com/Search.aspx?q=Exchange+Server+Subscription+Edition"


def report(today, **hosts):
    return rows_of(hosts, str(today), catalogue_date=date(2026, 12, 8))


@given(st.dates(date(2020, 1, 1), date(2100, 1, 1)))
def test_patch_tuesday_is_the_last_second_tuesday(today):
    months = [(year, month) for year in (today.year - 1, today.year) for month in range(1, 13)]
    second = [date(*each, [week[1] for week in calendar.monthcalendar(*each) if week[1]][1]) for each in months]
    assert last_patch_tuesday(today) == max(day for day in second if day <= today)


@pytest.mark.parametrize(("today", "warns"), [(date(2026, 12, 8), 0), (date(2027, 1, 11), 0), (date(2027, 1, 12), 1)])
def test_nothing_is_never_missing_without_a_warning_after_a_patch_tuesday(today, warns):
    rows = report(today, ex1=server("se", "15.2.2562.58", cumulative_update="RTM"))
    for text in ("\n".join(table(rows)), page(rows, AT)):
        assert "catalogue was last updated on 2026-12-08" in text
        assert ["WARNING" in text, SEARCH in text, "nothing known" in text] == [bool(warns)] * 3
    assert (describe_verdict(rows[0]) == "is patched.") == (not warns)
    assert f'exchange_patch_catalogue_outdated{{host="ex1"}} {warns}\n' in metrics(rows, AT)


def test_a_product_without_updates_gets_no_warning():
    rows = report(date(2027, 3, 1), old=server("2003", 7638, service_pack=2), away={"unreachable": "no route"})
    assert table(rows)[-1].endswith(" The catalogue was last updated on 2026-12-08.")


@pytest.mark.parametrize(("checked", "day"), [(date(2026, 12, 8), 10), (date(2027, 2, 20), 20)])
def test_the_date_is_that_of_the_last_release_or_of_a_later_check(monkeypatch, checked, day):
    data = {"checked": checked, "releases": {"old": {"date": "2019-07"}, "new": {"date": date(2027, 2, 10)}}}
    monkeypatch.setattr(security_updates, "load_data", lambda name: data)
    assert security_updates.catalogue_date() == date(2027, 2, day)


def test_an_update_without_a_known_article_has_links():
    update = {**catalogue.load()["exchangese-rtm-kb5133453"], "kb": None}
    assert f"the .msp from {SEARCH}," in downloads.download_advice([update])
    assert downloads.release_notes_of(update).endswith("/build-numbers-and-release-dates")


def test_a_link_takes_in_no_punctuation():
    update = {**catalogue.load()["exchangese-rtm-kb5133453"], "kb": None}
    links = re.findall(r'href="([^"]+)"', urlize(downloads.download_advice([update])))
    assert links == [SEARCH, downloads.release_notes_of(update)]
