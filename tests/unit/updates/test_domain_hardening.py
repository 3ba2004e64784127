# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The preparation of domains after an update of May 2022 or later: command, rights and place for the operator."""

from typing import Any

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.catalogue.load import load
from ansible_collections.mailops.exchange.plugins.plugin_utils.formats.directory import DirectoryFacts
from ansible_collections.mailops.exchange.plugins.plugin_utils.formats.incoming import read_as
from ansible_collections.mailops.exchange.plugins.plugin_utils.updates.domain_hardening import (
    RemainingPreparation,
    preparation_reminders,
    remaining_preparation,
)
from ansible_collections.mailops.exchange.plugins.plugin_utils.wording.follow_up_tasks import describe_task

HOME = "contoso.example"
CHILD = "child.contoso.example"
KNOWN = {key: {"id": key, **entry} for key, entry in load().items()}
SETUP = r'"%ExchangeInstallPath%Bin\Setup.exe"'
PLAIN = "/IAcceptExchangeServerLicenseTerms"
CHOSEN = "/IAcceptExchangeServerLicenseTerms_DiagnosticDataOFF"


def chain(build: str) -> list[dict[str, Any]]:
    return [next(entry for entry in KNOWN.values() if entry["result"].get("build") == build)]


OF_2013 = chain("15.0.1497.48")
OF_2016 = chain("15.1.2507.23")
OF_2019 = chain("15.2.1118.26")


def domain(name: str, hardened: bool | None, exchange: bool | None = True) -> dict[str, Any]:
    return {"name": name, "exchange": exchange, "hardened": hardened, "problem": "silent", "number": None}


def directory(*domains: dict[str, Any], **more: Any) -> dict[str, Any]:
    return {"servers": more.pop("servers", {}), "preparation": {"domains": list(domains), **more}}


def found(given: dict[str, Any], **chains: list[dict[str, Any]]) -> RemainingPreparation:
    told = remaining_preparation(given, chains)
    assert told is not None
    return told


@pytest.mark.parametrize(
    ("domains", "command", "rights"),
    [
        ([domain(HOME, False)], f"/PrepareAllDomains {PLAIN}", "Enterprise Admins"),
        ([domain(HOME, True), domain(CHILD, False)], f"/PrepareAllDomains {PLAIN}", "Enterprise Admins"),
        # A domain that was never prepared for Exchange stays as it is.
        (
            [domain(HOME, False), domain(CHILD, None, exchange=False)],
            f"/PrepareDomain:{HOME} {PLAIN}",
            f"Domain Admins of {HOME}",
        ),
    ],
)
def test_the_command_and_who_may_run_it(domains: list[dict[str, Any]], command: str, rights: str) -> None:
    told = found(directory(*domains), ex1=OF_2013)
    assert told.commands == [f"{SETUP} {command}"]
    assert told.rights == rights


def test_the_newest_exchange_of_the_organisation_does_it() -> None:
    mixed = found(directory(domain(HOME, False)), old=OF_2013, ex1=OF_2016, ex2=OF_2016)
    assert mixed.hosts == ("ex1", "ex2")
    assert mixed.newer_server == ""
    assert mixed.commands == [f"{SETUP} /PrepareAllDomains {CHOSEN}"]
    servers = {
        "NEW1": {"name": "NEW1", "full_build": "15.2.1118.7", "role": "mailbox"},
        "EDGE1": {"name": "EDGE1", "full_build": "15.2.1748.10", "role": "edge"},
        "EX1": {"name": "EX1", "full_build": "15.1.2507.6", "role": "mailbox"},
    }
    outside = found(directory(domain(HOME, False), servers=servers), ex1=OF_2016)
    assert outside.newer_server == "NEW1"
    assert "on NEW1, if it has" in outside.instructions


def test_domain_preparation_is_listed_for_each_server_that_can_do_it() -> None:
    given = directory(domain(HOME, False), domain(CHILD, False))
    tasks = preparation_reminders(
        read_as(DirectoryFacts, given, "directory"), {"ex1": OF_2019, "ex2": OF_2019, "done": []}
    )
    texts = [describe_task(task) for task in tasks]
    assert [text.partition(": ")[0] for text in texts] == ["ex1", "ex2"]
    (same,) = {text.partition(": ")[2] for text in texts}
    for words in ("CVE-2022-21978", HOME, CHILD, "Enterprise Admins", f"{SETUP} /PrepareAllDomains {CHOSEN}"):
        assert words in same


def test_no_reminder_is_given_if_domains_are_prepared_or_unknown() -> None:
    chains = {"ex1": OF_2019}
    assert preparation_reminders(read_as(DirectoryFacts, directory(domain(HOME, True)), "directory"), chains) == [], (
        "it is shown"
    )
    assert preparation_reminders(read_as(DirectoryFacts, directory(domain(HOME, None)), "directory"), chains) == [], (
        "what is not known is not missing"
    )
    assert found(directory(domain(HOME, None)), **chains).unknown == {HOME: "silent"}
    assert (
        preparation_reminders(read_as(DirectoryFacts, directory(domain(HOME, False)), "directory"), {"ex1": []}) == []
    ), "the run brings nothing"
    assert (
        preparation_reminders(read_as(DirectoryFacts, {"servers": {}, "preparation": {}}, "directory"), chains)
        == preparation_reminders(read_as(DirectoryFacts, None, "directory"), chains)
        == []
    ), "nobody has asked"


@pytest.mark.parametrize(("update", "texts"), [("exchange2019-cu15", 0), ("exchange2016-cu23", 1)])
def test_preparation_done_by_the_run_needs_no_reminder(update: str, texts: int) -> None:
    """A cumulative update after May 2022 includes the preparation, an earlier one does not."""
    old = {"schema": 15332, "organization": 16221, "domain": 13241}
    master = {"name": f"dc1.{HOME}", "domain": HOME, "site": "Rome"}
    given = directory(domain(HOME, False), **old, master=master, controllers=[])
    assert len(preparation_reminders(read_as(DirectoryFacts, given, "directory"), {"ex1": [KNOWN[update]]})) == texts
