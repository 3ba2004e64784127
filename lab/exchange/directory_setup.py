# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The setup of a cumulative update that prepares Active Directory, and does not change the server.

Switches, sites and rights: [V, the vendor's document on preparing Active Directory]. Its log, and the rules by which it
refuses: [V, setup logs that Microsoft's support has published]. How long it takes: [R].
"""

from collections.abc import Iterable

from .cumulative_setup import CumulativeSetup
from .forest import schema_master, site_of
from .preparation import lacking, prepare

#: Switch -> the parts that it prepares.
PREPARES = {
    "/prepareschema": ("schema",),
    "/preparead": ("schema", "organization", "domain"),
    "/preparealldomains": ("domain",),
    "/preparedomain": ("domain",),
}
_SECONDS = 300.0
_WORDS = {
    "SchemaUpdateRequired": "The Active Directory schema isn't up-to-date, and this user account isn't a member of the"
    " 'Schema Admins' and/or 'Enterprise Admins' groups.",
    "GlobalUpdateRequired": "Global updates need to be made to Active Directory, and this user account isn't a member"
    " of the 'Enterprise Admins' group.",
    "LocalDomainPrep": "The local domain needs to be updated. You must be a member of the 'Domain Admins' group and"
    " 'Organization Management' role group, or 'Enterprise Admins' group to continue.",
    "AdInitErrorRule": "Setup encountered a problem while validating the state of Active Directory: Exchange"
    " organization-level objects have not been created, and setup cannot create them because the local computer is not"
    " in the same domain and site as the schema master.",
}


def prepares(switches: Iterable[str]) -> bool:
    """Return whether the switches ask setup to prepare the directory."""
    return any(_switch(each) in PREPARES for each in switches)


class DirectorySetup(CumulativeSetup):
    """A run of Setup.exe that prepares the directory. It emits no installer events, because the server is unchanged."""

    def run(self) -> int:
        """Prepare the directory, and return the exit code."""
        context = self._context
        self._process = self._host.spawn(self._image, context.user, context.logon, session=context.terminal)
        code = 1
        try:
            code = self._prepare()
            return code
        finally:
            self._world.emit("directory_setup", host=self._host, exit_code=code)
            self._host.end_process(self._process, code)
            self._world.changed()

    def _prepare(self) -> int:
        if not self._begin() or self._wait(60):
            return 1
        asked = {part for switch in self._switches for part in PREPARES.get(_switch(switch), ())}
        due = [part for part in lacking(self._world, self._package["key"]) if part in asked]
        self._line("Performing Microsoft Exchange Server Prerequisite Check", 1)
        rule = self._refused(due)
        if rule:
            self._line(f"[REQUIRED] {_WORDS[rule]}", 1)
            self._line(
                f"Help URL: http://technet.microsoft.com/library(EXCHG.150)/ms.exch.setupreadiness.{rule}.aspx", 1
            )
            self._line(
                "Exchange Server installation failed during prereq check. Trying to restore the server state back to"
                " active."
            )
        elif not self._wait(_SECONDS):
            prepare(self._world, self._package["key"], due)
            return int(not self._end(completed=True))
        return int(not self._end(completed=False))

    def _refused(self, due: list[str]) -> str:
        """Return the rule that is not met, or an empty text."""
        account = self._context.account
        master = schema_master(self._world)
        groups = account.groups if account and self._context.logon != "network" else ()
        site = self._world.estate["hosts"][self._host.name]["site"]
        if "schema" in due and not {518, 519} <= set(groups):
            return "SchemaUpdateRequired"
        if "organization" in due and 519 not in groups:
            return "GlobalUpdateRequired"
        if "domain" in due and not {512, 519} & set(groups):
            return "LocalDomainPrep"
        wanted = {"schema", "organization"} & set(due)
        return "AdInitErrorRule" if wanted and site != site_of(self._world, master) else ""


def _switch(text: str) -> str:
    return text.partition(":")[0]
