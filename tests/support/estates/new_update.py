# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""An estate, an installed collection, and a downloaded update that the collection does not know."""

import shutil
import sys
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
from cryptography.hazmat.primitives.serialization import Encoding

from ansible_collections.mailops.exchange.tests.support.data.signed_packages import Authority, program
from ansible_collections.mailops.exchange.tests.support.playbooks.rehearsal import ROOT

COLLECTION = "ansible_collections/mailops/exchange"
KEY = "exchangese-rtm-kb5999901"
FILE = "ExchangeSubscriptionEdition-KB5999901-x64-en.exe"
OLD = "15.2.2562.58"
NEW = "15.2.2562.200"
MEMBER = {"product": "se", "build": OLD}
ESTATE: dict[str, Any] = {
    "speed": 0,
    "weather": "calm",
    "logon": "typed",
    "update": KEY,
    "packages": {KEY: {"product": "se", "build": NEW, "hotfix": "KB5999901", "file": FILE}},
    # On ex2 the .exe restarts Windows before its exit code is saved.
    "hosts": {"ex1": MEMBER, "ex2": {**MEMBER, "setup": {"exit_code": 1641, "exit_code_lost": True}}},
    "dags": {"DAG1": {"members": ["ex1", "ex2"], "witness": "fs1", "databases": {"DB01": {"copies": ["ex1", "ex2"]}}}},
}


def download(folder: Path, collection: Path) -> None:
    """Put the update into ``packages``, signed by a test CA, and let a copy of the collection trust that CA."""
    title = "Security Update for Exchange Server Subscription Edition RTM (KB5999901)"
    one, two, three, four = map(int, NEW.split("."))
    file = folder / "packages" / FILE
    file.write_bytes(program({"FileDescription": title}, (one, two, three, four)))
    authority = Authority(folder)
    authority.sign(file)
    with (collection / "plugins/plugin_utils/files/data/signers.pem").open("ab") as trusted:
        trusted.write(authority.certificate.public_bytes(Encoding.PEM))


@pytest.fixture
def installed(tmp_path: Path) -> Iterator[Path]:
    """Yield a search path with a copy of the collection. Its compiled files are not kept."""
    path = tmp_path / "collections"
    for part in ("meta", "playbooks", "plugins", "roles"):
        shutil.copytree(ROOT / part, path / COLLECTION / part)
    yield path
    if sys.pycache_prefix:
        shutil.rmtree(Path(sys.pycache_prefix, *path.parts[1:]), ignore_errors=True)
