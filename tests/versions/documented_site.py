# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A site's folder with the files that the docs tell their reader to write."""

from pathlib import Path
from typing import Any

import yaml

from ansible_collections.mailops.exchange.tests.support.playbooks.guide_files import files_of

ESTATE: dict[str, Any] = {"speed": 0, "update": "exchange-2026-10-su", "hosts": {"ex1": {"product": "se"}}}
# What leads to the lab in place of a server: ports, its clock, and a logon without Kerberos.
PLUMBING = tuple(f"mailops_exchange_{name}" for name in ("time_scale", "poll_interval", "mail_port", "web_port"))
SHELL = ("servers", "port", "transport")


def as_the_docs_say(folder: Path, lab: dict[str, Any]) -> None:
    """Write the files of the docs. What is of the estate comes from the lab's own inventory, its packages too."""
    files = {name: yaml.safe_load(text) for name, text in files_of("docs/inventory.md").items()}
    inventory, theirs = files["inventory.yml"]["exchange_servers"], lab["all"]["children"]["exchange_servers"]
    inventory["hosts"] = theirs["hosts"]
    given = theirs["vars"]
    account = given["lab_exchange_shell"]
    inventory["vars"] |= {name: given[name] for name in ("mailops_exchange_statements", *PLUMBING)}
    inventory["vars"]["mailops_exchange_shell"] = {name: account[name] for name in SHELL}

    # The docs ask for the newest update, and the lab has the package of this one.
    inventory["vars"]["mailops_exchange_update"] = given["mailops_exchange_update"]
    inventory["vars"]["ansible_psrp_auth"] = "ntlm"
    inventory["vars"]["ansible_user"] = inventory["vars"]["ansible_user"].replace("exadmin", "exsetup")
    (secret,) = files["group_vars/all/vault.yml"]
    files["group_vars/all/vault.yml"] = {secret: account["password"]}
    (source,) = given["mailops_exchange_catalogue"]
    files["site-updates.yml"] = yaml.safe_load(Path(source).read_text(encoding="utf-8"))
    inventory["vars"]["mailops_exchange_catalogue"].append("site-updates.yml")
    (folder / "packages").mkdir()
    for name, content in files.items():
        (folder / name).parent.mkdir(parents=True, exist_ok=True)
        (folder / name).write_text(yaml.safe_dump(content), encoding="utf-8")
