# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The reader of the Security Update Guide, with the oddities of Microsoft's documents, and its catalogue file."""

import random
import tracemalloc
from contextlib import suppress
from datetime import date
from itertools import chain, repeat

import pytest
import yaml

from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.catalogue.check import CatalogueError
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.catalogue.guide_document import parse_document
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.catalogue.guide_file import (
    as_text,
    newest_guide,
)
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.catalogue.guide_months import make_guide
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.catalogue.load import load
from ansible_collections.mailops.exchange.plugins.plugin_utils.files import limits
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.errors import Refused
from ansible_collections.mailops.exchange.tests.utils.add_releases import with_releases

from ...support.data.update_guide import (
    CU1,
    CU2,
    FEBRUARY,
    JUNE,
    RTM,
    SINCE,
    TUESDAYS,
    WEDNESDAY,
    WINDOWS,
    document,
    guide_of,
    half_year,
)

USUAL = guide_of(half_year())
SWAPPED = [(RTM, "5999903", "15.02.2956.010"), (CU1, "5999903", "15.02.2562.062")]


def test_updates_and_builds_are_read():
    assert [(each.month, each.key, each.build) for each in USUAL.exchange] == [
        ("2027-02", "exchangese-rtm-kb5999901", "15.2.2562.60"),
        ("2027-02", "exchangese-cu1-kb5999902", "15.2.2956.8"),
        ("2027-06", "exchangese-rtm-kb5999905", "15.2.2562.64"),
        ("2027-06", "exchangese-cu1-kb5999906", "15.2.2956.12"),
    ]
    assert vars(USUAL.windows["server2022"]) == {"build": "20348.6600", "kb": "KB9900106", "hotpatches": {}}
    assert USUAL.checked == date(2027, 6, 8)


ODDITIES = {
    "June's update in May": half_year(May=JUNE),
    "June's Windows in May": half_year(May=[(WINDOWS, "9900106", "10.0.20348.6600")]),
    "May's Windows in June": half_year(Jun=[*JUNE, (WINDOWS, "9900105", "10.0.20348.6500")]),
    "May's hotpatch in June": half_year(Jun=[*JUNE, (WINDOWS, "9900205", "10.0.20348.6450", "SecurityHotpatchUpdate")]),
    "a CU as a security update": half_year(Jun=[*JUNE, (RTM, "5047155", "15.02.2562.017")]),
    "an old hotfix update": half_year(Jun=[*JUNE, (RTM, "5081755", "15.02.2562.041")]),
    "a wrong build before a later update": half_year(Apr=SWAPPED[:1]),
    "a stray build": half_year(Jun=[*JUNE, (WINDOWS, "9900300", "10.0.26200.9000")]),
    "another product": half_year(Jun=[*JUNE, ("Windows 11", "9900300", "10.0.20348.9000")]),
    "a component": half_year(Jun=[*JUNE, (WINDOWS, "9900300", "10.0.20348.6600", "Standalone Security Update")]),
    "a known issue": half_year(Jun=[*JUNE, (RTM, "5999999", "", "", "Known Issue")]),
    "a missing month before a later update": half_year() | {"2027-Mar": None},
}


@pytest.mark.parametrize("documents", ODDITIES.values(), ids=ODDITIES)
def test_an_oddity_changes_nothing(documents):
    assert guide_of(documents) == USUAL


def test_before_patch_tuesday_an_early_document_adds_its_updates_but_not_its_date():
    early = document("2027-Jun", JUNE, "Early Security Updates", "2027-06-02")
    guide = guide_of(half_year() | {"2027-Jun": early}, date(2027, 6, 7))
    assert guide.checked == date(2027, 5, 11)
    assert guide.exchange == USUAL.exchange


@pytest.mark.parametrize("subtype", ["Security Hotpatch Update", "SecurityHotpatchUpdate", "Security Update"])
def test_a_hotpatch_is_known_with_any_label(subtype):
    guide = guide_of(half_year(Jun=[(WINDOWS, "9900206", "10.0.20348.6550", subtype)]))
    assert guide.windows["server2022"].hotpatches == {"KB9900206": "20348.6550"}


def test_a_components_fix_with_the_build_of_a_hotpatch_is_none():
    rows = [(WINDOWS, "9900206", "10.0.20348.6550", "SecurityHotpatchUpdate"), (WINDOWS, "9900300", "10.0.20348.6550")]
    assert guide_of(half_year(Jun=rows)).windows["server2022"].hotpatches == {"KB9900206": "20348.6550"}


def test_a_new_cu_that_is_also_listed_under_its_predecessor_counts_once():
    guide = guide_of(half_year(Jun=[(each, "5999910", "15.02.3311.005") for each in (CU1, CU2)]))
    assert [each.build for each in guide.exchange if each.month == "2027-06"] == ["15.2.3311.5"]


@pytest.mark.parametrize(
    ("rows", "words"),
    [
        (SWAPPED[:1], "belongs to another cumulative update"),
        ([(RTM, "5999905", "15.02.2652.064")], "belongs to another cumulative update"),
        ([(RTM, "5999905", "")], "a KB number and a build are expected"),
        ([(RTM, "{{ 6 * 7 }}", "15.02.2562.064")], "2027-Jun lists a fix"),
        ([(RTM, "5999905", "15.02.2562.057")], "the catalogue has that build"),
        ([(RTM, "5999905", FEBRUARY[0][2])], "also listed with another KB number"),
    ],
)
def test_a_wrong_row_that_may_be_the_newest_update_costs_only_that_row(rows, words):
    documents = [parse_document([each]) for each in half_year(Jun=[*rows, JUNE[1]]).values()]
    guide, (note,) = make_guide(documents, SINCE, WEDNESDAY)
    assert words in note
    assert [(row.month, row.product, row.cumulative_update) for row in guide.unclear] == [("2027-06", "se", "RTM")]
    assert [each.build for each in guide.exchange] == ["15.2.2562.60", "15.2.2956.8", "15.2.2956.12"]
    assert guide.windows == USUAL.windows


@pytest.mark.parametrize(
    ("rows", "builds"),
    [
        (SWAPPED, ["15.2.2562.62", "15.2.2956.10"]),
        ([(CU1, "5999903", "15.02.3311.007"), (CU2, "5999903", "15.02.2956.010")], ["15.2.2956.10", "15.2.3311.7"]),
    ],
    ids=["known CUs", "a new CU"],
)
def test_swapped_builds_count_for_their_own_cu(rows, builds):
    guide = guide_of(half_year(Jun=rows))
    assert [each.build for each in guide.exchange if each.kb == "KB5999903"] == builds
    assert guide.unclear == ()


@pytest.mark.parametrize("month", ["2027-May", "2027-Jun"])
def test_a_date_that_has_gone_back_changes_nothing(month):
    documents = half_year()
    documents[month] = documents[month].replace(TUESDAYS[month].encode(), f"{TUESDAYS[month][:8]}02".encode())
    early = document(month, [], "Early Security Updates", f"{TUESDAYS[month][:8]}05")
    assert guide_of(documents | {"an earlier copy": early}) == USUAL


@pytest.mark.parametrize(
    ("rows", "build", "unclear"),
    [
        ([("9900106", "10.0.20348..6600")], "20348.6600", []),
        (
            [("9900106", "10.0.20348.6600"), ("9900206", "10.0.20348.6600", "Security Hotpatch Update")],
            "20348.6600",
            [],
        ),
        ([("9900106", "soon")], None, ["KB9900106"]),
        ([("9900106", ""), ("9900105", "10.0.20348.6500")], "20348.6500", ["KB9900106"]),
    ],
    ids=["two dots", "a hotpatch with the same build", "no build", "only May's build"],
)
def test_no_windows_server_is_left_out_in_silence(rows, build, unclear):
    june = [("Windows Server 2019", "9900306", "10.0.17763.9000"), *((WINDOWS, *row) for row in rows), *JUNE]
    documents = half_year() | {"2027-Jun": document("2027-Jun", june)}
    guide, notes = make_guide([parse_document([each]) for each in documents.values()], SINCE, WEDNESDAY)
    assert getattr(guide.windows.get("server2022"), "build", None) == build
    assert [row.kb for row in guide.unclear] == unclear
    assert ["KB9900106 for Windows Server 2022" in note for note in notes] == [True] * len(unclear)


def test_a_document_with_thousands_of_fixes_is_refused():
    rows = [(RTM, str(6000000 + number), "15.02.2562.064") for number in range(2002)]
    with pytest.raises(ValueError, match="more than 2,000"):
        parse_document([document("2027-Jun", rows)])


@pytest.mark.parametrize("june", [[], JUNE[:1]])
def test_no_month_may_be_missing_after_the_last_update_of_a_cu(june):
    with pytest.raises(Refused, match="2027-Mar is missing"):
        guide_of(half_year(Jun=june) | {"2027-Mar": None})


@pytest.mark.parametrize("encoding", ["utf-8", "utf-8-sig", "utf-16", "utf-16-be"])
def test_encoding_and_pieces_do_not_matter(encoding):
    whole = document("2027-Jun", JUNE, "Security Updates \u2013 June")
    data = whole.decode().encode(encoding)
    for size in (1, 7, 100):
        assert parse_document(data[at : at + size] for at in range(0, len(data), size)) == parse_document([whole])


@pytest.mark.ci
def test_a_damaged_document_is_refused_or_gives_a_file_that_can_be_read(tmp_path):
    dice = random.Random(1)
    for number in range(150):
        documents = half_year()
        data = bytearray(documents["2027-Jun"])
        with pytest.raises(ValueError, match=r"empty|incomplete"):
            parse_document([bytes(data[: dice.randrange(len(data))])])
        place = dice.choice([at for at, byte in enumerate(data) if chr(byte).isdigit()])
        data[place] = dice.choice(b"0019. <{\xff")
        guide = None
        with suppress(ValueError, Refused):
            guide = guide_of(documents | {"2027-Jun": bytes(data)})
        if guide:
            (tmp_path / f"{number}.yml").write_text(as_text(guide))
            assert newest_guide([str(tmp_path / f"{number}.yml")], SINCE, WEDNESDAY) == guide


def test_a_large_document_takes_little_memory():
    head, mark, tail = half_year()["2027-Jun"].partition(b"<v:Remediations>")
    tracemalloc.start()
    try:
        read = parse_document(chain([head], repeat(b"<v:Note>%s</v:Note>" % (b"x" * 30_000), 1000), [mark, tail]))
        peak = tracemalloc.get_traced_memory()[1]
    finally:
        tracemalloc.stop()
    assert len(read.fixes) == 3
    assert peak < 2 * limits.MB


@pytest.mark.parametrize(
    ("start", "piece", "words"),
    [(b"", b" " * 65536, "larger than 4 MB"), (b"", b"<a>", "nested too deeply"), (b"<!--", b"x" * 65536, "1 MB")],
    ids=["size", "depth", "comment"],
)
def test_an_endless_document_is_refused(monkeypatch, start, piece, words):
    monkeypatch.setattr(limits, "GUIDE", limits.TEXT)
    with pytest.raises((OSError, ValueError), match=words):
        parse_document(chain([b"<cvrfdoc>", start], repeat(piece)))


def test_the_file_adds_nothing_to_what_a_run_can_install(tmp_path):
    file = tmp_path / "builds.yml"
    file.write_text(as_text(USUAL).replace("'", ""), encoding="utf-16")
    assert newest_guide([str(file)], SINCE, WEDNESDAY) == USUAL
    assert load([str(file)]) == load()
    assert "{{" not in as_text(USUAL)


@pytest.mark.parametrize(
    ("old", "new", "words"),
    [
        ("2027-06-08", "2028-06-08", "not in the future"),
        ("  checked: '2027-06-08'", "", "a date such as"),
        ("2026-12-08", "2027-03-09", "a later release of the collection"),
        ("kb: KB5999905", "kb: ../x", "a KB number"),
        ("kb: KB5999905", "command: x", "this key is unknown"),
        ("20348.6600", "17763.6600", "a build such as 20348"),
    ],
)
def test_a_mistake_in_the_file_is_refused(tmp_path, old, new, words):
    (tmp_path / "builds.yml").write_text(as_text(USUAL).replace(old, new))
    with pytest.raises(CatalogueError, match=words):
        newest_guide([str(tmp_path / "builds.yml")], SINCE, WEDNESDAY)


def test_a_maintainer_adds_the_file_to_the_collections_catalogue():
    guide = yaml.safe_load(as_text(USUAL))["security_update_guide"]
    before = "checked: 2026-12-08\nreleases:\n  exchange-2026-12-su:\n    packages: {15.2.2562.58: null}\n"
    after = with_releases(before, guide)
    assert after.startswith("checked: 2027-06-08\n")
    assert with_releases(after, guide) == after
    assert yaml.safe_load(after)["releases"]["exchange-2027-02-su"] == {
        "date": date(2027, 2, 9),
        "packages": {"15.2.2562.60": "KB5999901", "15.2.2956.8": "KB5999902"},
    }
    with pytest.raises(ValueError, match="2027-02 has more than one release"):
        with_releases(before.replace("2026-12-su", "2027-02-su"), guide)
