# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The databases of Exchange 2000 and 2003 that need no backup, neither before an update nor after it."""

from collections.abc import Iterable

from ..formats.host import DirectoryStore, HostFacts
from ..wording.names import ByName, is_among
from .service_table import STORE
from .serving import has_disabled_store, unchecked_services


def is_front_end_without_store(facts: HostFacts) -> bool:
    """Return whether a front-end's store is disabled and stopped, so that its databases cannot have a backup.

    Microsoft's analyzer advises that for a web front-end [V, TechNet aa995931].
    """
    if not facts.get("front_end") or "exchange" not in facts or not has_disabled_store(facts["exchange"]):
        return False
    # A Setup that has broken off leaves a store disabled that ran before.
    is_stopped = ByName(facts["exchange"]["services"])[STORE].get("state") == "stopped"
    return is_stopped and not is_among(STORE, unchecked_services(facts))


def files_to_back_up(stores: Iterable[DirectoryStore]) -> list[str]:
    """Return the files of these stores, without the restored copies in a recovery storage group [V, KB 824126]."""
    return [store["file"] for store in stores if store.get("file") and not store.get("recovery")]
