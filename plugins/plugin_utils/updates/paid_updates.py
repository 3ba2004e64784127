# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Security updates for customers with a paid contract, after the end of a product's support.

For Exchange 2016 and 2019, these are all updates since November 2025. The contracts ended in October 2026 and are no
longer sold [V, Microsoft's posts on its Extended Security Updates]. Existing packages can still be installed.
"""

from collections.abc import Sequence
from typing import Final

from ..formats.update import Update
from . import security
from .kinds import kind_of
from .levels import has_package_path
from .procedures import procedure_of

NEEDS_CONTRACT: Final = "out_of_reach"
"""Key of an entry whose update needs a paid contract, and which has no package."""


def needs_contract(update: Update) -> bool:
    """Return whether an update was only released to paying customers, and has no package here."""
    if not kind_of(update).is_security_update or has_package_path(update):
        return False
    end_of_support = procedure_of(str(update["product"])).supported_until
    return bool(end_of_support) and security.release_month(update) > end_of_support[:7]


def no_contract_reason(entries: Sequence[Update], product: str, build: object) -> str | None:
    """Return why a server gets no update although the run has one for it, and what to do, or None if that is not so."""
    newest = security.newest_for_build([entry for entry in entries if kind_of(entry).is_security_update], build)
    if newest is None or not newest.get(NEEDS_CONTRACT) or security.has_update(newest, build):
        return None
    return no_more_updates_message(product)


def no_more_updates_message(product: str) -> str:
    """Return the message on a server whose updates are no longer available."""
    procedure = procedure_of(product)
    end_of_support = procedure.supported_until
    return (
        f"gets no update. Support for Exchange {product} ended on {end_of_support}; later updates needed a paid "
        f"contract, which has also ended. {procedure.successor_advice} If you have the package of its last update, put "
        "it into the folder specified in mailops_exchange_catalogue."
    )
