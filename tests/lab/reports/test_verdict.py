# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Success means patched: every output of verify shows the same verdict, and the lab confirms it."""

import json
import random
import re
from datetime import UTC, datetime, timedelta

import pytest
import yaml

from ansible_collections.mailops.exchange.lab.estate.loader import complete
from ansible_collections.mailops.exchange.lab.rehearsal.inventory import inventory
from ansible_collections.mailops.exchange.plugins.action import patch_report
from ansible_collections.mailops.exchange.plugins.plugin_utils.files import signatures
from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.last_lines.summary import summary
from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.record.report import render
from ansible_collections.mailops.exchange.tests.lab.reports.verdicts import (
    CU,
    DIRECTORY,
    HARMFUL,
    MSU,
    NEWEST,
    OCTOBER,
    WINDOWS,
    codes,
    estate,
    problems,
)
from ansible_collections.mailops.exchange.tests.support.data.signed_packages import (
    Authority,
    needs_osslsigncode,
    program,
)
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import bench
from ansible_collections.mailops.exchange.tests.support.playbooks.win_updates import real_plugin

BUILDS = {"KB5128895": 56, "KB5133453": 57, "KB5999901": 200, "KB5999902": 201}
"""Microsoft's security updates for Exchange SE RTM. The collection knows those up to 58."""
WORDS = {"patched": "patched", "missing": "missing something", "not_known": "not known"}


def su(kb):
    title = f"Security Update for Exchange Server Subscription Edition RTM ({kb})"
    return {"kb": kb, "title": title, "build": f"15.2.2562.{BUILDS[kb]}"}


def catalogue_is(monkeypatch, *, old):
    monkeypatch.setattr(patch_report, "catalogue_date", lambda: datetime.now(UTC).date() - timedelta(60 * old))


def test_a_source_that_offers_nothing_is_no_proof_and_a_harmful_update_is_named(tmp_path, capsys):
    with real_plugin(estate(hotfixes=[HARMFUL], windows_revision=5761, update_source="wsus"), tmp_path) as lab:
        for playbook in ("plan", "apply", "verify"):
            run = lab.run(playbook)
            due = " ".join(run.record["due"])
            assert run.status == 0, playbook
            assert "Install KB5131090" in due, playbook
            assert "offers nothing. That is no proof: Windows has build 20348.5761, and was last updated on" in due
            assert "every server has the update" not in " ".join(capsys.readouterr().out.split())
            if playbook == "apply":
                assert [row["result"] for row in run.record["gates"] if row["id"] == "harmful_updates"] == ["warning"]
        assert codes(run) == ["empty_offer", "harmful"]
        lab.world.hosts["ex1"].registry.set(r"HKLM\SOFTWARE\Microsoft\Rpc", "EpmapSavedContextCap", "REG_DWORD", 65536)
        assert codes(lab.run("verify")) == ["empty_offer"]


def test_a_server_is_patched_after_its_windows_updates(tmp_path):
    with bench(estate(windows_updates=[{"kb": CU}]), tmp_path) as lab:
        assert [lab.run(playbook).status for playbook in ("verify", "apply")] == [2, 0]
        run = lab.run("verify")
        assert run.status == 0
        assert run.record["verdicts"]["ex1"]["verdict"] == "patched"


@pytest.mark.ci
def test_the_newest_alone_asks_windows_update_and_names_the_download(tmp_path, capsys):
    offers = [su("KB5999901"), {"kb": CU}]
    extra = {"mailops_exchange_update": NEWEST, "awx_job_id": 3}
    with real_plugin(estate(windows_updates=offers), tmp_path, extra=extra) as lab:
        run = lab.run("verify")
        assert "Nothing to do" not in capsys.readouterr().out
        assert run.status == 2
        assert CU not in problems(run)
        assert "(KB5999901): https://www.catalog.update.microsoft.com/Search.aspx?q=KB5999901" in problems(run)
        assert [entry for entry in run.calls if entry["changes"]] == []


def test_a_rejected_update_of_exchange_is_named_and_does_not_fail(tmp_path, capsys):
    extra = {"mailops_exchange_update": NEWEST, "mailops_exchange_windows_reject": ["KB5999901"]}
    with bench(estate(windows_updates=[su("KB5999901")]), tmp_path, extra=extra) as lab:
        assert lab.run("verify").status == 0
    assert "(KB5999901) is left out: mailops_exchange_windows_reject" in " ".join(capsys.readouterr().out.split())


@pytest.mark.parametrize("obstacle", ["no answer", "no connection"])
def test_without_a_search_the_catalogue_counts_at_once(tmp_path, monkeypatch, obstacle):
    faults = [{"host": "ex1", "on": "windows_update searched", "do": "fail", "times": 2}]
    extra = {"mailops_exchange_update": NEWEST}
    extra |= {"ansible_connection": "mailops.exchange.winrm"} if obstacle == "no connection" else {}
    with real_plugin(estate(), tmp_path, faults=faults, extra=extra) as lab:
        for old in (False, True):
            catalogue_is(monkeypatch, old=old)
            run = lab.run("verify")
            assert (run.status, codes(run)) == ((2, ["old_catalogue"]) if old else (0, []))
        assert [each.left for each in lab.world.faults.faults] == [obstacle == "no connection"]


def test_a_search_that_hangs_does_not_use_up_the_window_of_apply(tmp_path, monkeypatch):
    catalogue_is(monkeypatch, old=False)
    faults = [{"host": "ex1", "on": "windows_update searched", "do": "hang"}]
    with bench(estate(), tmp_path, faults=faults, extra={"mailops_exchange_update": NEWEST}) as lab:
        began = lab.world.clock.time
        assert lab.run().status == 0
        assert 30 <= (lab.world.clock.time - began) / 60 < 40


def test_french_categories_that_are_not_selected_do_not_fail(tmp_path):
    offers = [{"kb": f"KB990020{at}", "category": name} for at, name in enumerate(("Outil", "Feature Pack", "Pilote"))]
    with bench(estate(windows_updates=offers), tmp_path) as lab:
        assert lab.run("verify").status == 0


def test_no_server_is_patched_if_the_checks_do_not_come_to_an_end(tmp_path):
    hosts = {name: {"product": "se", "build": "15.2.2562.58"} for name in ("ex1", "ex2")}
    with bench(complete({"update": OCTOBER, "speed": 0, "hosts": hosts}), tmp_path) as lab:
        directory = inventory(lab.lab, tmp_path)["all"]["children"]["exchange_servers"]["vars"][DIRECTORY]
        run = lab.run("verify", extra={DIRECTORY: {**directory, "password": "mistyped"}})
    assert run.status == 2, problems(run)
    assert codes(run) == ["unchecked"], problems(run)
    assert {each["verdict"] for each in run.record["verdicts"].values()} == {"not_known"}


def test_after_a_plan_job_that_really_failed_nothing_advises_apply(tmp_path, capsys):
    workflow = {"awx_job_id": 3, "awx_workflow_job_id": 1, "workflow_run": {"id": 1}}
    with bench(estate(windows_updates=[{"kb": CU}]), tmp_path, extra=workflow) as lab:
        run = lab.run("verify")
    shown = " ".join([capsys.readouterr().out, *run.said, *summary(run.record, "")])
    assert run.status == 2
    assert "The plan job of this workflow has failed" in problems(run)
    assert not re.search(r"\bapply\b", shown), shown


class Month:
    """A random mix of catalogue, folder, offers and builds, and what the lab knows of it."""

    def __init__(self, seed):
        dice = random.Random(seed)
        self.exchange = dice.choice([NEWEST, NEWEST, "newest", OCTOBER, None])
        self.windows = dice.choice([WINDOWS, WINDOWS, MSU, None][: 4 if self.exchange else 3])
        self.old_catalogue, self.rejected = dice.random() < 0.5, dice.choice([[], [], ["KB5999902"], ["Exchange"]])
        self.folder = dice.choice([[], [], ["KB5133453"], ["KB5999901"], ["KB5999902"]])
        if self.exchange == "newest":
            self.folder = self.folder or ["KB5128895"]
        # An entry that has this month's number, but last month's build.
        self.misnamed = dice.random() < 0.3
        self.hosts = {name: self._host(dice) for name in ("ex1", "ex2")}

    @staticmethod
    def _host(dice):
        offers = [su("KB5999902"), {"kb": CU}, {"kb": "KB9900106", "category": "Outil"}]
        return {
            "product": "se",
            "os": "server2022",
            "build": f"15.2.2562.{dice.choice([53, 57, 58, 200, 200, 201, 201, 201])}",
            "windows_updates": [
                each for each, odds in zip(offers, (0.6, 0.15, 0.3), strict=True) if dice.random() < odds
            ],
            "update_source": dice.choice(["microsoft_update", "wsus", "windows_update"]),
            "hotfixes": ["KB5066782"] * (dice.random() < 0.8) + [HARMFUL] * (dice.random() < 0.15),
            "hotfixes_age": dice.choice([0, 0, 60]),
        }

    def settings(self, folder, authority):
        """Write the package folder and the catalogue file, and return the settings."""
        (folder / "packages").mkdir()
        for kb in self.folder:
            file = folder / f"packages/ExchangeSubscriptionEdition-{kb}-x64-en.exe"
            file.write_bytes(program({"FileDescription": su(kb)["title"]}, (15, 2, 2562, BUILDS[kb])))
            authority.sign(file)
        own = {"exchangese-rtm-own": {"kb": "KB5999902", "result": {"build": "15.2.2562.58"}}} if self.misnamed else {}
        lab = yaml.safe_load((folder / "catalogue.yml").read_text(encoding="utf-8"))
        (folder / "site.yml").write_text(yaml.safe_dump(lab | own), encoding="utf-8")
        return {
            "mailops_exchange_update": [each for each in (self.exchange, self.windows) if each],
            "mailops_exchange_catalogue": [str(folder / "packages"), str(folder / "site.yml")],
            "mailops_exchange_windows_reject": self.rejected,
            "mailops_exchange_metrics": str(folder / "exchange.prom"),
        }

    def expected(self, host):
        """Return the verdict by what the lab knows of a server."""
        settings, level = self.hosts[host.name], int(host.exchange_build.rpartition(".")[2])
        offered = {each["kb"] for each in host.more.update_client.offered()}
        newest = self.exchange in (NEWEST, "newest")
        lacks = [
            self.exchange == OCTOBER and level < 56,
            newest and level < max([58, *(BUILDS[kb] for kb in self.folder)]),
            newest and "KB5999902" in offered - set(self.rejected),
            self.windows == WINDOWS and CU in offered,
            self.windows == MSU and "KB5066782" not in host.hotfixes,
        ]
        unproven = [
            # RTM is not the newest CU, so Microsoft Update is no proof either.
            newest and self.old_catalogue,
            self.windows == WINDOWS and (settings["hotfixes_age"] or not host.hotfixes or HARMFUL in host.hotfixes),
            self.windows == WINDOWS and settings["update_source"] == "wsus",
        ]
        return "missing" if any(lacks) else "not_known" if any(unproven) else "patched"


def shown_verdicts(folder, run, terminal):
    """Return output -> host -> the verdict that it shows."""
    words = {text: verdict for verdict, text in WORDS.items()}
    in_cells = rf"<td>(ex\d)</td>\s*<td><span class=\"tag \w+\">({'|'.join(words)})<"

    def of_text(pattern, text):
        return {host: words.get(word, word) for host, word in re.findall(pattern, text, re.MULTILINE)}

    def read(name):
        return (folder / name).read_text(encoding="utf-8")

    return {
        "terminal": of_text(rf"^(ex\d) +({'|'.join(words)}) ", terminal),
        "patches.html": of_text(in_cells, read("patches.html")),
        "patches.json": {row["host"]: row["verdict"] for row in json.loads(read("patches.json"))["servers"]},
        "metrics": of_text(r'^exchange_patch_verdict{host="(\w+)",verdict="(\w+)"} 1$', read("exchange.prom")),
        "record.json": {host: each["verdict"] for host, each in run.record["verdicts"].items()},
        "record.html": of_text(in_cells, render(run.record)),
    }


@pytest.mark.explore(release=["0"])
@needs_osslsigncode
@pytest.mark.parametrize("seed", range(40))
def test_all_outputs_show_the_verdict_that_the_lab_expects(tmp_path, monkeypatch, capsys, seed):
    month, authority = Month(seed), Authority(tmp_path)
    monkeypatch.setattr(signatures, "_authorities", lambda: [authority.certificate])
    catalogue_is(monkeypatch, old=month.old_catalogue)
    with bench(complete({"update": MSU, "speed": 0, "weather": "calm", "hosts": month.hosts}), tmp_path) as lab:
        run = lab.run("verify", extra=month.settings(tmp_path, authority))
        expected = {name: month.expected(lab.world.hosts[name]) for name in month.hosts}
    terminal = capsys.readouterr().out
    shown = shown_verdicts(tmp_path, run, terminal)
    assert shown == dict.fromkeys(shown, expected), (vars(month), terminal, problems(run))
    is_newest_unknown = month.exchange in (NEWEST, "newest") and month.old_catalogue
    failed = {name for name, verdict in expected.items() if verdict == "missing" or is_newest_unknown}
    assert run.status == (2 if failed else 0)
    assert {each["host"] for each in run.record["problems"]} == failed
    worst = next(WORDS[each] for each in ("missing", "not_known", "patched") if each in expected.values())
    assert re.findall(r'class="badge \w+">([^<]+)', render(run.record)) == [worst]
    patched = list(expected.values()).count("patched")
    assert f": {patched} of 2 servers patched" in summary(run.record, "")[1]
    assert ("have the specified updates" in " ".join(terminal.split())) == (patched == 2)
