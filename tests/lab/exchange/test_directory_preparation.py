# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Active Directory is prepared once, wherever the run is interrupted, and every domain controller shows it."""

from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest

from ansible_collections.mailops.exchange.lab.estate.loader import complete
from ansible_collections.mailops.exchange.lab.rehearsal.inventory import AUTHORITY, CATALOGUE, write_files
from ansible_collections.mailops.exchange.lab.rehearsal.simulation import Lab
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.catalogue.load import load
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.directory.forest import Forest
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.installer.directory_preparation import (
    prepare,
)
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.errors import CommandFailed, WaitTimeout
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.winrm.wmi.session import WindowsSession
from ansible_collections.mailops.exchange.tests.support.estates.modern import session_to

pytestmark = pytest.mark.ci

KEY = "exchange2019-cu15"
BEFORE = {"schema": 17003, "organization": 16762, "domain": 13243}
AFTER = {**BEFORE, "organization": 16763}
LOG = r"C:\ExchangeSetupLogs\ExchangeSetup.log"


class Killed(BaseException):
    """The run was killed."""


class Site:
    """A lab with one server, from which a run prepares the directory."""

    def __init__(self, folder: Path, **changes: Any) -> None:
        estate = {
            **{"speed": 0, "update": KEY, "directory": {"prepared_for": "exchange2019-cu14"}},
            **{"controllers": {"dc1": {}, "dc2": {}}, "hosts": {"ex1": {"product": "2019", "build": "15.2.1544.25"}}},
        }
        self.lab, self.folder = Lab(complete({**estate, **changes})), folder

    def __enter__(self) -> Site:
        self.lab.start()
        write_files(self.lab, self.folder)
        self.update = load([str(self.folder / CATALOGUE)])[KEY]
        return self

    def __exit__(self, *details: object) -> None:
        self.lab.stop()
        assert self.lab.trouble == []

    def look(self) -> dict[str, Any]:
        uri, password = f"ldaps://{self.lab.controller_address}:{self.lab.ldaps_port}", self.lab.password("exadmin")
        forest = Forest(uri, "exadmin@contoso.example", password, ca_file=str(self.folder / AUTHORITY))
        addresses = {name: host.address for name, host in self.lab.world.controller_hosts.items()}
        numbers = forest.preparation_and_unreadable_parts()[0]
        return {**numbers, **forest.read_replication(numbers, addresses), "unknown": []}

    def session(self) -> WindowsSession:
        return session_to(self.lab, poll_interval=15.0)

    def prepare(self, killed_after: int | None = None, **options: Any) -> dict[str, Any]:
        """Prepare the directory. ``killed_after``: number of calls before the run is killed."""
        account = {"account": r"CONTOSO\exsetup", "password": self.lab.password("exsetup")}
        share = {"share_user": r"CONTOSO\updshare", "share_password": self.lab.password("updshare")}
        with self.session() as session:
            session.sync_rehearsal_clock()
            if killed_after is not None:
                self._kill(session, killed_after)
            return prepare(session, self.update, self.look, **{**account, **share, **options})

    @staticmethod
    def _kill(session: WindowsSession, calls: int) -> None:
        send, left = session._send, iter(range(calls))

        def sent(call: Any) -> Any:
            if next(left, None) is None:
                raise Killed
            return send(call)

        session._send = sent  # type: ignore[method-assign]

    @property
    def preparations(self) -> int:
        """How often setup has started to prepare the directory."""
        files = self.lab.world.hosts["ex1"].files
        return files.read(LOG).count(b"Name='preparead'") if files.exists(LOG) else 0


@pytest.fixture
def site(tmp_path: Path, request: pytest.FixtureRequest) -> Iterator[Site]:
    """Yield such a lab, with the test's own changes to the estate."""
    with Site(tmp_path, **getattr(request, "param", {})) as made:
        yield made


def test_what_is_known_of_the_forest(site: Site) -> None:
    found, home = site.look(), {"site": "Default-First-Site-Name", "domain": "contoso.example"}
    assert found["master"] == {"name": "dc1.contoso.example", "system": "Windows Server 2022 Standard", **home}
    assert found["sites"] == {"EX1": home["site"]}
    assert [(each["name"], each["numbers"]) for each in found["controllers"]] == [
        ("dc1.contoso.example", BEFORE),
        ("dc2.contoso.example", BEFORE),
    ]


@pytest.mark.parametrize("calls", [18, 21, 27, 30])
def test_wherever_a_run_is_killed_it_is_prepared_once(site: Site, calls: int) -> None:
    """The run is killed before setup starts, while it works, when it has ended, and while its traces are removed."""
    with pytest.raises(Killed):
        site.prepare(calls)
    assert site.prepare()["after"] == AFTER
    assert site.preparations == 1


@pytest.mark.parametrize("site", [{"accounts": {"exsetup": {"not_enterprise_admin": True}}}], indirect=True)
def test_why_setup_refuses_is_told(site: Site) -> None:
    (problem,) = site.prepare()["problems"]
    assert "not prepared for this version" in problem["what"]
    assert "Enterprise Admins" in problem["remedy"]
    site.lab.world.accounts[r"contoso\exsetup"].groups = (518, 519)
    assert site.prepare()["after"] == AFTER, "the next run tries again"


@pytest.mark.parametrize("site", [{"controllers": {"dc1": {}, "dc2": {"replicates_after": 1e6}}}], indirect=True)
def test_a_controller_that_never_shows_it_is_named(site: Site) -> None:
    with pytest.raises(CommandFailed, match=r"dc2.contoso.example: organization 16762 instead of 16763"):
        site.prepare(timeout=10**9, replication_timeout=60)


@pytest.mark.parametrize("site", [{"operator": None}], indirect=True)
def test_nobody_comes(site: Site) -> None:
    with pytest.raises(WaitTimeout) as told:
        site.prepare(method="person", timeout=60)
    assert "Have it prepared" in told.value.remedy
