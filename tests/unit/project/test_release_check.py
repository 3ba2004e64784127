# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The release check keeps the result of each part with its commit. Here its parts are stand-ins that do nothing."""

import os
import re
import shutil
import subprocess
from pathlib import Path

import pytest
import yaml

from ansible_collections.mailops.exchange.tests.release.history import answers_folder, commit_of, git, last_version
from ansible_collections.mailops.exchange.tests.support.data.sources import make_targets

ROOT = Path(__file__).resolve().parents[3]
WHOLE = "has passed the whole release check"


def commit(clone: Path) -> str:
    git(clone, "add", "--all")
    git(clone, "-c", "user.name=Test", "-c", "user.email=test@example.org", "commit", "--quiet", "--message=Change")
    return git(clone, "rev-parse", "HEAD")


@pytest.fixture
def clone(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    monkeypatch.setenv("GIT_CONFIG_GLOBAL", os.devnull)
    shutil.copytree(ROOT / ".ci", tmp_path / ".ci")
    (tmp_path / ".ci/packages").write_text("#!/bin/sh\n")
    (tmp_path / ".gitignore").write_text("build\n")
    (tmp_path / "Makefile").write_text('%:\n\ttest $@ != "$$FAILS"\n\ttest $@ != "$$EDITS" || touch edited\n')
    (tmp_path / "tests/lab/dags").mkdir(parents=True)
    (tmp_path / "tests/lab/dags/test_it.py").touch()
    git(tmp_path, "init", "--quiet")
    commit(tmp_path)
    return tmp_path


def check(clone: Path, *parts: str, **variables: str) -> subprocess.CompletedProcess[str]:
    command = [str(clone / ".ci/release"), *parts]
    environment = {"PATH": os.environ["PATH"], **variables}
    return subprocess.run(command, env=environment, capture_output=True, text=True, timeout=300, check=False)


def results(output: str) -> dict[str, str]:
    """Return the result of each part that the summary lists with its two times."""
    return dict(re.findall(r"^(\S+) +(passed|FAILED) +\d+:\d\d +\d+:\d\d$", output, re.MULTILINE))


def test_each_part_is_a_target_and_each_file_of_lab_tests_has_a_part() -> None:
    parts = re.findall(r"[\w-]+", " ".join(re.findall(r"parts\+?=\(([\w -]+)\)", (ROOT / ".ci/release").read_text())))
    assert parts
    assert set(parts) <= make_targets()
    assert list(ROOT.glob("tests/lab/test_*.py")) == []


def test_each_folder_of_tests_has_a_target_for_the_marker_release() -> None:
    """Leave out the benchmarks and the conformance tests, whose targets do not choose by that marker."""
    folders = {file.relative_to(ROOT).parts[1] for file in ROOT.glob("tests/*/**/test_*.py")}
    chosen = re.findall(r"\$\(RELEASE\).* tests/(\w+)", (ROOT / "scripts/checks.mk").read_text())
    assert set(chosen) == folders - {"benchmarks", "conformance"}


def test_after_a_late_repair_ci_has_to_pass_again(clone: Path) -> None:
    first = git(clone, "rev-parse", "--short", "HEAD")
    assert check(clone).stdout.splitlines()[-1] == f"{first} {WHOLE}."
    (clone / "repair").touch()
    commit(clone)
    assert check(clone, "lab-dags").stdout.endswith('PARTS="ci"\n')
    assert check(clone, "--status").returncode == 1
    done = check(clone, "ci")
    commits = dict(re.findall(r"^(\S+) +passed on (\w+)$", done.stdout, re.MULTILINE))
    assert commits["year"] == first != commits["ci"] == commits["lab-dags"]
    assert check(clone, "--status").returncode == 0
    assert WHOLE not in done.stdout
    git(clone, "checkout", "--quiet", first)
    assert check(clone, "--status").stdout.endswith('PARTS="ci lab-dags"\n')


def test_a_failed_part_fails_the_check_and_is_the_only_one_to_run_again(clone: Path) -> None:
    done = check(clone, FAILS="import")
    assert done.returncode == 1
    assert results(done.stdout)["import"] == "FAILED"
    assert results(done.stdout)["ci"] == "passed"
    assert WHOLE not in done.stdout
    again = check(clone)
    assert again.returncode == 0
    assert results(again.stdout) == {"import": "passed"}
    assert WHOLE in again.stdout


def test_some_parts_are_not_the_whole_check(clone: Path) -> None:
    done = check(clone, "year", "import")
    assert done.returncode == 0
    assert list(results(done.stdout)) == ["year", "import"]
    assert "has not passed yet" in done.stdout.splitlines()[-1]


@pytest.mark.parametrize(("cores", "lanes", "workers"), [(1, 2, 1), (2, 2, 2), (4, 2, 4), (6, 4, 3), (8, 4, 4)])
def test_the_lanes_and_workers_follow_from_the_cores(clone: Path, cores: int, lanes: int, workers: int) -> None:
    (clone / "Makefile").write_text("%:\n\t@echo $(CORES)\n")
    done = check(clone, "year", "sweep-sample", "ci", "slow-units", CORES=str(cores))
    assert f"in {lanes} lanes" in done.stdout
    assert (clone / "build/ci/slow-units.log").read_text() == f"{workers}\n"
    assert results(done.stdout) == dict.fromkeys(("year", "sweep-sample", "ci", "slow-units"), "passed")


def test_the_cores_are_those_of_the_machine(clone: Path) -> None:
    # nproc obeys this variable.
    assert "with 3 workers each" in check(clone, "year", OMP_NUM_THREADS="3").stdout


def test_a_result_has_its_commit_and_both_times(clone: Path) -> None:
    check(clone, "year")
    saved = (clone / "build/ci/year.result").read_text()
    assert re.fullmatch(rf"passed {git(clone, 'rev-parse', 'HEAD')}\n\d+ \d+\n", saved)


def test_clones_share_the_answers_of_the_last_release_while_the_lab_is_the_same(clone, tmp_path_factory):
    (clone / "lab").mkdir()
    (clone / "lab/world.py").write_text("first")
    commit(clone)
    other = tmp_path_factory.mktemp("other")
    git(clone, "clone", "--quiet", ".", str(other))
    (other / "Makefile").write_text("changed")
    assert answers_folder(other, "abc") == answers_folder(clone, "abc") != answers_folder(clone, "def")
    (other / "lab/world.py").write_text("second")
    assert answers_folder(other, "abc") != answers_folder(clone, "abc")


def test_files_that_differ_from_the_commit_do_not_count(clone: Path) -> None:
    changed_meanwhile = check(clone, EDITS="year")
    assert changed_meanwhile.returncode == 1
    assert WHOLE not in changed_meanwhile.stdout
    changed_before = check(clone)
    assert changed_before.returncode == 2
    assert changed_before.stdout == ""


def test_an_unknown_part_and_a_shorter_year_are_refused(clone: Path) -> None:
    for word, done in {
        "yaer": check(clone, "yaer"),
        "MONTHS": check(clone, MONTHS="1"),
        "CORES": check(clone, CORES="0"),
    }.items():
        assert done.returncode == 2
        assert done.stdout == ""
        assert done.stderr.split()[0] == word


@pytest.mark.parametrize(
    ("releases", "without_fragments", "with_fragments"),
    [(["2.9.0", "2.10.0"], "2.9.0", "2.10.0"), (["2.0.0"], "1.14.0", "2.0.0")],
)
def test_a_release_is_not_its_own_last_release(
    tmp_path: Path, releases: list[str], without_fragments: str, with_fragments: str
) -> None:
    (tmp_path / "changelogs/fragments").mkdir(parents=True)
    changelog = {"ancestor": "1.14.0", "releases": {version: {} for version in releases}}
    (tmp_path / "changelogs/changelog.yaml").write_text(yaml.safe_dump(changelog))
    assert last_version(tmp_path) == without_fragments
    (tmp_path / "changelogs/fragments/change.yml").touch()
    assert last_version(tmp_path) == with_fragments


def test_a_release_is_found_by_its_tag_or_else_by_its_version(clone: Path) -> None:
    commits = []
    for text in ("version: 1.0.0\n", "version: 1.0.0\nname: mended\n", "version: 1.1.0\n"):
        (clone / "galaxy.yml").write_text(text)
        commits.append(commit(clone))
    assert commit_of(clone, "1.0.0") == commits[0]
    git(clone, "clone", "--quiet", "--depth=1", clone.as_uri(), "shallow")
    with pytest.raises(LookupError, match="shallow"):
        commit_of(clone / "shallow", "1.1.0")
    git(clone, "tag", "v1.0.0", commits[1])
    assert commit_of(clone, "1.0.0") == commits[1]
