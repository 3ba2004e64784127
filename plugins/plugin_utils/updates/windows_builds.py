# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A server's Windows, compared with the build that Microsoft has published for it."""

from ..formats.host import Exchange
from .catalogue_age import last_patch_tuesday
from .guide import WindowsBuild
from .patch_baseline import PatchBaseline
from .versions import version_tuple


def describe_old_windows(exchange: Exchange, baseline: PatchBaseline) -> str | None:
    """Return a sentence if Windows is older than its published build.

    A hotpatch counts by its build or by its KB article, because it is unknown which of them a server shows [U].
    """
    published = _published_build(exchange, baseline)
    build = exchange.get("windows_build")
    if published is None or version_tuple(build) >= version_tuple(published.build):
        return None
    if build in published.hotpatches.values() or any(kb in exchange["hotfixes"] for kb in published.hotpatches):
        return None
    return (
        f"Windows has build {build}, but Microsoft has published {published.build} ({published.kb})."
        " Check the approvals in WSUS or Configuration Manager."
    )


def build_shows_patch_level(exchange: Exchange, baseline: PatchBaseline) -> bool:
    """Return whether its build shows if Windows is up to date. An outdated file can only show that it is not."""
    if baseline.guide is None or _published_build(exchange, baseline) is None:
        return False
    is_current = baseline.guide.checked >= last_patch_tuesday(baseline.today)
    return is_current or describe_old_windows(exchange, baseline) is not None


def _published_build(exchange: Exchange, baseline: PatchBaseline) -> WindowsBuild | None:
    if baseline.guide is None or not exchange.get("windows_build"):
        return None
    return baseline.guide.windows.get(str(exchange["os"].get("name")))
