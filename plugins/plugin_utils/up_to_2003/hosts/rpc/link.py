# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""One connection with the clients that use it."""

from collections.abc import Callable

from .files import Files
from .pipes import Pipes
from .registry import Reader
from .smb import Endpoint, Wire


class Link:
    """One connection to a host, with its files, pipes and registry. After ``Broken`` it cannot be used any more."""

    def __init__(self, endpoint: Endpoint, host: str, open_wire: Callable[[Endpoint, str], Wire] = Wire) -> None:
        """Connect and log on. Raises Unreachable. ``open_wire``: function that makes the connection."""
        self.wire = open_wire(endpoint, host)
        self.files = Files(self.wire)
        self.pipes = Pipes(self.files)
        self.registry = Reader(self.pipes)

    def close(self) -> None:
        """Close the pipes and log off. It never raises an error."""
        self.pipes.close()
        self.wire.log_off()

    def drop(self) -> None:
        """Close the connection without logging off."""
        self.wire.hang_up()
