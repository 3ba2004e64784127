# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Search for running programs by the image names of a host's processes."""

from collections.abc import Iterable, Sequence

lazy from .session import Session

MODERN_INSTALLERS = ("exsetup.exe", "exsetupui.exe", "wusa.exe")
"""Processes of Exchange's own setup since 2013 [V], and of updates of Windows [V]. Windows Installer is left out,
because it keeps running for a while after its work. So is ``setup.exe``, because browsers have one, too.
"""
SHORT_NAME_LENGTH = 15
"""Length to which NT 4.0 and Windows 2000 shorten a name. The session adds ``.exe`` again."""


def running(images: Iterable[str], programs: Iterable[str]) -> list[str]:
    """Return the ``images`` that belong to ``programs``, each once, including shortened names."""
    names = {name.casefold() for name in programs}
    names |= {
        f"{stem[:SHORT_NAME_LENGTH]}.exe"
        for name in names
        if len(stem := name.removesuffix(".exe")) > SHORT_NAME_LENGTH
    }
    return sorted({image for image in images if image.casefold() in names}, key=str.casefold)


def running_on(session: Session, programs: Iterable[str], processes: Sequence[tuple[str, int]] = ()) -> list[str]:
    """Return which of ``programs`` run on a host now. ``processes``: its processes, if they were just read.

    Any user can start a program that is called setup.exe, and the run would wait for it.
    """
    processes = processes or session.processes()
    names = running((image for image, _process in processes), programs)
    return [
        name
        for name in names
        if any(image == name and not session.is_users_process(process) for image, process in processes)
    ]
