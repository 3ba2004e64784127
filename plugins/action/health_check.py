# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Action: check an updated server at one of the fixed moments of a command."""

from collections.abc import Collection
from dataclasses import replace
from functools import partial
from typing import Any, cast

from ..plugin_utils import health
from ..plugin_utils.actions.base.action import Session
from ..plugin_utils.actions.base.health_action import HealthAction
from ..plugin_utils.actions.base.mail_action import MailAction
from ..plugin_utils.actions.base.update_action import UpdateAction
from ..plugin_utils.actions.run_identity import other_run
from ..plugin_utils.exchange.state_files import lock_file
from ..plugin_utils.formats.action_results import HealthResult, MomentResult, PoolResult
from ..plugin_utils.formats.health import unknown_health
from ..plugin_utils.formats.host import KeptBaseline, read_hosts
from ..plugin_utils.formats.incoming import read_as
from ..plugin_utils.formats.mail_tests import SMTP, WAYS, MailBaseline
from ..plugin_utils.gates.model import View
from ..plugin_utils.hosts.errors import HostError
from ..plugin_utils.rolling.data_format import no_plan
from ..plugin_utils.run.progress import FACTS, RUN, STATE, Hosts
from ..plugin_utils.run.run_state import HostState, RunState
from ..plugin_utils.run.servers_to_check import counts_for_command, groups_left_offline, may_lack_back_end
from ..plugin_utils.wording.names import is_among


class ActionModule(UpdateAction, HealthAction, MailAction):
    """Reads the health of a server, and then tests its mail in the same Exchange session."""

    def perform(self, session: Session, options: dict[str, Any]) -> MomentResult:
        """Make the check of the moment."""
        if options["moment"] in ("ready", "verify"):
            return self._find_failed_health(session, options)
        with self.server(session, options) as server:
            self._add_cluster(server, options["moment"])
            is_later = health.MOMENTS[options["moment"]].is_later
            result = cast(MomentResult, {**self._check_health(server, options), "is_later": is_later})
            if result.get("failed") or not options["mail"] or session.read_only:
                return result
            of_mail = {name: options[f"mail_{name}"] for name in ("port", "failure", "timeout")}
            with self.mail_check(session, options | of_mail, server.shell) as mail:
                before = read_as(MailBaseline, options["mail_before"], "mail_before")
                mail.unsure_ways = self._unsure_ways(server, options) if is_later else ()
                tested = mail.test(before, (), options["updates"])
        if tested.get("failed") and health.may_move_back(session):
            result["may_move_back"] = True
        due = [*result.get("due", ()), *tested.get("due", ())]
        return {**result, **tested, "due": due, "warnings": [*result.get("warnings", ()), *tested.get("warnings", ())]}

    def _unsure_ways(self, server: health.Server, options: dict[str, Any]) -> Collection[str]:
        """Up to Exchange 2003, a message for a server that is down looks like one that is stuck."""
        ways = WAYS if server.front_end else [SMTP] if options["recipient"] else []
        if not (ways and server.session.is_legacy and self.plan):
            return ()
        hosts = Hosts(self.plan, self._task_variables["inventory_hostname"], self._task_variables["hostvars"], (), ())
        return ways if may_lack_back_end(hosts, self._host_name) else ()

    def _check_health(self, server: health.Server, options: dict[str, Any]) -> HealthResult:
        session = server.session
        moment = health.MOMENTS[options["moment"]]
        moment = replace(moment, waits=options["settle_timeout"] or moment.waits)
        if moment.settles:
            terms = self.terms_after_update(session, options, saves=True)
            return health.check_after_update(server, moment, terms, options, self.cluster_of(server.name))
        if moment.is_later:
            if session.heartbeat:
                # The check may start services, and writes the state file, so no other run may have the server.
                lock_file.update_heartbeat(session, self.own_run(session).run)
            left_offline = partial(groups_left_offline, self.plan or no_plan(), self._host_name, self.facts_at_start)
            at_start = self.facts_at_start(self._host_name)
            return health.check_again(server, moment, options["stop_on"], at_start, left_offline)
        if options["moment"] == "pool":
            return self._check_for_pool(server, options)
        return health.report_pages(server) if options["moment"] == "returned" else {}

    def _add_cluster(self, server: health.Server, moment_name: str) -> None:
        """Tell a node up to Exchange 2003 what the run knows of its cluster."""
        moment = health.MOMENTS[moment_name]
        cluster = self.cluster_of(server.name) if server.session.is_legacy else None
        if not cluster or not moment.is_later:
            return
        updated = [server.stores.computer]
        for variables in self._task_variables["hostvars"].values():
            facts = variables.get(FACTS) or {}
            if "baseline" in facts or HostState.of(variables.get(STATE)).status == "updated":
                updated.append(facts["exchange"]["computer_name"])
        server.stores.updated_nodes = [node for node in sorted(cluster["nodes"]) if is_among(node, updated)]
        is_begun = bool(self.facts_at_start(self._host_name).get("note"))
        server.stores.spares_offline = is_begun and moment.precedes_steps
        server.stores.spares_stranded = moment.precedes_turn

    def _check_for_pool(self, server: health.Server, options: dict[str, Any]) -> PoolResult:
        """Return whether the server stays out. Without the option ``refuse``, the run has another failure to report."""
        run_facts = server.session.run_facts
        result = health.check_for_pool(server, options["stop_on"], options["members"])
        refusal = f"the run of {RunState.of(self._task_variables.get(RUN)).began} has kept {self._host_name} out"
        if not result["kept_out"] or server.session.is_legacy:
            return result
        if options["refuse"]:
            run_facts.remember(refusal)
            return result
        task = f"{result['msg']} {result.pop('remedy')}"
        result["failed"] = False
        return result if run_facts.knows(refusal) else {**result, "warnings": [result["msg"]], "due": [task]}

    def _find_failed_health(self, session: Session, options: dict[str, Any]) -> MomentResult:
        """Return the checks that still fail. No error fails the task, because a failed reading proves nothing."""
        message = f"The health of {session.host} was read again."
        is_member = bool(self.facts_at_start(self._host_name).get("exchange", {}).get("member"))
        try:
            if options["excluded"] and health.may_be_in_update(session):
                other = other_run(lock_file.read(session), self.own_run(session))
                if other and not other["over"]:
                    return {"health": unknown_health(session.host, "another run is updating it"), "msg": message}
            with self.server(session, options) as server:
                self._add_cluster(server, options["moment"])
                moment = health.MOMENTS[options["moment"]]
                found = health.find_failed_health(
                    server, moment, options, is_concerned=self._is_concerned(options), is_member=is_member
                )
                if found and options["excluded"]:
                    catalogue = self.known_updates(options, []) if options["own_verification"] else None
                    found = health.for_excluded_server(server, found, catalogue)
        except HostError as error:
            return {"unread": True, "msg": error.message}
        return {"health": found, "msg": message} if found else {"msg": f"{session.host} has no failed health check."}

    def _is_concerned(self, options: dict[str, Any]) -> bool:
        """Return whether ``apply`` would compare the server with a baseline that it has kept from an earlier run."""
        facts = self.facts_at_start(self._host_name)
        if "baseline" not in facts or not options["updates"]:
            return False
        baseline = read_as(KeptBaseline, facts["baseline"], "baseline")
        all_facts = {host: self.facts_at_start(host) for host in (self._host_name, *baseline.get("left_out", ()))}
        hosts = read_hosts({host: facts for host, facts in all_facts.items() if facts}, "facts")
        view = View(hosts=hosts, controllers={}, directory=None, updates=self.updates_of_run(options), now=0)
        needs = {host: [update["id"] for update in view.chain(host)] for host in view.hosts_to_update}
        return not needs.get(self._host_name) and counts_for_command(baseline, view.updates, needs)
