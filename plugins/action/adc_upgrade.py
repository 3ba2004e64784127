# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Action: upgrade Active Directory Connector from a service pack, by a job on the host or by an operator."""

from contextlib import nullcontext
from typing import Any, ClassVar

from ..plugin_utils.actions.base.action import Session
from ..plugin_utils.actions.base.arguments import ArgumentRules
from ..plugin_utils.actions.base.operator_action import OperatorAction
from ..plugin_utils.actions.base.results import failed_with
from ..plugin_utils.actions.base.update_action import UpdateAction
from ..plugin_utils.actions.folders import control_file
from ..plugin_utils.actions.logon import account_options
from ..plugin_utils.actions.logon.share_account import account_for_share
from ..plugin_utils.exchange.installer import package
from ..plugin_utils.files.paths import is_windows_path
from ..plugin_utils.formats.host import Connector
from ..plugin_utils.formats.results import ObjectState, Result, SetupResult
from ..plugin_utils.formats.update import Update
from ..plugin_utils.rolling.data_format import Step
from ..plugin_utils.up_to_2003.exchange.installer import connector_setup
from ..plugin_utils.up_to_2003.exchange.servers.connector import matching_service_pack, read_connector
from ..plugin_utils.wording.follow_up_tasks import task_for


class ConnectorResult(SetupResult, total=False):
    """The result of ``adc_upgrade``."""

    connector: Connector | None


class ActionModule(UpdateAction, OperatorAction):
    """Upgrades the connector, or removes the files of its upgrade."""

    accounts = (account_options.SETUP,)
    rules: ClassVar[ArgumentRules] = {
        "required_if": [("state", "upgraded", ["updates"]), ("method", "command", ["command"])],
    }

    def expected_state(self, options: dict[str, Any], step: Step) -> ObjectState:
        """Return that nothing is due any more."""
        return {"due": False} if options["state"] == "upgraded" else {}

    def observe(self, session: Session, options: dict[str, Any]) -> ObjectState:
        """Return whether the connector needs the upgrade."""
        connector = read_connector(session, self.named_updates(options), options["shipped_maps"], options["maps"] or {})
        return {"due": bool(connector and connector["due"])}

    def preview(self, session: Session, options: dict[str, Any]) -> Result:
        """Return what an upgrade, or removing its files, would change."""
        if options["state"] == "staged":
            return {"before": {"staged": False}, "after": {"staged": True}}
        if options["state"] == "cleared":
            return {"before": {"cleared": False}, "after": {"cleared": True}}
        return {"before": self.observe(session, options), "after": {"due": False}}

    def perform(self, session: Session, options: dict[str, Any]) -> ConnectorResult:
        """Upgrade the connector or resume its upgrade, and check the result."""
        maps = {
            kind: control_file(path, "mailops_exchange_connector_maps") if path and not is_windows_path(path) else path
            for kind, path in (options["maps"] or {}).items()
        }
        has_local_maps = any((path or "").startswith("/") for path in maps.values()) and options["state"] != "cleared"
        with self.file_copy_session(session) if has_local_maps else nullcontext() as files:
            return self._perform(session, {**options, "maps": maps}, files)

    def _perform(self, session: Session, options: dict[str, Any], files: Session | None) -> ConnectorResult:
        if options["state"] == "cleared":
            changed = connector_setup.clear(session)
            before: ObjectState = {"cleared": not changed}
            return {"changed": changed, "before": before, "after": {"cleared": True}, "msg": "No files are left."}

        share = account_for_share(session, self.own_account(), options, list(options["maps"].values()))
        if options["state"] == "staged":
            staged = connector_setup.stage_maps(session, options["maps"], *share, files)
            paths = ", ".join(staged.values()) or "none"
            after: ObjectState = {"staged": True}
            return {"changed": bool(staged), "before": {"staged": False}, "after": after, "msg": f"Map files: {paths}."}

        updates = self.named_updates(options)
        method = self.choose_method(options, options["command"])
        outcome = connector_setup.upgrade(
            session,
            updates,
            method=method,
            line=options["command"],
            maps=options["maps"],
            shipped=options["shipped_maps"],
            source=options["source"],
            package=self._package(session, updates) if method == "command" else None,
            share_user=share.user,
            share_password=share.password,
            account=options["account"],
            password=options["password"],
            operator_options=self.operator_options(options),
            maps_confirmed=options["maps_stated"],
            files=files,
            timeout=options["timeout"],
        )

        problems = [{"host": session.host, **problem} for problem in outcome["problems"]]
        connector = outcome["after"]
        # A finished upgrade is evaluated again until it is cleared. That completes a planned step or a call.
        completes_earlier_work = bool(options["step"]) or options["call"] == "made"
        changed = outcome["changed"] and (completes_earlier_work or bool(problems) or outcome["before"] != connector)
        task_result: ConnectorResult = {
            "changed": changed,
            "before": {"due": changed},
            "after": {"due": not outcome["success"]},
            "method": method,
            "connector": connector,
            "exit_code": outcome["exit_code"],
            "restart_required": outcome["restart_required"],
            "problems": problems,
        }

        if not outcome["success"]:
            return {**task_result, **failed_with("Active Directory Connector was not upgraded", problems)}
        if outcome["restart_required"]:
            task_result["due"] = [
                task_for(
                    session.host,
                    "Setup for Active Directory Connector requested a restart. Restart the server when convenient.",
                )
            ]
        version = connector["version"] if connector else None
        return {
            **task_result,
            "msg": f"Active Directory Connector is {version}." if connector else "There is no connector.",
        }

    def _package(self, session: Session, updates: list[Update]) -> str | None:
        """Return the path of the service pack's file on the host, or None if it is missing or the wrong one."""
        connector = read_connector(session, updates)
        update = matching_service_pack(updates, connector["version"] if connector else None)
        if update is None:
            return None
        observed = package.observe(session, update, None, session.run_path(update["id"]))
        return str(observed["path"]) if observed["staged"] else None
