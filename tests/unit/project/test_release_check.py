# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The release check passes only whole, on one commit. Here its parts are stand-ins that do nothing."""

from __future__ import annotations

import os
import re
import shutil
import subprocess
from pathlib import Path

import pytest
import yaml

from ansible_collections.mailops.exchange.tests.release.history import commit_of, git, last_version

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
    git(tmp_path, "init", "--quiet")
    commit(tmp_path)
    return tmp_path


def check(clone: Path, *parts: str, **variables: str) -> subprocess.CompletedProcess[str]:
    command = [str(clone / ".ci/release"), *parts]
    environment = {"PATH": os.environ["PATH"], **variables}
    return subprocess.run(command, env=environment, capture_output=True, text=True, timeout=60, check=False)


def results(output: str) -> dict[str, str]:
    """Return the result of each part that the summary lists with its two times."""
    return dict(re.findall(r"^(\S+) +(passed|FAILED) +\d+:\d\d +\d+:\d\d$", output, re.MULTILINE))


def test_the_summary_has_each_part_of_the_guide(clone: Path) -> None:
    guide = (ROOT / "docs/development/releases.md").read_text(encoding="utf-8").partition("## The release check")[2]
    parts = re.findall(r"^\| `([\w-]+)` \|", guide, re.MULTILINE)
    done = check(clone)
    assert (done.returncode, results(done.stdout)) == (0, dict.fromkeys(parts, "passed"))
    assert done.stdout.splitlines()[-1].startswith(f"{git(clone, 'rev-parse', '--short', 'HEAD')} {WHOLE}")
    assert set(parts) <= set(re.findall(r"^([\w-]+):", (ROOT / "Makefile").read_text(encoding="utf-8"), re.MULTILINE))


def test_a_failed_part_fails_the_check(clone: Path) -> None:
    done = check(clone, FAILS="import")
    assert (done.returncode, results(done.stdout)["import"], results(done.stdout)["ci"]) == (1, "FAILED", "passed")
    assert WHOLE not in done.stdout


def test_some_parts_are_not_the_whole_check(clone: Path) -> None:
    done = check(clone, "year", "import")
    assert (done.returncode, list(results(done.stdout))) == (0, ["year", "import"])
    assert "not the whole release check" in done.stdout.splitlines()[-1]


def test_files_that_differ_from_the_commit_do_not_count(clone: Path) -> None:
    changed_meanwhile = check(clone, EDITS="year")
    assert (changed_meanwhile.returncode, WHOLE in changed_meanwhile.stdout) == (1, False)
    changed_before = check(clone)
    assert (changed_before.returncode, changed_before.stdout) == (2, "")


def test_an_unknown_part_and_a_shorter_year_are_refused(clone: Path) -> None:
    for word, done in {"yaer": check(clone, "yaer"), "MONTHS": check(clone, MONTHS="1")}.items():
        assert (done.returncode, done.stdout, done.stderr.split()[0]) == (2, "", word)


def test_a_release_is_not_its_own_last_release(tmp_path: Path) -> None:
    (tmp_path / "changelogs/fragments").mkdir(parents=True)
    (tmp_path / "changelogs/changelog.yaml").write_text(yaml.safe_dump({"releases": {"1.9.0": {}, "1.10.0": {}}}))
    assert last_version(tmp_path) == "1.9.0"
    (tmp_path / "changelogs/fragments/change.yml").touch()
    assert last_version(tmp_path) == "1.10.0"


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
