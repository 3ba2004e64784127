# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Action: check that clients can reach a server before it joins its load balancer's pool."""

from contextlib import suppress
from typing import Any

from ..plugin_utils.actions.base.action import HostAction, Session
from ..plugin_utils.actions.base.update_action import UpdateAction
from ..plugin_utils.exchange.installer.operator_call import withdraw_call
from ..plugin_utils.exchange.maintenance import incomplete_recovery
from ..plugin_utils.exchange.maintenance.maintenance_base import identify_server
from ..plugin_utils.exchange.servers import service_health
from ..plugin_utils.exchange.servers.health_pages import check_pages
from ..plugin_utils.exchange.servers.server_health import WEB, Aspect
from ..plugin_utils.exchange.servers.service_health import NOT_RUNNING, SERVICES
from ..plugin_utils.facts.pool_member import read_member
from ..plugin_utils.formats.action_results import PoolResult
from ..plugin_utils.formats.host import read_host_facts
from ..plugin_utils.health import baseline as health_baseline
from ..plugin_utils.health.messages import describe_problems, remedies, web_cure
from ..plugin_utils.hosts.addresses import without_brackets
from ..plugin_utils.hosts.boot_times import has_restarted_since, read_boot_stamp
from ..plugin_utils.hosts.errors import WaitTimeout
from ..plugin_utils.run.progress import FACTS, RUN
from ..plugin_utils.run.run_state import RunState

_TIMEOUT = 900.0
"""Seconds to wait for the pages, as long as ``server_check`` does."""
_TIMEOUT_AGAIN = 60.0
"""The same if a run has waited for them since the server was started."""
_TIMEOUT_TO_REPORT = 300.0
"""The same if a failure is only reported."""
_INTERVAL = 15.0
KEPT_OUT = "is kept out of its load balancer's pool"


class ActionModule(UpdateAction, HostAction):
    """Waits for the health pages that worked before the update, and saves it if the server stays out."""

    def perform(self, session: Session, options: dict[str, Any]) -> PoolResult:
        """Decide whether the server joins its pool."""
        if options["updates"]:
            return self._read_after_stop(session, options)
        if options["in_service"]:
            return self._report_pages(session, options["web_port"])

        may_join: PoolResult = {"kept_out": False, "msg": f"{session.host} may join its pool."}
        if session.is_legacy:
            # These versions have no health pages.
            return self._refusal_for_services(session, options["members"]) or may_join
        if options["web_failure"] != "stop" or not options["web_port"]:
            return may_join

        saved = incomplete_recovery.read_current(session).before or {}
        wanted = health_baseline.pages_for_pool(saved)
        if not wanted or not health_baseline.pool_has_other_member(saved, options["members"]):
            return may_join

        boot_time = str(session.boot_time())
        refusal = f"the run of {RunState.of(self._task_variables.get(RUN)).began} has kept {session.host} out"
        was_reported = session.run_facts.knows(refusal)
        kept_out = saved.get("kept_out")
        is_again = bool(kept_out and not has_restarted_since(session, kept_out, boot_time))
        timeout = _TIMEOUT_AGAIN if is_again else _TIMEOUT
        pages = self._wait_for_pages(session, options["web_port"], wanted, timeout)
        failing = {WEB: {page: pages[page] for page in wanted if pages[page]}}
        if not failing[WEB]:
            return may_join

        last = {**saved.get("last", {}), WEB: pages}
        incomplete_recovery.save_health_baseline(
            session, {**saved, "last": last, "kept_out": read_boot_stamp(session, boot_time)}
        )

        name, _role = identify_server(session, None)
        message = (
            f"{session.host} {KEPT_OUT}, because it is less healthy than before its update:"
            f" {'; '.join(describe_problems(failing))}."
        )
        remedy = (
            f"{remedies(failing, name, [WEB], reinstallable=saved.get('reinstallable', False))} The next run puts the"
            " server back into its pool once it is healthy, and maintenance=left does so as it is."
        )

        cure = web_cure(failing, reinstallable=saved.get("reinstallable", False))
        result: PoolResult = {"kept_out": True, "look": {"found": {WEB: pages}, "web_cure": cure}, "msg": message}
        if options["refuse"]:
            session.run_facts.remember(refusal)
            return {**result, "failed": True, "remedy": remedy}
        return result if was_reported else {**result, "warnings": [message], "due": [f"{message} {remedy}"]}

    def _read_after_stop(self, session: Session, options: dict[str, Any]) -> PoolResult:
        """Withdraw the calls for an operator, so that no Setup begins after this reading. Then read the member."""
        updates = self.updates_of_run(options, packaged=True)
        for update in updates:
            withdraw_call(session, session.run_path(update["id"]))
        saved = incomplete_recovery.read_current(session).before or {}
        stopped = health_baseline.services_against_pool(
            saved, service_health.read_services(session, front_end=True), {}
        )
        before = read_host_facts(self._task_variables.get(FACTS), FACTS)
        member = read_member(session, updates, before, serves_web=not stopped)
        return {"member": member, "msg": f"{session.host} {member['unfinished'] or 'has no unfinished Setup'}."}

    def _refusal_for_services(self, session: Session, members: dict[str, str | None]) -> PoolResult | None:
        """Start the services of a front-end, and return a failure if one that its clients need does not run."""
        service_health.start_what_ran(session, front_end=True)
        saved = incomplete_recovery.read_current(session).before or {}
        stopped: list[str] = []

        def are_running() -> bool | None:
            server = service_health.read_services(session, front_end=True)
            stopped[:] = health_baseline.services_against_pool(saved, server, members)
            return None if stopped else True

        with suppress(WaitTimeout):
            session.wait(are_running, what="the Exchange services to start", timeout=_TIMEOUT_AGAIN, interval=_INTERVAL)
        if not stopped:
            return None
        failing = {SERVICES: dict.fromkeys(stopped, NOT_RUNNING)}
        optional = service_health.read_services(session, front_end=True).optional()
        remedy = remedies(failing, session.host, (), optional=optional)
        return {
            "failed": True,
            "kept_out": True,
            "msg": f"{session.host} {KEPT_OUT}: {'; '.join(describe_problems(failing))}.",
            "remedy": f"{remedy} The next run then puts the server back into its pool.",
        }

    def _report_pages(self, session: Session, port: int) -> PoolResult:
        """Return a follow-up task if a server that gets clients has pages that worked only before its update."""
        saved = incomplete_recovery.read_current(session).before or {}
        wanted = health_baseline.pages_for_pool(saved) if port else []
        if "kept_out" in saved:
            # From now on, only an administrator can have taken it out of its pool.
            del saved["kept_out"]
            incomplete_recovery.save_health_baseline(session, saved)
        pages = self._wait_for_pages(session, port, wanted, _TIMEOUT_TO_REPORT) if wanted else {}
        failing = {WEB: {page: pages[page] for page in wanted if pages[page]}}
        if not failing[WEB]:
            return {"msg": f"No page of {session.host} is known to fail since its update."}
        name, _role = identify_server(session, None)
        message = f"{session.host} is less healthy than before its update: {'; '.join(describe_problems(failing))}."
        # The follow-up tasks are shown only after the wait, so the warning has the remedy, too.
        task = f"{message} {remedies(failing, name, (), reinstallable=saved.get('reinstallable', False))}"
        return {"look": {"found": {WEB: pages}}, "msg": message, "warnings": [task], "due": [task]}

    def _wait_for_pages(self, session: Session, port: int, wanted: list[str], timeout: float) -> Aspect:
        """Return all pages, as soon as the wanted ones work, or after the timeout."""
        pages: Aspect = {}

        def are_healthy() -> bool | None:
            pages.update(check_pages(without_brackets(self._address), port))
            return None if any(pages[page] for page in wanted) else True

        with suppress(WaitTimeout):
            session.wait(are_healthy, what=f"clients to reach {session.host}", timeout=timeout, interval=_INTERVAL)
        return pages
