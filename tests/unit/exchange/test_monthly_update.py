# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The monthly security update is three lines in security_updates.yml, and a mistake in them is found.

Only these tests see the releases after that of tests/utils/quick/last_release.py.
"""

import os
import re
import shutil
import subprocess
import sys
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.catalogue import builds, security_updates
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.catalogue import load as catalogue
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.catalogue.modern_exchange import product_and_cu
from ansible_collections.mailops.exchange.plugins.plugin_utils.files import yaml_text
from ansible_collections.mailops.exchange.plugins.plugin_utils.settings.update_keys import update_keys
from ansible_collections.mailops.exchange.plugins.plugin_utils.updates.security import is_release
from ansible_collections.mailops.exchange.plugins.plugin_utils.updates.versions import build_numbers
from ansible_collections.mailops.exchange.tests.support.data.defaults import make_plan
from ansible_collections.mailops.exchange.tests.support.data.single_servers import server
from ansible_collections.mailops.exchange.tests.utils import next_month
from ansible_collections.mailops.exchange.tests.utils.quick import last_release

pytestmark = pytest.mark.ci

ROOT = Path(__file__).resolve().parents[3]
# This reader refuses a duplicate key, which would replace a release in silence.
RELEASES = yaml_text.parse((ROOT / next_month.FILE).read_text(encoding="utf-8")).data["releases"]
LARGEST_STEP = 40
"""A release raises the last part of a build by about 1 to 11. Far more is a typing mistake."""


def mistakes(releases: dict[str, Any]) -> Iterator[str]:
    """Yield what is wrong with names, dates, builds and articles."""
    last = {
        build_numbers(each["build"])[:3]: build_numbers(each["build"])[3]
        for each in builds.load_data("cumulative_updates.yml").values()
    }
    day, articles = "", set()

    for name, release in releases.items():
        day, before = str(release["date"]), day
        if not is_release(name) or day < before or (day[:7] != name[9:16] and "-v" not in name):
            yield f"{name}: expected a name such as exchange-2026-10-su, and a date in that month, after the last one"
        if set(release) - {"date", "packages", "instead", "why", "afterwards", "keys_by_release"}:
            yield f"{name}: one of its keys is unknown"

        if release.get("instead", name) not in releases:
            yield f"{name}: its replacement is unknown"
        for build, article in release["packages"].items():
            update, own = build_numbers(build)[:3], build_numbers(build)[3:]
            if update not in last:
                yield f"{name}: {build} is no build of an update in cumulative_updates.yml"
            elif not 1 <= own[0] - last[update] <= LARGEST_STEP:
                yield f"{name}: {build} does not follow the last build of its cumulative update"
            else:
                last[update] = own[0]
            if article is not None and (article in articles or not re.fullmatch(r"KB\d{7}", str(article))):
                yield f"{name}: {article} is no new KB article"

        articles |= set(release["packages"].values())


@pytest.fixture
def all_releases(monkeypatch: pytest.MonkeyPatch) -> Iterator[None]:
    """Let the product read the whole file."""
    caches = (
        builds.read_table,
        security_updates.builtin_entries,
        security_updates._newest_by_cu,
        catalogue._builtin_file,
        catalogue.builtin_updates,
    )
    monkeypatch.delenv(last_release.VARIABLE)
    for each in caches:
        each.cache_clear()
    yield
    for each in caches:
        each.cache_clear()


def test_the_releases_have_no_mistake() -> None:
    assert list(mistakes(RELEASES)) == []


@pytest.mark.parametrize(
    ("change", "found"),
    [
        ({"packages": {"15.2.2563.57": "KB5133453"}}, "15.2.2563.57 is no build"),
        ({"packages": {"15.1.2562.57": "KB5133453"}}, "15.1.2562.57 is no build"),
        ({"packages": {"15.2.2562": "KB5133453"}}, "15.2.2562 is no build"),
        ({"packages": {"15.2.2562.56": "KB5133453"}}, "15.2.2562.56 does not follow"),
        ({"packages": {"15.2.2562.570": "KB5133453"}}, "15.2.2562.570 does not follow"),
        ({"packages": {"15.2.2562.57": "KB5128895"}}, "KB5128895 is no new KB article"),
        ({"packages": {"15.2.2562.57": "KB513345"}}, "KB513345 is no new KB article"),
        ({"date": "2026-10-13"}, "a date in that month"),
        ({"insted": "exchange-2026-12-su"}, "keys is unknown"),
        ({"unsure": {"15.2.2562.57": "a guess"}}, "keys is unknown"),
        ({"packages": {"15.2.2956.4": "KB5133453"}}, "15.2.2956.4 does not follow"),
        ({"instead": "exchange-2026-12"}, "replacement is unknown"),
    ],
)
def test_a_mistake_in_a_release_is_found(change: dict[str, Any], found: str) -> None:
    name = "exchange-2026-11-su"
    (only,) = mistakes({**RELEASES, name: RELEASES[name] | change})
    assert only.startswith(name)
    assert found in only


@pytest.mark.usefixtures("all_releases")
@pytest.mark.parametrize("name", list(RELEASES)[-1:])
def test_the_last_release_is_the_newest_and_can_be_planned(name: str) -> None:
    known = catalogue.load()
    keys = update_keys(name, known)
    assert [known[key]["result"]["build"] for key in keys] == list(RELEASES[name]["packages"])
    newest = [known[key] for key in update_keys("exchange-newest-su", known)]
    for key in keys:
        build = known[key]["result"]["build"]
        old, host = f"{build.rpartition('.')[0]}.0", server("ex1", "mailbox")
        host["exchange"] |= {
            "product": product_and_cu(old)[0],
            "build": old,
            "cumulative_update": product_and_cu(old)[1],
        }
        steps = make_plan({"hosts": {"ex1": host}}, newest)["steps"]
        assert [step["object"] for step in steps if step["step"] == "install_update"] == [key]
        assert security_updates.newest_for(old) == {"name": name, "build": build}


def test_a_new_release_needs_no_other_change(tmp_path: Path) -> None:
    """These are the tests that name the newest release. ``make next-month`` runs all unit tests in this way."""
    copy = tmp_path / "ansible_collections/mailops/exchange"
    shutil.copytree(ROOT, copy, ignore=shutil.ignore_patterns(".*", "build", "__pycache__"))
    name = next_month.add_release(copy)
    environment = {**os.environ, "ANSIBLE_COLLECTIONS_PATH": str(tmp_path)}

    def run(*arguments: str) -> str:
        done = subprocess.run([sys.executable, *arguments], cwd=copy, env=environment, capture_output=True, text=True)
        assert done.returncode == 0, done.stdout + done.stderr
        return done.stdout

    files = [f"tests/unit/exchange/test_{each}.py" for each in ("monthly_update", "security_updates", "newer_packages")]
    said = run("-m", "pytest", "-v", "-k", "not needs_no_other_change", *files)
    assert f"can_be_planned[{name}] PASSED" in said
    # A process that a test starts, such as Ansible
    read = f"import yaml; print([*yaml.safe_load(open('{next_month.FILE}'))['releases']][-1])"
    assert run("-c", read).strip() == last_release.LAST
