# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Cumulative updates of Exchange 2013 and later: the path from a server's version to the newest one.

Each is a complete version, with a setup that upgrades in place. Subscription Edition is the successor of Exchange 2019.
No other product can be upgraded to a newer one [V, Microsoft's posts on upgrading to Subscription Edition].
"""

from collections.abc import Mapping, Sequence

from ..formats.host import Exchange
from ..formats.update import Update
from ..wording.advice import RESTART_IF_ASKED
from . import product_key
from .kinds import kind_of
from .versions import build_numbers

_QUESTIONS = {
    "diagnostic_data": "whether Exchange sends diagnostic data to Microsoft (true or false)",
    "extended_protection": (
        "whether it enables Extended Protection (true, false, or except_ews for all but EWS at the front end), which "
        "blocks clients if a device between them and the server terminates TLS"
    ),
    product_key.CHOICE: (
        "whether the server gets its new product key from mailops_exchange_product_key (setting), from you afterwards "
        "(manual), or needs none, as for hybrid management (not_needed)"
    ),
}
"""The choices that a setup needs from the operator: key below ``choices`` -> the question."""
CHOICES: dict[str, tuple[bool | str, ...]] = {
    "diagnostic_data": (True, False),
    "extended_protection": (True, False, "except_ews"),
    product_key.CHOICE: (product_key.SETTING, product_key.MANUAL, product_key.NOT_NEEDED),
}
"""The possible values of each choice."""

DIRECTORY_PARTS = ("schema", "organization", "domain")
"""The parts of Active Directory that setup needs prepared, in this order."""


def has_update(update: Update, build: object) -> bool:
    """Return whether a server with that build has the update or a later one, with or without security updates."""
    return build_numbers(build)[:3] >= build_numbers(update["result"]["build"])[:3]


def can_upgrade(update: Update, product: object, build: object) -> bool:
    """Return whether the update's setup upgrades a server of that product and build in place."""
    lowest = update["upgrades"].get(str(product))
    return lowest is not None and build_numbers(build) >= build_numbers(lowest)


def products_after(entries: Sequence[Update], product: str) -> set[str]:
    """Return the products that a server has on its way through these updates, including its current one."""
    products = {product}
    for entry in sorted((update for update in entries if kind_of(update).is_cumulative_update), key=_build):
        if products & set(entry["upgrades"]):
            products.add(str(entry["product"]))
    return products


def find_upgrade_path(
    entries: Sequence[Update], product: str, build: object, *, unfinished: bool = False
) -> tuple[list[Update], tuple[str, str] | None]:
    """Return the shortest path of updates to the newest of ``entries``, and what prevents the next step, if anything.

    ``unfinished``: the setup of an update has failed halfway on the server. The same setup continues there, even if the
    server already shows its build.
    """
    path: list[Update] = []
    if unfinished:
        for entry in entries:
            if build_numbers(entry["result"]["build"])[:3] == build_numbers(build)[:3]:
                path = [entry]
                product = str(entry["product"])
    while True:
        missing = [entry for entry in entries if not has_update(entry, build)]
        if not missing:
            return path, None
        installable = [entry for entry in missing if can_upgrade(entry, product, build)]
        if not installable:
            # Name the update that the server could get if it were newer.
            for_product = [entry for entry in missing if product in entry["upgrades"]]
            return path, no_upgrade_path(max(for_product or missing, key=_build), product, build)
        next_update = max(installable, key=_build)
        path.append(next_update)
        product = str(next_update["product"])
        build = next_update["result"]["build"]


def is_due(entries: Sequence[Update], exchange: Exchange) -> bool:
    """Return whether a server still needs a cumulative update among ``entries``."""
    cumulative_updates = [entry for entry in entries if kind_of(entry).is_cumulative_update]
    unfinished = bool(exchange.get("unfinished_setup"))
    path, _obstacle = find_upgrade_path(
        cumulative_updates, str(exchange["product"]), exchange["build"], unfinished=unfinished
    )
    return bool(path)


def no_upgrade_path(update: Update, product: str, build: object) -> tuple[str, str]:
    """Return why a server cannot be upgraded in place, and what to do."""
    lowest = update["upgrades"].get(product)
    if lowest is None:
        return (
            f"Exchange {product.upper()} cannot be upgraded in place to {update['title']}.",
            "Set up new servers with it and move the mailboxes there; remove this server from the run.",
        )
    return (
        f"{update['title']} cannot be installed over build {build}: its Setup requires {lowest} or later.",
        "Also specify the newest cumulative update of the server's current version, before it in this run.",
    )


def interrupted_setup_problem(setup_mode: str) -> tuple[str, str]:
    """Return why a run cannot continue a setup that has failed halfway, and what to do.

    ``setup_mode``: upgrade, install, or by hand, which is an upgrade that no run has started.
    """
    if setup_mode == "by hand":
        return (
            "An Exchange upgrade that no run started was interrupted on the server: Exchange is down.",
            "Run the same Setup.exe with /Mode:Upgrade manually on the server until it completes. If it "
            "reports a disabled service, first restore the start types of the Exchange services (automatic, for "
            f"those that were) and move the folder C:\\ExchangeSetupLogs away. {RESTART_IF_ASKED}",
        )
    if setup_mode == "install":
        return (
            "An Exchange installation was interrupted on the server. Only the Setup wizard can resume it.",
            "Run Setup.exe from the same installation media manually on the server until it completes. "
            f"{RESTART_IF_ASKED}",
        )
    return (
        "Setup of a cumulative update was interrupted on the server: Exchange is down until it completes.",
        "Also specify that cumulative update in this run: Setup resumes where it stopped.",
    )


def unprepared_parts(required: Mapping[str, int], numbers: Mapping[str, int | None]) -> list[str]:
    """Return which parts of the directory are below the required numbers, in the order in which they are prepared."""
    return [part for part in DIRECTORY_PARTS if (numbers.get(part) or 0) < required[part]]


def missing_choices(update: Update, exchange: Exchange) -> tuple[str, str] | None:
    """Return which choices the operator still has to make for a server's setup, and where, or None."""
    undecided = [name for name, chosen in update["choices"].items() if chosen is None and name != product_key.CHOICE]
    if product_key.is_asked(update, exchange) and update["choices"].get(product_key.CHOICE) is None:
        undecided.append(product_key.CHOICE)
    if not undecided:
        return None
    return (
        f"The setup of {update['title']} needs a decision: {', and '.join(_QUESTIONS[name] for name in undecided)}.",
        f"Set {' and '.join(undecided)} under choices of {update['id']} in a catalogue file.",
    )


def _build(entry: Update) -> tuple[int, ...]:
    return build_numbers(entry["result"]["build"])
