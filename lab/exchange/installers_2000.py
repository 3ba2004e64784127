# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Special installers: the suite's own service pack, and updates that require a hotfix."""

from ..tables import table
from .installer import Installation
from .servers import for_windows_of


class SuiteInstallation(Installation):
    """The service pack of Small Business Server 2000: itself, a service pack of Windows, and that of Exchange.

    KB 328839 names the three levels. That one installer has them all, and that Exchange's takes effect at once and the
    other two with the required restart, is [U].
    """

    def _refusal(self, others: list[str]) -> str:
        if self._host.edition != self._package["edition"]:
            return "This update is for Small Business Server."
        return super()._refusal(others)

    def _succeed(self) -> None:
        super()._succeed()
        self._host.more.after_restart = (int(self._package["windows"]), int(self._package["suite"]))


class RequiringHotfix(Installation):
    """An update that requires a hotfix: after Exchange 2000 SP3 the rollup KB 870540 [V, bulletins].

    Exchange 2003 SP1 requires KB 831464, if that is for the Windows of the server [R, TechRepublic].
    """

    def _refusal(self, others: list[str]) -> str:
        needed = self._package["requires"]
        packages = table("packages")["packages"].values()
        refusal = super()._refusal(others)
        windows = [each for each in packages if each.get("hotfix") == needed and each["product"] == "windows"]
        asked = not windows or any(for_windows_of(self._host, each) for each in windows)
        if not refusal and asked and needed not in self._host.hotfixes:
            return f"This update needs {needed}, which is not installed."
        return refusal
