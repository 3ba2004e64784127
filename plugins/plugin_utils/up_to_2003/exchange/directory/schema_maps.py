# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The schema maps of Active Directory Connector, exported from the directory before its setup and compared afterwards.

KB 328839 (G8) asks for an export of ``msExchServer1SchemaMap`` and ``msExchServer2SchemaMap`` before the connector is
upgraded, so that they can be restored. Sources disagree on whether the setup replaces them (Q253834, and an article on
Exchange 2000 SP3) [U]. Therefore they are compared.

Values are stored as the original bytes (base64).
"""

import base64
import binascii
import json
import re
from collections.abc import Sequence
from functools import cache
from typing import TypedDict

from ....exchange.catalogue.builds import load_data
from ....exchange.directory.controller import Directory
from ....exchange.directory.ldap_errors import DirectoryError
from ....files.limits import parse_json
from ....hosts.errors import Refused

FORMAT = 1
_LDIF_WIDTH = 76
_MAX_REPORTED_LINES = 20
"""Maximum number of lines that a difference reports. The files have all lines."""

Maps = dict[str, list[bytes]]


class _Policy(TypedDict):
    """The part of data/connector_maps.yml that says where the maps are."""

    policy: str
    attributes: list[str]


class Difference(TypedDict):
    """The changed lines of one attribute."""

    attribute: str
    removed: list[str]
    added: list[str]


@cache
def policy_data() -> _Policy:
    """Return where the directory has the maps (data/connector_maps.yml)."""
    table: _Policy = load_data("connector_maps.yml")
    return table


def read_maps(directory: Directory) -> tuple[str, Maps]:
    """Return the policy's name in the directory, and both maps. Raises DirectoryError, also if there is no policy."""
    policy = directory.configuration_entry(policy_data()["policy"], policy_data()["attributes"])
    if policy is None:
        raise DirectoryError(
            f"the directory at {directory.uri} has no {policy_data()['policy'].split(',')[0]}",
            remedy="Check whether the directory belongs to the connector's forest, and whether the account can"
            " read it; set mailops_exchange_connector to leave if you do not want to upgrade the connector.",
        )
    return policy


def export_text(host: str, policy: str, maps: Maps, exported_at: str) -> str:
    """Return the maps as JSON text. ``exported_at``: time of the export in ISO 8601."""
    content = {
        "format": FORMAT,
        "host": host,
        "policy": policy,
        "exported": exported_at,
        "maps": {name: [base64.b64encode(value).decode("ascii") for value in values] for name, values in maps.items()},
    }
    return json.dumps(content, indent=2) + "\n"


def parse_export(text: str, path: str) -> tuple[str, Maps]:
    """Return the policy's name and the maps in the text of ``export_text``. Raises Refused for any other text."""
    try:
        content = parse_json(text)
        maps = {
            str(name): [base64.b64decode(value, validate=True) for value in values]
            for name, values in content["maps"].items()
        }
        return str(content["policy"]), maps
    except (ValueError, TypeError, KeyError, AttributeError, binascii.Error) as error:
        raise Refused(f"{path} is not a schema map export", remedy="Move the file elsewhere.") from error


def ldif_text(policy: str, maps: Maps) -> str:
    """Return an LDIF text that restores these maps: ``ldapmodify -f FILE`` (RFC 2849)."""
    lines = ["version: 1", *_fold_line(_ldif_line("dn", policy.encode())), "changetype: modify"]
    for name, values in maps.items():
        # A replace without values removes the attribute, which did not exist at that time.
        lines += [f"replace: {name}", *(line for value in values for line in _fold_line(_ldif_line(name, value))), "-"]
    return "\n".join(lines) + "\n\n"


def differences(before: Maps, after: Maps) -> list[Difference]:
    """Return ``attribute``, ``removed`` and ``added`` lines of each changed attribute, whatever the order of values."""
    changes: list[Difference] = []
    for name in sorted({*before, *after}):
        old = before.get(name, [])
        new = after.get(name, [])
        if sorted(old) == sorted(new):
            continue
        old_lines = _text_lines(old)
        new_lines = _text_lines(new)
        removed = [line for line in old_lines if line not in set(new_lines)]
        added = [line for line in new_lines if line not in set(old_lines)]
        changes.append(
            {"attribute": name, "removed": removed[:_MAX_REPORTED_LINES], "added": added[:_MAX_REPORTED_LINES]}
        )
    return changes


def describe_differences(changes: Sequence[Difference]) -> str:
    """Return a short text about the differences."""
    parts = []
    for change in changes:
        removed = len(change["removed"])
        added = len(change["added"])
        summary = f"{removed} lines removed, {added} added" if removed or added else "formatted differently"
        parts.append(f"{change['attribute']} ({summary})")
    return ", ".join(parts)


def _text_lines(values: Sequence[bytes]) -> list[str]:
    return [line for value in values for line in value.decode("utf-8", "replace").splitlines()]


def _ldif_line(name: str, value: bytes) -> str:
    """Return a line of LDIF, with base64 if the value is no plain text (RFC 2849, SAFE-STRING)."""
    if re.fullmatch(rb"(?![ :<])[ -~]*(?<! )", value):
        return f"{name}: {value.decode('ascii')}"
    return f"{name}:: {base64.b64encode(value).decode('ascii')}"


def _fold_line(line: str) -> list[str]:
    """Split a long line. Each continuation begins with a blank."""
    rest = line[_LDIF_WIDTH:]
    return [
        line[:_LDIF_WIDTH],
        *(" " + rest[start : start + _LDIF_WIDTH - 1] for start in range(0, len(rest), _LDIF_WIDTH - 1)),
    ]
