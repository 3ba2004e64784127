# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""An approval covers packages, command lines and custom tasks. That of an earlier release is outdated."""

import json
import shutil
from collections.abc import Callable
from pathlib import Path
from typing import Any

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.actions.custom_tasks import task_files
from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.plan.documents import render_plan_files
from ansible_collections.mailops.exchange.plugins.plugin_utils.rolling.digest import verified_digests
from ansible_collections.mailops.exchange.plugins.plugin_utils.run.plan_text import pack
from ansible_collections.mailops.exchange.tests.unit.action.site import UPDATE, Site, servers

pytestmark = pytest.mark.ci

SAY = [{"ansible.builtin.debug": {"msg": "a"}}]
OTHER = [{"ansible.builtin.debug": {"msg": "b"}}]
PLAN_OF_1_14_0 = Path(__file__).with_name("plan_of_1.14.0.json")
"""What that release has made of ``make_site``."""


def catalogue(
    site: Site, name: str = "catalogue.yml", command: str = "{package} /q /rp Secret1", **package: Any
) -> str:
    given = {"path": r"\\files\updates\sp2.exe", "sha256": "ab" * 32, **package}
    return site.write(name, {UPDATE: {"command": command, "package": given}})


def make_site(folder: Path) -> Site:
    site = Site(folder, servers("mbx1", "mbx2"))
    site.write("roles/patching/tasks/main.yml", SAY)
    site.write("roles/patching/files/patch.ps1", "Get-Date\n")
    site.write("hooks/inner.yml", SAY)
    site.settings["catalogue"] = [catalogue(site)]
    return site.hook("after_turn", [{"include_tasks": "inner.yml"}, {"import_role": {"name": "patching"}}])


@pytest.fixture
def site(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Site:
    monkeypatch.setenv("MAILOPS_EXCHANGE_RECORD_DIR", str(tmp_path / "record"))
    return make_site(tmp_path / "site")


def saved(site: Site, result: dict[str, Any], before: Any = None) -> dict[str, str]:
    files = render_plan_files(result["plan"], result["schedule"], [], before)
    site.write("../record/plan.json", files["plan.json"])
    return files


def own_catalogue(site: Site) -> None:
    site.own = {"mbx2": {"mailops_exchange_catalogue": [catalogue(site, "own.yml", sha256="cd" * 32)]}}


COMMAND_CHANGED = f"The command line of {UPDATE} has changed"
ROLE_CHANGED = "The role patching in the hook after_turn has changed"
CHANGES: list[tuple[Callable[[Site], Any], str, str]] = [
    (own_catalogue, "packages", f"The package of {UPDATE} has changed for mbx2"),
    (lambda site: site.settings.update(verify_package="size"), "packages", f"The package of {UPDATE} has changed"),
    (lambda site: catalogue(site, command="evil.exe"), "command lines", COMMAND_CHANGED),
    (
        lambda site: site.settings.update(upgrade_command="evil.exe"),
        "command lines",
        "mailops_exchange_upgrade_command was not approved",
    ),
    (
        lambda site: site.write("hooks/inner.yml", OTHER),
        "custom tasks",
        "The file inner.yml in the hook after_turn has changed",
    ),
    *(
        (lambda site, name=name: site.write(f"roles/patching/{name}", "Stop-Computer"), "custom tasks", ROLE_CHANGED)
        for name in ("files/patch.ps1", "scripts/install.ps1", "install.ps1", "files/.profile", "files/patch.ps1~")
    ),
    *(
        (lambda site, line=line: catalogue(site, command=line), "command lines", COMMAND_CHANGED)
        for line in ("{package} /q /rp Secret1&other.exe", "{package} /q /rp Secret2")
    ),
    (lambda site: site.hook("always", SAY), "custom tasks", "The file always.yml in the hook always was not approved"),
]


@pytest.mark.parametrize(("change", "kind", "difference"), CHANGES)
def test_a_change_after_the_approval_is_refused_and_shown(site: Site, change: Any, kind: str, difference: str) -> None:
    first = site.plan()
    change(site)
    alone = site.plan(approved_digest=first["digest"])
    assert alone["failed"] is True
    assert alone["differences"] == [f"The {kind} are not the approved ones"]
    passed_on = site.plan(approved_digest=first["scope_digest"], approved_packed=[pack(first["plan"])])
    assert passed_on["failed"] is True
    assert passed_on["differences"] == [difference]


def test_the_digest_depends_on_no_path_or_line_end_and_shows_no_password(site: Site, tmp_path: Path) -> None:
    first = site.plan()
    assert "Secret1" not in json.dumps(first["plan"])
    assert str(tmp_path) not in json.dumps(first["plan"])
    assert "The role patching in the hook after\\_turn, for mbx1, mbx2" in saved(site, first)["plan.md"]
    shutil.rmtree(tmp_path)
    other = make_site(tmp_path / "job_17")
    for file in (*other.folder.glob("hooks/*"), *other.folder.glob("roles/*/*/*")):
        file.write_bytes(b"\xef\xbb\xbf" + file.read_bytes().replace(b"\n", b"\r\n"))
    other.write("roles/patching/meta/.galaxy_install_info", "install_date: today")
    other.write("roles/patching/.git/HEAD", "ref: refs/heads/main")
    other.write("roles/patching/library/__pycache__/patch.pyc", "compiled")
    (other.folder / "roles/patching/itself").symlink_to(".")
    catalogue(other, path=r"\\mirror\updates\sp2.exe")
    again = other.plan(approved_digest=first["digest"])
    assert again["failed"] is False
    assert again["digest"] == first["digest"]


def test_a_package_without_a_checked_hash_is_hashed(site: Site) -> None:
    catalogue(site, path=site.write("sp2.exe", "one"), verify="size")
    site.settings["verify_package"] = "size"
    first = site.plan()
    site.write("sp2.exe", "two")
    assert site.plan(approved_digest=first["digest"])["differences"] == ["The packages are not the approved ones"]


def test_the_rest_of_a_plan_is_approved_with_the_same_content_only(site: Site) -> None:
    first = site.plan()
    saved(site, first)
    site.world.server("mbx1", 2)
    rest = site.plan(approved_digest=first["digest"])
    assert not rest["failed"]
    assert rest["digest"] != first["digest"]
    site.write("hooks/inner.yml", OTHER)
    changed = site.plan(approved_digest=first["digest"])
    assert changed["differences"] == ["The file inner.yml in the hook after_turn has changed"]
    # A later plan does not inherit the approval.
    saved(site, changed, first["plan"])
    assert site.plan(approved_digest=first["digest"])["failed"]


def test_an_edited_plan_approves_no_other_content(site: Site) -> None:
    first = site.plan()
    site.write("hooks/inner.yml", OTHER)
    edited = {**first["plan"], "content": site.plan()["plan"]["content"]}
    assert first["digest"] in verified_digests(first["plan"])
    assert not verified_digests(edited)
    for plan in (edited, {key: value for key, value in edited.items() if key != "content"}):
        site.write("../record/plan.json", json.dumps(plan))
        assert site.plan(approved_digest=first["digest"])["differences"] == [
            "The custom tasks are not the approved ones"
        ]


def test_the_digest_of_the_steps_alone_approves_nothing(site: Site) -> None:
    first = site.plan()
    saved(site, first)
    assert site.plan(approved_digest=first["plan"]["steps_digest"])["failed"]


@pytest.mark.parametrize("key", ["digest", "scope_digest"])
@pytest.mark.parametrize("source", ["own file", "shared file", "packed"])
def test_an_approval_of_an_earlier_release_is_refused_with_that_cause(site: Site, key: str, source: str) -> None:
    text = PLAN_OF_1_14_0.read_text(encoding="utf-8")
    old = json.loads(text)
    if source != "packed":
        Path(site.write("../record/plan.json", text)).chmod(0o666 if source == "shared file" else 0o644)
    approval = {"approved_digest": old[key], "approved_packed": [pack(old)] if source == "packed" else []}

    refused = site.plan(**approval)
    assert refused["unapproved"]
    assert "The approved plan is from an earlier release" in refused["msg"]
    assert refused["remedy"] == "Make a new plan with this release, and have it approved."
    assert not site.plan(**{**approval, "approved_digest": refused["digest"]})["failed"]
    assert (
        json.loads(render_plan_files(refused["plan"], refused["schedule"], [], old)["plan.json"])["earlier_digests"]
        == []
    )

    site.world.server("mbx1", 2)
    site.world.server("mbx2", 2)
    assert not site.plan(**approval)["failed"]


def test_a_role_with_too_many_files_is_covered_in_part(site: Site, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(task_files, "MAX_ENTRIES", 30)
    for number in range(30):
        site.write(f"roles/patching/.venv/{number}", "")
    first = site.plan()
    assert "only the folders that Ansible loads can be read of the role patching" in str(first["plan"]["notices"])
    site.write("roles/patching/files/patch.ps1", "Stop-Computer")
    assert site.plan(approved_digest=first["digest"])["failed"]


@pytest.mark.parametrize("name", ["../../../common.yml", ".hidden.yml", "../other/work.yml"])
def test_a_file_that_a_role_includes_from_elsewhere_is_covered(site: Site, name: str) -> None:
    site.write("roles/patching/tasks/main.yml", [{"include_tasks": name}])
    site.write(f"roles/patching/tasks/{name}", SAY)
    first = site.plan()["digest"]
    site.write(f"roles/patching/tasks/{name}", OTHER)
    assert site.plan()["digest"] != first


def test_a_plan_says_that_its_package_is_still_missing(site: Site) -> None:
    assert "not supplied yet" not in str(site.plan()["plan"]["notices"])
    del site.settings["catalogue"]
    assert f"The package of {UPDATE} is not supplied yet" in str(site.plan()["plan"]["notices"])


def test_the_plan_says_where_the_cover_ends(site: Site) -> None:
    site.hook("always", [{"include_tasks": "{{ secret_file }}"}, {"include_role": {"name": "absent"}}])
    first, second = (line for line in site.plan()["plan"]["notices"] if "nor covered by the digest" in line)
    assert "always.yml, line 1" in first
    assert "a variable names the file" in first
    assert "absent is not found" in second
