# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Checks before an update's installer starts: the update is for the host, and nothing prevents its installation now."""

from collections.abc import Sequence

from ...formats.cluster_node import NodeReport
from ...formats.host import CLUSTER_SERVICE, Exchange
from ...formats.update import Update
from ...hosts.caller import Expected
from ...hosts.computer import computer_name
from ...hosts.errors import HostError, Refused
from ...hosts.process_names import MODERN_INSTALLERS, running_on
from ...hosts.session import Session
from ...legacy_loader import legacy_for_host, require_legacy
from ...updates import cumulative, levels
from ...updates.kinds import kind_of
from ...updates.log_path_problems import find_log_path_problem
from ...updates.versions import build_numbers
from ..catalogue.load import is_msu
from ..catalogue.modern_exchange import REPLICATION_SERVICE, has_tools_alone
from .installer import Installer

CONFLICTING_PROGRAMS = ("setup.exe", "update.exe", "xcopy.exe")
"""Programs that prevent the installation of a service pack while they run (KB 328839)."""
SERVICES = (CLUSTER_SERVICE, REPLICATION_SERVICE)
"""Services that ``check_may_install`` reads outside legacy clusters, for callers that prefetch them with others."""


def check_applies(session: Session, installer: Installer, exchange: Exchange) -> None:
    """Raise Refused if an update is not for the host, or its log cannot be read there."""
    update = installer.update
    problem = find_log_path_problem(update, over_rpc=not session.uses_console_programs, by_job=False)
    if problem and not problem.only_warns:
        raise Refused(problem.what, remedy=problem.remedy)
    if not_applicable := levels.not_applicable_reason(update, exchange, session.host):
        reason, remedy = not_applicable
        earlier = expected_earlier_update(session, update, str(exchange["product"]), exchange["build"])
        session.caller.refuse(Refused(reason, remedy=remedy), earlier)
        if missing_choices := cumulative.missing_choices(update, exchange):
            reason, remedy = missing_choices
            raise Refused(reason, remedy=remedy)
    if session.caller.may_assume and installer.kind.is_cumulative_update:
        session.run_facts.remember(_upgrade_fact(session, update))


def expected_earlier_update(session: Session, update: Update, product: str, build: object) -> Expected | None:
    """Return the cumulative update after which an update would fit a server, or None if that is not what it lacks.

    A security update of another product fits only if an earlier task in check mode would have upgraded the server.
    """
    kind = kind_of(update)
    if (
        kind.is_cumulative_update
        and (lowest_build := update["upgrades"].get(product))
        and product != str(update["product"])
    ):
        is_behind = build_numbers(build) < build_numbers(lowest_build)
        return Expected(f"{session.host} has build {lowest_build} or later", "update_install") if is_behind else None
    is_same_product = product == str(update["product"]) or session.run_facts.knows(_upgrade_fact(session, update))
    if (
        kind.is_security_update
        and is_same_product
        and build_numbers(build)[:3] < build_numbers(update["result"]["build"])[:3]
    ):
        return Expected(f"{session.host} has {update['cumulative_update']}", "update_install")
    return None


def _upgrade_fact(session: Session, update: Update) -> str:
    """Return the fact by which later tasks in check mode know that the server would have been upgraded."""
    return f"{session.host} would have Exchange {update['product']}"


def expected_package(session: Session, update: Update) -> Expected:
    """Return the state in which the package of an update is on the host."""
    return Expected(f"the package for {update['id']} is on {session.host}", "update_package")


def check_may_install(session: Session, installer: Installer, peers: Sequence[NodeReport] = ()) -> None:
    """Raise Refused if the installer must not be started on this host now."""
    if not installer.procedure.needs_empty_node:
        require_legacy([installer.update]).check_may_install(session, installer.update, peers)
    else:
        services = session.services(SERVICES)
        service = services.get(CLUSTER_SERVICE)
        # A member of a DAG is drained instead, and its installer stops the service itself. With only
        # the management tools, a cluster contains nothing of Exchange.
        is_dag_member = REPLICATION_SERVICE in services
        if service is not None and service.state != "stopped" and not is_dag_member and not has_tools_alone(session):
            error = Refused(
                f"{installer.key} was not installed: the Cluster service of this node is "
                f"{service.state}{_owned_groups_message(session)}",
                remedy="Move the groups to another node and stop the Cluster service first.",
            )
            session.caller.refuse(
                error, Expected(f"the Cluster service of {session.host} is stopped", "cluster_service")
            )

    is_modern = installer.kind.is_shown_by_build or is_msu(installer.update)
    other_installers = MODERN_INSTALLERS if is_modern else CONFLICTING_PROGRAMS
    running_programs = running_on(session, {*other_installers, *installer.programs})
    if running_programs:
        raise Refused(
            f"{installer.key} was not installed: {', '.join(running_programs)} is running on this host",
            remedy="Wait until it finishes.",
        )


def _owned_groups_message(session: Session) -> str:
    """Return the groups that this node owns, for the message."""
    legacy = legacy_for_host(session)
    if legacy is None:
        return ""
    try:
        cluster = legacy.read_cluster(session)
        this_node = cluster.find_node(computer_name(session))
        groups = [name for name, group in cluster.groups.items() if group.owner == this_node]
    except HostError:
        return ""
    return f", and the node owns {', '.join(groups)}" if groups else ""
