# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Several queries to a host in one line of cmd.exe, for channels that have nothing better."""

from collections import Counter
from collections.abc import Sequence
from contextlib import suppress

from ..errors import Unreadable
from ..models import Answers
from . import registry, services
lazy from ..session import Session


def ask(
    session: Session,
    lines: Sequence[str],
    values: Sequence[str],
    trees: Sequence[str],
    subkeys: Sequence[str],
    names: Sequence[str],
) -> Answers:
    """Run command lines, and read registry keys and the services ``names``, in few round trips."""
    registry_lines = registry.lines_for(values, trees, subkeys)
    service_lines = services.lines_for(names)
    outputs = session.run_all([*lines, *registry_lines, *service_lines])
    registry_start = len(lines)
    services_start = len(lines) + len(registry_lines)
    return Answers(
        outputs=outputs[:registry_start],
        registry=registry.reading(session, values, trees, subkeys, outputs[registry_start:services_start]),
        services=services.parse_services(session, names, outputs[services_start:]),
    )


def prefetch(
    session: Session,
    lines: Sequence[str],
    values: Sequence[str],
    trees: Sequence[str],
    subkeys: Sequence[str],
    names: Sequence[str],
) -> None:
    """Store the outputs of queries in the session. If they cannot be separated, each is sent when it is needed."""
    registry_lines = registry.lines_for(values, trees, subkeys)
    line_counts = Counter([*lines, *registry_lines, *services.lines_for(names)])
    session.prefetched.clear()
    with suppress(Unreadable):
        outputs = dict(zip(line_counts, session.run_all(list(line_counts), timeout=900), strict=True))
        session.prefetched.update({line: [output] * line_counts[line] for line, output in outputs.items()})
        registry.note_answers(session, [outputs[line] for line in registry_lines])
