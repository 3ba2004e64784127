# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The media of cumulative updates, unpacked on the share; only the files that are read or run."""

from typing import Any

from ..windows.files import Entry
lazy from ..windows.files import Volume

#: The file whose version is that of the medium [V, michelderooij/Install-Exchange15].
_VERSION = "Setup\\ServerRoles\\Common\\ExSetup.exe"


def place_medium(volume: Volume, package: dict[str, Any], wrong: dict[str, Any]) -> None:
    """Put the medium into a folder of its own; `wrong`: its defects that the estate asks for."""
    padded = "{:02}.{:02}.{:04}.{:03}".format(*(int(part) for part in str(package["build"]).split(".")))
    setup = _file(volume, package["file"], package["size"], {"package": package["key"], "part": "setup"})
    setup.virtual_sha256 = package.get("sha256", "")
    setup.seed = package["seed"]
    if wrong.get("hash") == "wrong":
        setup.virtual_sha256 = ""
        setup.seed = f"{package['seed']}:altered"
        setup.tag["altered"] = True
    folder = package["file"].rpartition("\\")[0]
    _file(volume, f"{folder}\\{_VERSION}", 36256, {"version": padded})


def _file(volume: Volume, path: str, size: int, tag: dict[str, Any]) -> Entry:
    *folders, name = path.split("\\")
    above = volume.root
    for folder in folders:
        above = above.children.setdefault(folder.lower(), Entry(folder, is_dir=True))
    entry = Entry(name, content=None, virtual_size=size, tag=tag, seed=f"{path.upper()}:{size}")
    return above.children.setdefault(name.lower(), entry)
