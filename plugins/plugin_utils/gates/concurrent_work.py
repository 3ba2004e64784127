# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The gates on other work on a host: pending restarts, setups, backups, antivirus, agents (G9, G11)."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping

from ..dag.names import short
from ..formats.host import HostFacts, OtherRun
from ..hosts.process_names import MODERN_INSTALLERS, running
from ..updates.kinds import kind_of
from ..updates.saved_progress import saved_progress
from ..updates.server_state import lock_remedy
from ..updates.task_updates import PENDING_RESTART
from ..updates.windows_notices import SURVIVED, mark_message
from .interfering import about, interfering, programs, unstoppable
from .model import FAILED, INFORMATION, PASSED, WARNING, Finding, View, hours, join_names
from .unread_facts import unread

INSTALLERS = ("setup.exe", "update.exe", "xcopy.exe")
"""Programs that prevent the installation of a service pack [V, KB 328839]."""
UNSURE_INSTALLER = "setup.exe"
"""Program that usually does no harm and ends after some minutes: Edge and Chrome have one [V, their public sources].
TiWorker.exe and TrustedInstaller.exe are no sign of an installation, because a query of the hotfixes starts them.
"""
_NTBACKUP, _SERVER_BACKUP = BACKUPS = ("ntbackup.exe", "wbengine.exe")
"""Backup programs that are not services of a backup agent. The second one is the service of Windows Server Backup. How
long it stays after its work is unknown [U], so it only causes a warning: Exchange reports the backups of databases.
"""
LEFT_OVER = "old files, or files of other programs, are waiting for the next restart"
"""Reason for a pending restart that does not disturb such an update, as no file of Windows or Exchange is replaced."""


def other_runs(view: View) -> Iterator[Finding]:
    """Check that no other run works on the servers. Two runs would misinterpret each other's maintenance."""
    seen: dict[str, dict[str, OtherRun]] = {}
    for host in view.readable_hosts:
        if other := view.other_run(host):
            seen.setdefault(other["run"], {})[host] = other
    seen = {run: told for run, told in seen.items() if not view.open.keys().isdisjoint(told)}
    for told in seen.values():
        # The other run sends heartbeats only to the servers on which it is working, not to those that wait for their
        # turn.
        latest = min(told.values(), key=lambda each: (each["over"], each["quiet"]))
        hosts = [host for host in told if host in view.open]
        if latest["over"]:
            what = f"{latest['words']} ({join_names(hosts)}), and is no longer active: this run takes over"
            yield Finding("", INFORMATION, what)
            continue
        heard = "" if latest["out"] else f"; last activity {hours(latest['quiet'] / 3600)} ago"
        if latest.get("silent"):
            heard += (
                f", next expected within {hours(latest['silent'] / 3600)}: it is copying files or running custom tasks"
            )
        what = f"{latest['words']} ({join_names(hosts)}){heard}"
        yield Finding("", FAILED if view.begins else WARNING, what, lock_remedy(latest))
    if not seen:
        yield Finding("", PASSED, "no other run is in progress on the servers")


def pending_restart(view: View) -> Iterator[Finding]:
    """Check that no restart is pending, except for one that an installation of this collection has asked for."""
    for host in view.open:
        pending = view.facts(host).get("pending_restart")
        if pending is None:
            yield unread(view, host, "pending_restart", "could not check for a pending restart")
        elif not pending:
            yield Finding(host, PASSED, "no restart is pending")
        elif _has_survived(view, host, pending):
            yield Finding(host, WARNING, *mark_message(view.readable_hosts[host][SURVIVED]))
        elif any(kind_of(update).only_restarts for update in view.chain(host)):
            yield Finding(
                host, PASSED, f"a restart is pending ({join_names(list(pending))}); the run restarts the server first"
            )
        elif _ours(view.readable_hosts[host]):
            yield Finding(host, INFORMATION, "a restart is pending for this update; the run restarts the server")
        elif list(pending) == [LEFT_OVER] and not _blocked_by_files(view, host):
            yield Finding(host, INFORMATION, f"{LEFT_OVER}{_waiting(view, host)}. That does not affect the update")
        else:
            yield Finding(
                host,
                FAILED,
                f"a restart is pending ({join_names(list(pending))}){_waiting(view, host)}",
                f"Restart the server. A run with mailops_exchange_update: {PENDING_RESTART} does that in "
                "maintenance mode. If a restart is still pending after that, repair the program that asks for it."
                if view.is_modern(host)
                else "Restart the server when downtime is acceptable (in a cluster, move its groups first).",
            )


def _has_survived(view: View, host: str, pending: Iterable[str]) -> bool:
    """Return whether the last restart has left all these reasons, and no setup of the run stops for them."""
    old = view.readable_hosts[host].get(SURVIVED, [])
    return bool(old) and {*pending} <= {*old, LEFT_OVER} and not _blocked_by_files(view, host)


def _blocked_by_files(view: View, host: str) -> bool:
    """Return whether pending file renames prevent an update.

    The setup of a cumulative update has a rule for that [V, published setup logs: RebootPending looks at
    PendingFileRenames]. None is known for security updates and those of Windows.
    """
    return not view.is_modern(host) or any(kind_of(update).whole for update in view.chain(host))


def _waiting(view: View, host: str) -> str:
    """Return the first files that wait for the next start, so that an administrator recognises the program."""
    files = view.facts(host).get("waiting_files") or []
    return f": {'; '.join(files)}" if files else ""


def setup_running(view: View) -> Iterator[Finding]:
    """Check that no other setup runs. For Exchange 2003 and earlier, that includes Update and Xcopy."""
    for host in view.open:
        processes = view.facts(host)["processes"]
        if processes is None:
            yield unread(view, host, "processes", "the processes could not be read")
            continue
        usual = MODERN_INSTALLERS if view.is_modern(host) else INSTALLERS
        wanted = {*usual, *(name for update in view.chain(host) for name in update["processes"])}
        busy = running(processes, wanted)
        unsure = running(processes, [UNSURE_INSTALLER]) if view.is_modern(host) else []
        if unsure and not busy and not view.state(host).installing:
            why = "no Exchange Setup process runs with it, and browser updaters use the same name"
            yield Finding(host, WARNING, f"{join_names(unsure)} is running: {why}", "It usually ends within minutes.")
        elif not busy:
            what = "other setup" if view.is_modern(host) else "Setup, Update or Xcopy"
            yield Finding(host, PASSED, f"no {what} is running")
        elif view.state(host).installing:
            yield Finding(
                host, INFORMATION, f"{join_names(busy)} is running: it is the installation that this run resumes"
            )
        else:
            yield Finding(
                host,
                FAILED,
                f"{join_names(busy)} is running",
                "Wait until it has finished. If it seems to hang, ask who started it: killing Setup "
                "leaves a partial installation.",
            )


def backup_running(view: View) -> Iterator[Finding]:
    """Check that no backup runs. One that runs before the maintenance window says nothing about that."""
    failure = WARNING if view.ahead else FAILED
    for host in view.open:
        processes = view.facts(host)["processes"]
        engine = view.facts(host)["backup"]["engine"]
        busy = running(processes or [], [_NTBACKUP])
        groups = engine["running"] if engine else []
        databases = _backed_up_now(view, host)
        if databases:
            result = WARNING if view.under_way(host) else failure
            remedy = "Wait until the backup has completed. Get-MailboxDatabase -Status shows it"
            yield Finding(
                host, result, f"a backup of {join_names(databases)} is running", f"{remedy} (BackupInProgress)."
            )
        elif busy or groups:
            what = join_names(busy) if busy else f"a backup of {join_names([name or 'the store' for name in groups])}"
            yield Finding(host, failure, f"{what} is running", "Wait until the backup has completed.")
        elif processes is None:
            yield unread(view, host, "processes", "the processes could not be read")
        elif running(processes, [_SERVER_BACKUP]):
            observed = f"Windows Server Backup ({_SERVER_BACKUP}) is running, but Exchange reports no database backup"
            yield Finding(host, WARNING, observed, "If wbadmin get status shows a backup, let it complete first.")
        else:
            yield Finding(host, PASSED, "no backup is running")


def _backed_up_now(view: View, host: str) -> list[str]:
    """Return the databases of a host with Exchange 2013 or later that are being backed up by any program."""
    databases = view.organization["databases"] if view.organization else None
    if not databases or not view.is_modern(host):
        return []
    own = short(view.computer(host))
    return [
        name for name, each in sorted(databases.items()) if each.get("backup_running") and short(each["server"]) == own
    ]


def interfering_services(view: View) -> Iterator[Finding]:
    """Check that everything that interferes can be stopped. The run itself only stops services."""
    yield from _left_stopped(view)
    for host in view.open:
        facts = view.facts(host)
        if view.runs_no_installer(host):
            yield Finding(host, INFORMATION, "no service is stopped, because no installer of this run needs that")
            continue
        if facts.get("services") is None:
            yield unread(view, host, "services", "the services could not be read")
            continue
        services, processes = facts["services"] or {}, facts["processes"] or []
        stray = programs(processes, services, view.keep_services, modern=view.is_modern(host))
        known = unstoppable(services, view.keep_services)
        held = {name: "kept by the operator" if row["kept"] else "it cannot be stopped" for name, row in known.items()}
        held |= view.readable_hosts[host]["interfering"]["held"]
        stopping = interfering(services, view.interfering_services, view.keep_services)
        stopped = [name for name in stopping if name not in held]
        if stray:
            what = "; ".join(f"{image} ({why})" for image, why in stray.items())
            yield Finding(
                host,
                FAILED,
                f"running, but not as a service that could be stopped: {what}",
                "Ask the user to close it. A session that was left open can be signed out.",
            )
        elif held or stopped:
            said = [f"stopped during the update, restarted afterwards: {join_names(stopped)}"] if stopped else []
            products = {name: about(name, str(services.get(name, {}).get("display_name"))) for name in held}
            named = {name: f"{each['product']}: " if "product" in each else "" for name, each in products.items()}
            kept = ", ".join(f"{name} ({named[name]}{why})" for name, why in held.items())
            said += [f"keeps running during the update: {kept}"] if kept else []
            refusing = [each for name, each in products.items() if not known.get(name, {}).get("kept")]
            yield Finding(host, INFORMATION, "; ".join(said), _advice(refusing))
        else:
            yield Finding(host, PASSED, "nothing known to interfere is running")


def _advice(products: Iterable[Mapping[str, str]]) -> str:
    """Return what vendors recommend for services that cannot be stopped, or "" if nothing is known."""
    told = [f"{each['product']}: {each['advice']}" for each in products if "advice" in each]
    return f"Their vendors recommend this one-time setup: {'; '.join(dict.fromkeys(told))}." if told else ""


def _left_stopped(view: View) -> Iterator[Finding]:
    """Yield the services that an interrupted run has stopped, and that are still not running."""
    for host in view.readable_hosts:
        names = view.left_stopped(host)
        if names:
            yield Finding(
                host,
                WARNING,
                f"stopped by an interrupted run, and not started again: {join_names(names)}; the next run starts "
                "them after the server's update",
                "Let a run complete. If you abandon the update, restore their start types and start them (the state "
                "files in mailops\\roll in the host's Windows folder list both).",
            )


def _ours(facts: HostFacts) -> bool:
    rows = facts["installations"].values()
    return saved_progress(facts).restart_pending or any(row.get("phase") in ("running", "finished") for row in rows)
