# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Fetch the newest pip wheel from the package index into the file named on the command line.

For a Python that came without pip and without ensurepip (Debian keeps both in packages of their own): a pip
wheel can be run as it is. pip's settings index-url, cert and proxy apply, from the environment or pip.conf.
"""

import configparser
import hashlib
import http.client
import json
import ssl
import sys
import urllib.parse
import urllib.request
from pathlib import Path

from pip_settings import pip_setting

JSON = "application/vnd.pypi.simple.v1+json"  # PEP 691


def download(address: str, accept: str = "*/*") -> bytes:
    """Return the content at an address."""
    if "@" in urllib.parse.urlsplit(address).netloc:
        # urllib would take the user and the password for a part of the host's name.
        raise PermissionError("only pip itself can log on to your index")
    context = ssl.create_default_context()
    if authority := pip_setting("cert"):
        context.load_verify_locations(Path(authority).expanduser())
    proxy = pip_setting("proxy")
    opener = urllib.request.build_opener(
        urllib.request.HTTPSHandler(context=context),
        urllib.request.ProxyHandler({"http": proxy, "https": proxy} if proxy else None),
    )
    with opener.open(urllib.request.Request(address, headers={"Accept": accept}), timeout=60) as response:
        return bytes(response.read())


def newest_wheel() -> tuple[str, str]:
    """Return the address and the SHA-256 of the newest final release's wheel."""
    page = f"{(pip_setting('index-url') or 'https://pypi.org/simple').rstrip('/')}/pip/"
    files = json.loads(download(page, JSON))["files"]
    wheels = {}
    for file in files:
        parts = file["filename"].split("-")
        if file["filename"].endswith("-py3-none-any.whl") and not file.get("yanked"):
            version = parts[1].split(".")
            if all(part.isdigit() for part in version):
                wheels[tuple(map(int, version))] = file
    file = wheels[max(wheels)]
    return urllib.parse.urljoin(page, file["url"]), file["hashes"]["sha256"]


def main(target: Path) -> None:
    """Write the wheel to ``target``, complete or not at all."""
    address, digest = newest_wheel()
    content = download(address)
    if hashlib.sha256(content).hexdigest() != digest:
        sys.exit(f"{address}: the content does not have the SHA-256 that the index names")
    target.parent.mkdir(exist_ok=True)
    part = target.with_suffix(".part")
    part.write_bytes(content)
    part.replace(target)


try:
    main(Path(sys.argv[1]))
except (OSError, ValueError, KeyError, configparser.Error, http.client.HTTPException) as error:
    # The text of other errors may have the index's address, with its password.
    reason = error if isinstance(error, OSError) else "the index or pip.conf has an unexpected form"
    sys.exit(f"pip is missing, and cannot be downloaded ({reason}). On Debian, install the package python3-venv.")
