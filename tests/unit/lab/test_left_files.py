# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Files that an estate puts on a host before the run."""

from typing import Any

import pytest

from ansible_collections.mailops.exchange.lab.errors import EstateError
from ansible_collections.mailops.exchange.lab.estate.loader import complete
from ansible_collections.mailops.exchange.lab.windows import identities, rights
from ansible_collections.mailops.exchange.lab.windows.host import Host
from ansible_collections.mailops.exchange.tests.support.estates.world_builder import make


def host_with(files: dict[str, Any], **settings: Any) -> Host:
    return make(complete({"speed": 0, "hosts": {"ex1": {"product": "2019", "files": files, **settings}}})).hosts["ex1"]


def owner(host: Host, path: str) -> str:
    """Return the name of the account that owns a file."""
    sid = rights.rights_of(host.files.lineage(path, itself=True), host.files.system).owner
    found = identities.by_sid(host.world, host, identities.parse_sid(sid))
    assert found is not None
    return found.full_name


def test_texts_folders_and_links() -> None:
    host = host_with(
        {
            "C:\\mailops\\roll\\services.json": {"owner": "scanner", "lines": ["{", "}"]},
            "C:\\mailops": None,
            "D:\\elsewhere\\link": {"owner": "other", "link": "D:\\target"},
            "C:\\Windows\\mailops": {"owner": "scanner"},
        }
    )
    assert host.files.read("C:\\mailops\\roll\\services.json") == b"{\r\n}\r\n"
    assert owner(host, "C:\\mailops") == "BUILTIN\\Administrators"
    assert owner(host, "C:\\mailops\\roll") == owner(host, "C:\\mailops\\roll\\services.json") == "CONTOSO\\scanner"
    assert owner(host, "D:\\elsewhere\\link") == "CONTOSO\\other"
    assert host.files.entry("D:\\elsewhere\\link", itself=True).link == "D:\\target"
    assert host.files.is_dir("D:\\elsewhere\\link")
    assert owner(host, "C:\\Windows\\mailops") == "CONTOSO\\scanner"
    # This account is like any other: it can change its own files and nothing else.
    scanner = host.context("CONTOSO\\scanner")
    host.files.write("C:\\mailops\\roll\\services.json", b"[]", scanner)
    assert not host.is_administrator("CONTOSO\\scanner")


def test_a_windows_folder_can_have_another_owner() -> None:
    host = host_with({"C:\\Windows\\Temp": {"owner": "scanner"}, "C:\\Windows": None})
    assert owner(host, "C:\\Windows\\Temp") == "CONTOSO\\scanner"
    assert owner(host, "C:\\Windows") == "NT SERVICE\\TrustedInstaller"
    with pytest.raises(EstateError, match=r"hosts\.ex1\.files\.C:\\Windows: conflicts with"):
        host_with({"C:\\Windows": {"lines": ["a"]}})


def test_a_server_in_no_domain_has_an_account_of_its_own() -> None:
    host = host_with({"C:\\mailops": {"owner": "scanner"}}, role="edge")
    assert owner(host, "C:\\mailops") == "EX1\\scanner"


def test_leftover_files_do_not_affect_the_random_sequence() -> None:
    plain, other = host_with({}), host_with({"C:\\mailops": {"owner": "scanner"}})
    assert plain.world.random.random() == other.world.random.random()
