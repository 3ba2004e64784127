# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Servers that stay on their version although others are upgraded. Plan and record both name them.

No setup upgrades such a server in place. It only gets a security update, if the run has one for it. Without a notice,
the operator would assume that all servers are upgraded.
"""

from ..formats.host import Exchange
from ..formats.states import ServerRole
from .cumulative import has_update, products_after
from .kinds import kind_of
from .paid_updates import no_contract_reason
from .procedures import procedure_of
from .security import CHECK_ONLY, MODERN_PRODUCTS, is_newer_than_updates, newest_for_build, wrong_cu_problem
from .updates import Updates
from .versions import build_numbers

_ADVICE_BY_ROLE = {
    "edge": "Set up a new Edge Transport server with it and subscribe that, then uninstall Exchange here.",
    "client_access": "Set up newer servers and send the clients there, then uninstall Exchange here.",
    "tools": "Uninstall the management tools here, and install the new version.",
}


def not_upgraded_reason(updates: Updates, product: str, build: object, role: ServerRole | None = None) -> str | None:
    """Return why a server stays on its product although the run brings a newer one, and what to do, or None.

    ``build``: the server's build after the run. If the run also has the newest cumulative update of the server's own
    product, nothing is reported, unless other servers are upgraded to another product.
    """
    cumulative_updates = [entry for entry in updates.specified if kind_of(entry).is_cumulative_update]
    if not cumulative_updates or product not in MODERN_PRODUCTS:
        return None
    newest = max(cumulative_updates, key=lambda entry: build_numbers(entry["result"]["build"]))
    if has_update(newest, build) or str(newest["product"]) in products_after(cumulative_updates, product):
        return None
    has_own_cu = any(str(entry["product"]) == product for entry in cumulative_updates)
    if has_own_cu and set(newest["upgrades"]) <= {str(newest["product"])}:
        return None
    advice = _ADVICE_BY_ROLE.get(str(role)) or procedure_of(product).successor_advice
    return f"stays on Exchange {product.upper()}. It cannot be upgraded in place to {newest['title']}. {advice}"


def why_left_behind(updates: Updates, exchange: Exchange, build: object) -> str | None:
    """Return why a server gets no update, or less than others, and what to do, or None if that is as expected.

    ``exchange``: the data of exchange_info. ``build``: the server's build after the run.
    """
    product = str(exchange["product"])
    if reason := not_upgraded_reason(updates, product, build, exchange["role"]):
        return reason
    if reason := no_contract_reason(updates.specified, product, build):
        return reason
    problem_and_remedy = _wrong_cu_problem(updates, exchange, build)
    return " ".join(problem_and_remedy) if problem_and_remedy else None


def why_no_update_applies(updates: Updates, exchange: Exchange) -> tuple[str, str] | None:
    """Return why no update of a run is for a server, and what to do, or None if one is, or if the server is newer.

    That stops no other server. But if no server of a run can get anything, the run is refused.
    """
    product = str(exchange["product"])
    build = exchange["build"]
    if not has_no_update_for(updates, product):
        return _wrong_cu_problem(updates, exchange, build)
    reason = not_upgraded_reason(updates, product, build, exchange["role"])
    return (f"The server {reason}", "Specify an update that applies to this server.") if reason else None


def _wrong_cu_problem(updates: Updates, exchange: Exchange, build: object) -> tuple[str, str] | None:
    """Return why none of the security updates is for a server's cumulative update, and what to do, or None."""
    security_updates = [
        entry for entry in updates.for_product(str(exchange["product"])) if kind_of(entry).is_security_update
    ]
    # The newest cumulative update may not have any security update yet.
    if (
        not security_updates
        or security_updates[0].get(CHECK_ONLY)
        or newest_for_build(security_updates, build)
        or is_newer_than_updates(security_updates, build)
    ):
        return None
    return wrong_cu_problem(security_updates, build, exchange["cumulative_update"])


def has_no_update_for(updates: Updates, product: str) -> bool:
    """Return whether a run has cumulative updates, but no update at all for a product. Its servers stop no others.

    Such a server is newer (``is_newer``) or stays on its version (``not_upgraded_reason``).
    """
    return (
        product in MODERN_PRODUCTS
        and not updates.for_product(product)
        and any(kind_of(entry).is_cumulative_update for entry in updates.specified)
    )


def is_newer(updates: Updates, product: str, build: object) -> bool:
    """Return whether a server is newer than all cumulative updates of a run that has none for its product."""
    cumulative_updates = [entry for entry in updates.specified if kind_of(entry).is_cumulative_update]
    return has_no_update_for(updates, product) and all(has_update(entry, build) for entry in cumulative_updates)
