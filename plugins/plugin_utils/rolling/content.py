# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The content of a plan: the packages, command lines and custom tasks that its steps run, and what has changed in it.

``digest.cover_content`` adds it to the digests. Only names and hashes are kept, so that a plan shows no secret.
"""

from collections.abc import Iterable, Mapping

from .data_format import ContentRow, Plan
from .digest import COMMANDS, HALF_DIGEST, PACKAGES, changed_kinds, same_steps, seal

Item = tuple[str, str, str]
"""One of ``digest.KINDS``, a name, and a SHA-256."""
_ROW_NAME_PREFIXES = {PACKAGES: "The package of ", COMMANDS: "The command line of "}


def content_rows(items_by_host: Mapping[str, Iterable[Item]]) -> list[ContentRow]:
    """Return the key ``content`` of a plan: each item once, with the servers that have it."""
    hosts_by_item: dict[Item, set[str]] = {}
    for host, items in items_by_host.items():
        for item in items:
            hosts_by_item.setdefault(item, set()).add(host)
    return [
        {"kind": kind, "name": name, "sha256": digest, "hosts": sorted(hosts)}
        for (kind, name, digest), hosts in sorted(hosts_by_item.items())
    ]


def row_name(kind: str, update: str) -> str:
    """Return the name of the row with the package of an update, or with its command line. The digests cover it."""
    return _ROW_NAME_PREFIXES[kind] + update


def used_content(plan: Plan) -> list[ContentRow]:
    """Return the content for a reader: a package or a command line only with the servers whose steps use it.

    The digests cover every update that the run could choose, so that they stay the same while servers get theirs.
    """
    if not plan["changes"]:
        return []
    hosts_by_row_name: dict[str, set[str]] = {}
    for step in plan["steps"]:
        for kind in _ROW_NAME_PREFIXES:
            hosts_by_row_name.setdefault(row_name(kind, str(step["object"])), set()).add(step["host"])
    used: list[ContentRow] = []
    for row in plan.get("content", []):
        hosts = list(row["hosts"])
        if row["name"].startswith(tuple(_ROW_NAME_PREFIXES.values())):
            hosts = [host for host in hosts if host in hosts_by_row_name.get(row["name"], ())]
        if hosts:
            used.append({**row, "hosts": hosts})
    return used


def content_differences(digest: str, approved: Plan | None, current: Plan) -> list[str]:
    """Return what has changed in the content since the approval, in words. Empty if the digest is of an unknown plan.

    ``digest``: the approved one. ``approved``: its plan. They are empty and None if unknown.
    """
    approved_seal = digest[HALF_DIGEST:]
    if approved_seal == seal(current["content"]):
        return []
    if approved and "content" in approved and approved_seal == seal(approved["content"]):
        return _compare_rows(approved, current)
    if approved or same_steps(digest, current["digest"]) or same_steps(digest, current["scope_digest"]):
        return [f"The {' and the '.join(changed_kinds(digest, current['content']))} are not the approved ones"]
    return []


def _compare_rows(approved: Plan, current: Plan) -> list[str]:
    """Return the differences on the servers that are in both plans."""
    common_hosts = sorted(approved["proof"]["scope"]["hosts"].keys() & current["proof"]["scope"]["hosts"].keys())
    approved_hashes = _hashes_by_name_and_host(approved)
    current_hashes = _hashes_by_name_and_host(current)
    hosts_by_change: dict[str, list[str]] = {}
    for name in sorted(approved_hashes.keys() | current_hashes.keys()):
        for host in common_hosts:
            before = approved_hashes.get(name, {}).get(host)
            after = current_hashes.get(name, {}).get(host)
            if before != after:
                hosts_by_change.setdefault(f"{name} {_describe_change(before, after)}", []).append(host)
    return [
        change if hosts == common_hosts else f"{change} for {', '.join(hosts)}"
        for change, hosts in hosts_by_change.items()
    ]


def _describe_change(approved_hashes: list[str] | None, current_hashes: list[str] | None) -> str:
    if not approved_hashes:
        return "was not approved"
    return "has changed" if current_hashes else "was removed"


def _hashes_by_name_and_host(plan: Plan) -> dict[str, dict[str, list[str]]]:
    """Return name -> server -> hashes. Files in several folders may have the same name."""
    hashes: dict[str, dict[str, list[str]]] = {}
    for row in plan["content"]:
        for host in row["hosts"]:
            hashes.setdefault(row["name"], {}).setdefault(host, []).append(row["sha256"])
    return hashes
