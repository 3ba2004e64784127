# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A server's Windows, compared with the build that Microsoft has published for it."""

from __future__ import annotations

from ..formats.host import Exchange
from .catalogue_age import last_patch_tuesday
from .guide import WindowsBuild
from .question import Question
from .security import version_tuple


def describe_old_windows(exchange: Exchange, question: Question) -> str | None:
    """Return a sentence if Windows is older than its published build.

    A hotpatch counts by its build or by its KB article, because it is unknown which of them a server shows [U].
    """
    published = _published_build(exchange, question)
    build = exchange.get("windows_build")
    if published is None or version_tuple(build) >= version_tuple(published.build):
        return None
    if build in published.hotpatches.values() or any(kb in exchange["hotfixes"] for kb in published.hotpatches):
        return None
    return (
        f"Windows has build {build}, but Microsoft has published {published.build} ({published.kb})."
        " Check the approvals in WSUS or Configuration Manager."
    )


def build_decides(exchange: Exchange, question: Question) -> bool:
    """Return whether its build shows if Windows is up to date. An outdated file can only show that it is not."""
    if question.guide is None or _published_build(exchange, question) is None:
        return False
    is_current = question.guide.checked >= last_patch_tuesday(question.today)
    return is_current or describe_old_windows(exchange, question) is not None


def _published_build(exchange: Exchange, question: Question) -> WindowsBuild | None:
    if question.guide is None or not exchange.get("windows_build"):
        return None
    return question.guide.windows.get(str(exchange["os"].get("name")))
