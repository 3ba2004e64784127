# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The part of the step ``verify_host`` that a later run can decide from the facts of a server."""

from collections.abc import Mapping, Sequence
from typing import NamedTuple

from ...formats.host import Exchange
from ...formats.state_files import CustomResult
from ...formats.update import Update
from ...updates.kinds import kind_of
from ...updates.levels import Level, has_update
from ...updates.procedures import procedure_of
from ...updates.versions import is_modern
from ...wording.advice import read_the_log
from ..catalogue.builds import store_version_mismatch


class Objection(NamedTuple):
    """Why a server has not passed, and what to do."""

    problem: str
    remedy: str
    only_warns: bool = False


def way_past(host: str) -> str:
    """Return how an operator accepts a server that has not passed the checks at the end of its update."""
    return f"To accept {host} as it is, override the check earlier_health for it (mailops_exchange_overrides)."


def store_remedy(host: str, exchange: Exchange, log_path: str | None = None) -> str:
    """Return what to do if ``store.exe`` contradicts the registry. No run repeats Setup: our table may be wrong."""
    where = host
    if exchange["clustered"] and procedure_of(exchange["product"]).needs_empty_node:
        where += " while it owns no group and its Cluster service is stopped"
    elif exchange["clustered"]:
        where += " as its release notes describe for a cluster"
    return (
        f"{read_the_log(log_path)}, and stop whatever keeps store.exe open. Then run the update's Setup again by "
        f"hand on {where}, and restart if Setup asks for it. {way_past(host)}"
    )


def find_problem(host: str, exchange: Exchange) -> Objection | None:
    """Return why the files of a server do not pass. Its services are a matter of the health checks."""
    version = exchange["store_version"]
    if version and not is_modern(exchange):
        product = str(exchange["product"])
        if mismatch := store_version_mismatch(product, exchange["service_pack"] or 0, exchange["hotfixes"], version):
            return Objection(mismatch, store_remedy(host, exchange))
    return None


def evaluate_custom_result(host: str, result: CustomResult | None, *, is_updated: bool) -> Objection | None:
    """Return what the saved result of a site's own tasks means to a run that cannot run them on the server."""
    if result == "passed":
        return None
    remedy = f"The playbook apply runs them if it includes {host}."
    if result == "failed" or is_updated:
        return Objection("your custom tasks for verify_host have not passed", f"{remedy} {way_past(host)}")
    problem = "an update was begun and may not be installed, and your custom tasks for verify_host have no result"
    return Objection(problem, remedy, only_warns=True)


def shows_update(exchange: Exchange, keys: Sequence[str], catalogue: Mapping[str, Update]) -> bool:
    """Return whether a server provably has the updates of Exchange among these, or without any, one of Windows."""
    level = Level.of(exchange)
    updates = [catalogue[key] for key in keys if key in catalogue]
    if for_exchange := [update for update in updates if kind_of(update).is_for_exchange]:
        return all(has_update(update, level) for update in for_exchange)
    return any(has_update(update, level) for update in updates)
