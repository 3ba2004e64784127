# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Servers that stay on their version although others are upgraded. Plan and record both name them.

No setup upgrades such a server in place. It only gets a security update, if the run has one for it. Without a notice,
the operator would assume that all servers are upgraded.
"""

from __future__ import annotations

from ..formats.host import Exchange
from .cumulative import has_update, products_after
from .kinds import kind_of
from .paid_updates import left_without
from .procedures import procedure_of
from .security import LOOKED_AT, MODERN, choose, is_newer_than_updates, parts, unfit
from .updates import Updates

_INSTEAD = {
    "edge": "Set up a new Edge Transport server with it and subscribe that, then uninstall Exchange here.",
    "client_access": "Set up newer servers and send the clients there, then uninstall Exchange here.",
    "tools": "Uninstall the management tools here, and install the new version.",
}


def not_upgraded_reason(updates: Updates, product: str, build: object, role: str | None = None) -> str | None:
    """Return why a server stays on its product although the run brings a newer one, and what to do, or None.

    ``build``: the server's build after the run. If the run also has the newest cumulative update of the server's own
    product, nothing is reported, unless other servers are upgraded to another product.
    """
    whole = [entry for entry in updates.given if kind_of(entry).whole]
    if not whole or product not in MODERN:
        return None
    newest = max(whole, key=lambda entry: parts(entry["result"]["build"]))
    if has_update(newest, build) or str(newest["product"]) in products_after(whole, product):
        return None
    own = any(str(entry["product"]) == product for entry in whole)
    if own and set(newest["upgrades"]) <= {str(newest["product"])}:
        return None
    instead = _INSTEAD.get(str(role)) or procedure_of(product).succeeded
    return f"stays on Exchange {product.upper()}. It cannot be upgraded in place to {newest['title']}. {instead}"


def why_left(updates: Updates, exchange: Exchange, build: object) -> str | None:
    """Return why a server gets no update, or less than others, and what to do, or None if that is as expected.

    ``exchange``: the data of exchange_info. ``build``: see ``not_upgraded_reason``.
    """
    product = str(exchange["product"])
    return (
        not_upgraded_reason(updates, product, build, exchange["role"])
        or left_without(updates.given, product, build)
        or " ".join(_unfit(updates, exchange, build) or ())
        or None
    )


def unserved_reason(updates: Updates, exchange: Exchange) -> tuple[str, str] | None:
    """Return why no update of a run is for a server, and what to do, or None if one is, or if the server is newer.

    That stops no other server. But if no server of a run can get anything, the run is refused.
    """
    product, build = str(exchange["product"]), exchange["build"]
    if not has_no_update_for(updates, product):
        return _unfit(updates, exchange, build)
    reason = not_upgraded_reason(updates, product, build, exchange["role"])
    return (f"The server {reason}", "Specify an update that applies to this server.") if reason else None


def _unfit(updates: Updates, exchange: Exchange, build: object) -> tuple[str, str] | None:
    """Return why none of the security updates is for a server's cumulative update, and what to do, or None."""
    made = [entry for entry in updates.of(str(exchange["product"])) if kind_of(entry).one_of_many]
    # The newest cumulative update may not have any security update yet.
    if not made or made[0].get(LOOKED_AT) or choose(made, build) or is_newer_than_updates(made, build):
        return None
    return unfit(made, build, exchange["cumulative_update"])


def has_no_update_for(updates: Updates, product: str) -> bool:
    """Return whether a run has cumulative updates, but no update at all for a product. Its servers stop no others.

    Such a server is newer (``is_newer``) or stays on its version (``not_upgraded_reason``).
    """
    return product in MODERN and not updates.of(product) and any(kind_of(entry).whole for entry in updates.given)


def is_newer(updates: Updates, product: str, build: object) -> bool:
    """Return whether a server is newer than all cumulative updates of a run that has none for its product."""
    whole = [entry for entry in updates.given if kind_of(entry).whole]
    return has_no_update_for(updates, product) and all(has_update(each, build) for each in whole)
