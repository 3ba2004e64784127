# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find the Setups up to Exchange 2003 that a server shows, but that have failed or lack their proof.

They count whatever updates a run has, so that nothing is installed on top of them. Nothing is changed.
"""

from collections.abc import Iterator, Mapping
from contextlib import suppress

from ...formats.host import Exchange, Installation, UnconfirmedSetup
from ...formats.update import Update
from ...hosts.errors import Refused, WaitTimeout
from ...hosts.session import Session
from ...updates import levels
from ...updates.broken_updates import describe_broken_hotfix, describe_failed_setup, describe_unconfirmed_setup
from ...updates.kinds import kind_of
from ..servers.exchange_info import read_exchange
from ..state_files import attempts
from . import confirmation, failed_setup, install, marks


def add_to(
    session: Session, exchange: Exchange, catalogue: Mapping[str, Update], observed: Mapping[str, Installation]
) -> None:
    """Add ``failed_setup``, ``broken_hotfixes`` and ``unconfirmed_setups``, and remove broken ones from ``hotfixes``.

    ``observed``: the installations that the caller has read already. A failure counts even if no run has seen it yet.
    """
    exchange["unproven_hotfixes"] = []
    if not session.is_legacy:
        return
    shown = shown_updates(exchange, catalogue)
    installations = _read_installations(session, exchange, shown, observed)
    service_packs = [installation for key, installation in installations.items() if kind_of(shown[key]).is_service_pack]
    if file := _find_failed_service_pack(session, exchange, service_packs):
        exchange["failed_setup"] = file
    if unconfirmed := list(_find_unconfirmed(session, shown, installations)):
        exchange["unconfirmed_setups"] = unconfirmed

    broken = {
        key: file
        for key, installation in installations.items()
        if not kind_of(shown[key]).is_service_pack and (file := _evidence_of_failure(installation))
    }
    if broken:
        exchange["broken_hotfixes"] = broken
        numbers = {levels.hotfix_number(shown[key]) for key in broken}
        exchange["unproven_hotfixes"] = sorted(numbers)
        exchange["hotfixes"] = [hotfix for hotfix in exchange["hotfixes"] if hotfix not in numbers]


def refuse_hotfix(session: Session, update: Update, catalogue: Mapping[str, Update]) -> None:
    """Raise Refused if a new hotfix would go onto a failed Setup. In check mode, an earlier task may repeat that."""
    exchange = read_exchange(session)
    if update["id"] in shown_updates(exchange, catalogue):
        return
    add_to(session, exchange, catalogue, {})
    for what, remedy in _describe_failures(exchange):
        session.caller.refuse(Refused(what, remedy=remedy), failed_setup.expect_success(session))


def find_problems(session: Session, catalogue: Mapping[str, Update], timeout: float) -> list[tuple[str, str]]:
    """Return problem and remedy for each such Setup. Wait for an operator, who may be about to confirm one."""
    problems: list[tuple[str, str]] = []

    def is_decided() -> bool | None:
        nonlocal problems
        exchange = read_exchange(session)
        add_to(session, exchange, catalogue, {})
        failures = _describe_failures(exchange)
        problems = failures or [describe_unconfirmed_setup(setup) for setup in exchange.get("unconfirmed_setups", ())]
        return bool(failures or not problems) or None

    with suppress(WaitTimeout):
        session.wait(is_decided, what="the operator to confirm Setup", timeout=timeout)
    return problems


def _describe_failures(exchange: Exchange) -> list[tuple[str, str]]:
    of_hotfixes = [describe_broken_hotfix(key, file) for key, file in exchange.get("broken_hotfixes", {}).items()]
    return [describe_failed_setup(exchange), *of_hotfixes] if exchange.get("failed_setup") else of_hotfixes


def shown_updates(exchange: Exchange, catalogue: Mapping[str, Update]) -> dict[str, Update]:
    """Return the server's service pack and its hotfixes, as far as the catalogue has them."""

    def is_shown(update: Update) -> bool:
        if kind_of(update).is_service_pack:
            return update["product"] == exchange["product"] and failed_setup.is_own_service_pack(update, exchange)
        return kind_of(update).shown_by == "hotfix" and levels.hotfix_number(update) in exchange["hotfixes"]

    return {key: update for key, update in catalogue.items() if is_shown(update)}


def _read_installations(
    session: Session, exchange: Exchange, shown: Mapping[str, Update], observed: Mapping[str, Installation]
) -> dict[str, Installation]:
    """Return the installations of the updates. Most have left no file, and are not read further."""
    unread = [key for key in shown if key not in observed]
    files = [(key, attempts.path(session, key)) for key in unread]
    files += [(key, marks.path_in(session.run_path(key))) for key in unread]
    texts = session.read_texts([file for _key, file in files]) if files else []
    with_files = dict.fromkeys(key for (key, _file), text in zip(files, texts, strict=True) if text)
    installations = {key: observed[key] for key in shown if key in observed}
    for key in with_files:
        installation = installations[key] = install.observe(session, shown[key], exchange)
        if installation["phase"] == "interrupted" and installation.get("attempt") == "waiting":
            # Only a plan with this update would refuse for its job.
            installation["attempt_file"] = attempts.path(session, key)
    return installations


def _find_failed_service_pack(session: Session, exchange: Exchange, installations: list[Installation]) -> str:
    """Return the file that marks the service pack as failed, or "". An open attempt is newer than any mark."""
    if any(installation.get("attempt") == "succeeded" for installation in installations):
        return ""
    of_attempts = (installation["attempt_file"] for installation in installations if "attempt_file" in installation)
    return failed_setup.find(session, exchange) or next(of_attempts, "")


def _evidence_of_failure(installation: Installation) -> str:
    """Return the file that says that a hotfix has failed, or ""."""
    if installation["unproven"]:
        return marks.path_in(installation["folder"])
    return installation.get("attempt_file", "")


def _find_unconfirmed(
    session: Session, shown: Mapping[str, Update], installations: Mapping[str, Installation]
) -> Iterator[UnconfirmedSetup]:
    """Yield the Setups that have ended with neither a failure nor a proof."""
    titles = {key: update["title"] for key, update in shown.items()} | confirmation.COMPONENTS
    files = [confirmation.path(session, key) for key in titles]
    for (key, title), file, text in zip(titles.items(), files, session.read_texts(files), strict=True):
        installation = installations.get(key, {})
        if key in confirmation.COMPONENTS:
            is_open = text is not None and confirmation.has_component_changed(session, text)
        elif installation.get("attempt", "void") == "void":
            is_open = text is not None
        else:
            is_open = installation.get("unconfirmed", False)
        if is_open:
            # An attempt of release 1.14.0 gets its confirmation file only with its verdict.
            yield {"key": key, "title": title, "file": attempts.path(session, key) if text is None else file}
