# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A hotfix of Exchange 5.5, 2000 or 2003 that is not built in."""

import re
from pathlib import Path

import pytest
import yaml

from ansible_collections.mailops.exchange.plugins.plugin_utils.actions.plan.plan_content import _cover_updates
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.catalogue import check
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.catalogue.check import CatalogueError
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.catalogue.hotfixes import describe_own_hotfix
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.catalogue.load import load
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.installer.stray_files import is_self_contained
from ansible_collections.mailops.exchange.plugins.plugin_utils.updates.hotfix_log import effective_log_path

KEY = "exchange2000-kb123456"
FILE = "Exchange2000-KB123456-x86-ENU.exe"
QUIET = '"{package}" /q /z'
OWN_LOG = r"%SystemRoot%\KB123456.log"
LONG = {
    "title": "Ours",
    "kind": "hotfix",
    "product": "2000",
    "from": [{"service_pack": 3}],
    "result": {"hotfix": "KB123456"},
    "exit_codes": {0: {"meaning": "success", "success": True}},
}


@pytest.fixture
def entry(tmp_path: Path):
    """Return a function that loads an entry with a package on a share."""

    def read(key=KEY, file=FILE, **keys):
        path = tmp_path / f"{len(list(tmp_path.iterdir()))}.yml"
        path.write_text(
            yaml.safe_dump({key: {"package": {"path": rf"\\fs\updates\{file}", "sha256": "a" * 64}, **keys}})
        )
        return load([str(path)])[key]

    return read


def notices(update) -> str:
    return " ".join(describe_own_hotfix(update))


@pytest.mark.parametrize(
    ("name", "product", "level", "command", "log"),
    [
        ("exchange55", "5.5", 4, '"{package}" /s', r"{exchange}\123456\INSTALL.LOG"),
        ("exchange2000", "2000", 3, QUIET, OWN_LOG),
        ("exchange2003", "2003", 2, QUIET, OWN_LOG),
        ("exchange2003-sp1", "2003", 1, QUIET, OWN_LOG),
    ],
)
def test_a_name_and_a_package_are_a_whole_entry(entry, name, product, level, command, log):
    update = entry(f"{name}-kb123456", f"exchange{product}-kb123456-v2-x86-ita.EXE")
    assert update["product"] == product
    assert update["from"] == [{"service_pack": level}]
    assert update["result"] == {"hotfix": "KB123456"}
    assert update["requires"] == []
    assert (update["command"], effective_log_path(update), update["log"]["in_use"]) == (command, log, "FileInUse::")
    assert update["databases"] is (product == "2000")
    assert update["returns_early"] is (update["restart"] == "never") is (product == "5.5")
    assert all(text in notices(update) for text in (f"service pack {level} (from)", command, log))
    assert ("KB870540" in notices(update)) is (product == "2000")


@pytest.mark.parametrize(
    "file",
    [
        "Q123456.exe",
        "Exchange2000-KB123465-x86-ENU.exe",
        "Exchange2000-KB1234567-x86-ENU.exe",
        "Exchange5.5-KB123456-x86-ENU.exe",
        rf"{FILE}\fix.exe",
    ],
)
def test_an_operator_installs_a_file_with_any_other_name(entry, file):
    update = entry(file=file)
    assert update["command"] is None
    assert "an operator installs it" in notices(update)


@pytest.mark.parametrize(("path", "command"), [("D:\\fixes\\", QUIET), (r"D:\fixes\Q123456.exe", None)])
def test_the_name_of_the_file_that_runs_counts(entry, path, command):
    assert entry(package={"path": path, "file": FILE})["command"] == command


def test_an_older_package_of_5_5_has_its_own_folder_and_process(entry):
    update = entry("exchange55-kb251137", "Q251137engi.exe")
    assert update["log"]["path"] == r"{exchange}\Q251137\INSTALL.LOG"
    assert "Q251137engi.exe" in update["processes"]


@pytest.mark.parametrize(
    ("name", "value"),
    [
        ("command", None),
        ("command", "fix /p:secret"),
        ("databases", False),
        ("from", [{"service_pack": 2}]),
        ("restart", "always"),
    ],
)
def test_a_key_of_the_site_wins_and_is_no_assumption(entry, name, value):
    update = entry(**{name: value})
    assert update[name] == value
    assert f"({name})" in notices(entry())
    assert f"({name})" not in notices(update)
    assert "secret" not in notices(update)


def test_the_advice_on_the_rollup_can_be_pasted(entry):
    advised = notices(entry()).partition("2004, set it to ")[2].partition(", and otherwise")[0]
    update = entry(requires=yaml.safe_load(advised))
    assert update["requires"] == load()["exchange2000-kb931832"]["requires"]
    assert "KB870540" not in notices(update)


@pytest.mark.parametrize(
    ("keys", "gaps"),
    [
        ({}, ["databases", "requires"]),
        ({"databases": False, "requires": []}, []),
        ({"database_minutes": 40}, ["requires"]),
        ({"product": "2003"}, []),
        ({"product": "5.5"}, ["returns_early", "restart", "log.path"]),
    ],
)
def test_a_long_entry_gains_phrases_but_no_command_and_its_gaps_are_named(entry, keys, gaps):
    update = entry(**LONG | keys)
    assert update["command"] is None
    assert update["log"]["path"] is None
    assert update["log"]["in_use"] == "FileInUse::"
    assert update["databases"] is ("database_minutes" in keys)
    assert [notice.split()[0] for notice in describe_own_hotfix(update)] == [f"{KEY}.{gap}" for gap in gaps]


@pytest.mark.parametrize(
    ("keys", "log"),
    [
        ({"command": '"{package}" /quiet /log:"{log}"'}, r"{folder}\update.log"),
        ({"log": {"path": r"D:\fix.log"}}, r"D:\fix.log"),
        ({**LONG, "command": QUIET}, OWN_LOG),
        ({**LONG, "command": r'"{package}" /quiet /LOG:D:\fix.log'}, None),
    ],
)
def test_the_log_follows_from_the_command(entry, keys, log):
    assert effective_log_path(entry(**keys)) == log


@pytest.mark.parametrize("key", ["exchange2000-kb870540", "windows2003-kb831464"])
def test_the_built_in_packages_of_2004_run_without_the_log_switch_under_any_name(entry, key):
    update = entry(key, "renamed.exe")
    assert (update["command"], effective_log_path(update)) == (QUIET, rf"%SystemRoot%\KB{key[-6:]}.log")
    assert notices(update) == ""


@pytest.mark.parametrize("keys", [{}, {"title": "Ours"}, {"title": "Ours", "product": "2000"}])
def test_one_message_names_all_that_an_entry_lacks(entry, keys):
    with pytest.raises(CatalogueError) as caught:
        entry("our-fix", **keys)
    assert {name for name in LONG if f"{name} (" in caught.value.expected} == LONG.keys() - keys.keys()
    assert "named like exchange2003-kb123456" in caught.value.expected


def test_a_mistake_in_a_short_entry_is_reported_at_its_key(entry):
    with pytest.raises(CatalogueError) as caught:
        entry(restart="sometimes")
    assert caught.value.key == f"{KEY}.restart"


def test_the_reference_has_every_key():
    page = (Path(__file__).parents[3] / "docs/reference/packages.md").read_text(encoding="utf-8")
    keys = [*check.KEYS_OF_NEW_ENTRY, *check.DEFAULTS, *check.TASK_FILES, "answer_file", *check.RESULT_KEYS]
    keys += [f"package.{name}" for name in check.PACKAGE_DEFAULTS] + [f"log.{name}" for name in check.LOG_DEFAULTS]
    assert [key for key in keys if f"`{key}`" not in page] == []


@pytest.mark.parametrize(
    ("key", "keys", "log"),
    [
        ("exchange2000-kb870540", {"log": {"path": r"D:\fix.log"}}, r"%SystemRoot%\KB870540.log"),
        ("exchange2000-kb870540", {"log": {"path": r"D:\fix.log"}, "command": "ours"}, r"D:\fix.log"),
        ("exchange2000-kb931832", {"log": {"path": r"D:\fix.log"}}, r"D:\fix.log"),
        ("exchange2000-kb931832", {"command": QUIET}, r"%SystemRoot%\KB931832.log"),
    ],
)
def test_a_changed_built_in_entry_is_judged_by_the_log_that_is_written(entry, key, keys, log):
    assert effective_log_path(entry(key, **keys)) == log


@pytest.mark.parametrize(
    "file", ["Q326322enui386.exe", "q326322.EXE", "Exchange5.5-KB326322.exe", "Exchange5.5-KB326322a-x86-enu.exe"]
)
def test_a_hotfix_of_5_5_runs_unattended_and_the_digest_covers_that_command(entry, file):
    derived = entry("exchange55-kb326322", file)
    by_operator = entry("exchange55-kb326322", file, command=None)
    written = entry("exchange55-kb326322", file, command=derived["command"])
    assert derived["command"] == '"{package}" /s'
    assert by_operator["command"] is None
    assert list(_cover_updates([derived])) == list(_cover_updates([written])) != list(_cover_updates([by_operator]))
    assert derived["operator_fallback"]
    assert "operator_fallback" not in written


def test_a_hotfix_of_5_5_with_the_usual_name_does_not_fall_back_to_an_operator(entry):
    assert "operator_fallback" not in entry("exchange55-kb326322", "Exchange5.5-KB326322-x86-ENU.exe")


@pytest.mark.parametrize(
    ("package", "reason"),
    [
        ({"path": "/srv/Q3263221.exe"}, "or Q326322*.exe"),
        ({"path": "/srv/run-Q326322.exe"}, "or Q326322*.exe"),
        ({"path": "/srv/Q326322.zip"}, "or Q326322*.exe"),
        ({"file": "Q326322.exe"}, "package.path"),
        ({"path": r"E:\Q326322.exe"}, "package.sha256"),
    ],
)
def test_an_operator_still_installs_another_file_or_an_unchecked_one_on_5_5(entry, package, reason):
    update = entry("exchange55-kb326322", package=package)
    assert update["command"] is None
    assert reason in notices(update)


@pytest.mark.parametrize(
    ("key", "file", "keys", "is_copied"),
    [
        (KEY, FILE, {}, True),
        (KEY, "wrapper.exe", {"command": QUIET}, False),
        ("exchange55-kb326322", "Q326322enui386.exe", {}, True),
        ("exchange2003-kb912442", "Exchange2003-KB912442-x86-DEU.exe", {}, True),
        ("exchange2003-kb912442", "wrapper.exe", {}, False),
        ("exchange2003-sp2", "E3SP2DEU.EXE", {}, True),
        ("exchange2003-sp2", "E3SP2ENG.EXE", {"extract": None}, True),
        ("exchange2003-sp2", "renamed.exe", {}, True),
        ("exchange2003-sp2", "sp2.cmd", {"command": QUIET}, False),
        ("exchange2003-sp2", "run-sp2.exe", {"command": QUIET, "extract": None}, False),
        ("exchange2003-sp2", "UPDATE.EXE", {"command": QUIET}, False),
        ("exchange55-sp4", "setup.exe", {"package": {"path": "E:\\i386\\", "file": "setup.exe"}}, False),
    ],
)
def test_only_a_program_that_needs_no_neighbours_is_copied_to_the_protected_folder(entry, key, file, keys, is_copied):
    assert is_self_contained(entry(key, file, **keys), file, 100 * 2**20) is is_copied


@pytest.mark.parametrize("keys", [{}, {"command": QUIET}])
def test_a_wrapper_stays_in_place_although_its_entry_has_inherited_an_extract(entry, keys):
    assert not is_self_contained(entry("exchange2003-sp2", "run-sp2.exe", **keys), "run-sp2.exe", 2**20)


def test_a_small_hotfix_with_an_extract_is_copied(entry):
    assert is_self_contained(entry(KEY, "fix.exe", extract='"{package}" /x', command="update"), "fix.exe", 2**20)


def test_the_defaults_in_the_manual_can_be_typed_as_they_are(entry):
    page = (Path(__file__).parents[3] / "docs/exchange-2003/reference.md").read_text(encoding="utf-8")
    (block,) = [block for block in re.findall(r"```yaml\n(.*?)```", page, re.DOTALL) if "databases:" in block]
    key = "exchange2003-kb123456"
    printed = yaml.safe_load(block)[key]
    typed = entry(key, **printed)
    assumed = entry(key, package=printed["package"])
    for name in ("from", "command", "restart", "databases"):
        assert printed[name] == typed[name] == assumed[name]
    assert printed["log"]["path"] == effective_log_path(typed) == effective_log_path(assumed)


@pytest.mark.parametrize("written", [123456, "KB123456", "KB123456-v2"])
def test_a_result_may_be_the_bare_number_or_the_name_of_the_key(entry, written):
    assert entry(result={"hotfix": written})["result"] == {"hotfix": "KB123456"}
