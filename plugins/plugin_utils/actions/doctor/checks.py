# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The doctor's checks that do not depend on the channel, such as Exchange and accounts.

A finding has the id of its step, a title, a result, the text of what was observed (``seen``), and a remedy.
"""

import importlib
import re
from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import AbstractContextManager
from dataclasses import replace
from typing import Any

from ...cmdlets.cmdlet_errors import advises_local_shell
from ...exchange.catalogue.modern_exchange import EDGE, TOOLS, describe_version
from ...exchange.directory.controller import Directory
from ...exchange.directory.forest import Forest
from ...exchange.installer.answer_file import answer_files_on_control_node
from ...exchange.installer.outcome import shows_whole_update
from ...exchange.installer.package import MISSING_PACKAGE_REMEDY, missing_package_problem
from ...exchange.installer.shares import WITHOUT_SHARE_ACCOUNT, why_share_is_unreadable
from ...exchange.servers.cmdlet_rights import missing_cmdlets
from ...formats.host import AccountTrial, Drive, Exchange, OtherRun
from ...formats.states import DoctorVerdict
from ...formats.update import Update
from ...gates.disks import USUAL_LOG_FOLDERS
from ...gates.machine import describe_failed_trial, missing_exchange_role
from ...gates.update_requirements import CONTENT_FILTER, GRANT_ORGANIZATION_RIGHT, service_pack_conditions
from ...hosts.accounts import domain_of
from ...hosts.diagnosis import Finding, error_finding
from ...hosts.errors import NO_LOGON, HostError, NotTried, PasswordRefused, ReadOnlyViolation, sentence
from ...hosts.host_checks import examine
from ...hosts.libraries import LIBRARIES, install_remedy, version_of
from ...hosts.session import Session
from ...hosts.winrm.diagnosis import kerberos
from ...hosts.winrm.winrm_errors import WITHOUT_NTLM
from ...settings.server_names import shell_address
from ...updates.downloads import download_advice
from ...updates.kinds import kind_of
from ...updates.paid_updates import needs_contract
from ...updates.unattended import falls_back_to_operator, has_command, uses_answer_file
from ...updates.unreadable_directory import no_exchange_problem
from ...updates.versions import is_modern
from ...wording.counts import format_count
from ...wording.servers import short
from ..base.specification import specification
from ..cmdlets import LOCAL, exchange_shell
from ..logon.lockout_guard import guard_for_controllers
from . import doctor_readings

_LEGACY_LIBRARY = "impacket"
"""Library that only Exchange 2003 and earlier needs, so that most control nodes do not have it."""
_CHANNEL_LIBRARIES = {
    "winrm": ("pypsrp", "pyspnego", "requests", "urllib3", "cryptography"),
    "rpc": (_LEGACY_LIBRARY, "pyspnego", "cryptography"),
}
_DIRECTORY_LIBRARIES = ("sansldap", "pyspnego")
EXCHANGE_ROLE = "exchange_role"
"""The id of the step that checks the Exchange role of the connection account."""
_HOST_STEPS = ("rights", "windows", "clock", "code_page", "tools")
_TITLES = {
    "code_page": "Code page",
    "tools": "Programs",
    "remote_shell": "Remote shell",
    "signing": "SMB signing",
    "other_runs": "Other runs",
    "setup_account": "Setup account",
    "share": "Package share",
    "copying": "Port 445",
    "catalogue": "Catalogue",
    "web_pages": "Web pages",
    **doctor_readings.TITLES,
}
_CAUSES = {
    ("channel", "failed"): tuple(f"library_{name}" for names in _CHANNEL_LIBRARIES.values() for name in names),
    ("logon", "failed"): ("library_kerberos", "dialect"),
    ("administrative_share", "failed"): ("rights",),
    **{(id_, "failed"): ("rights", "signing") for id_ in ("other_runs", "copying", "server_readings")},
    ("setup_account", "failed"): ("setup_logon", "signing"),
    ("directory", "failed"): tuple(f"library_{name}" for name in _DIRECTORY_LIBRARIES),
    ("setup_logon", "warning"): ("directory", *(f"library_{name}" for name in _DIRECTORY_LIBRARIES)),
}
"""Step and its result -> the steps whose failure explains that result."""
_TRY_LOCAL = (
    "If remote PowerShell cannot be used, set mailops_exchange_cmdlets: local. That runs a script on the server as a"
    " scheduled task (docs/security.md), and was not tried."
)


def check_libraries(channel: str, *, directory: bool) -> Iterator[Finding]:
    """Yield a finding for each library on the control node. A missing one has failed only if something needs it."""
    findings = dict(_examine_libraries(channel, directory=directory))
    remedy = install_remedy(*(name for name, finding in findings.items() if finding.result != "ok"))
    for finding in findings.values():
        yield finding if finding.result == "ok" else replace(finding, remedy=remedy)


def _examine_libraries(channel: str, *, directory: bool) -> Iterator[tuple[str, Finding]]:
    """Yield the name of each library with its finding, which has no remedy yet."""
    needed = {"ansible-core", *_CHANNEL_LIBRARIES.get(channel, ()), *(_DIRECTORY_LIBRARIES if directory else ())}
    for name, library in LIBRARIES.items():
        if name == _LEGACY_LIBRARY and name not in needed:
            continue
        id_ = f"library_{name.replace('-', '_')}"
        title = f"Library {name}"
        # ansible-core runs this, so it is there. Any other library may be broken, which only an import shows.
        problem = "" if name == "ansible-core" else _import_problem(library.module)
        version = version_of(name)
        result_if_unusable: DoctorVerdict = "failed" if name in needed else "warning"
        misfit = library.version_problem(version) if version else ""
        if misfit:
            yield name, Finding(id_, title, result_if_unusable, misfit)
        elif problem or version is None:
            detail = f"missing, needed for {library.use}{f' ({problem})' if problem else ''}"
            yield name, Finding(id_, title, result_if_unusable, detail)
        else:
            yield name, Finding(id_, title, "ok", version)


def check_host(
    session: Session, *, reached: bool, steps: Mapping[str, Callable[[], Finding | None]]
) -> Iterator[Finding]:
    """Yield what the host shows, or skipped steps if the logon failed. ``steps``: those after Windows, in order."""
    if not reached:
        for id_ in (*_HOST_STEPS, *steps):
            yield Finding(id_, _TITLES.get(id_, id_.capitalize()), "skipped", "the host was not reached")
        return
    yield from examine(session)
    for id_, step in steps.items():
        try:
            finding = step()
        except HostError as error:
            finding = error_finding(id_, _TITLES.get(id_, id_.capitalize()), error)
        if finding is not None:
            yield finding


def check_exchange(facts: Exchange) -> Finding:
    """Return which version of Exchange the host has. ``facts``: from ``read_exchange``."""
    if facts["installed"] and is_modern(facts):
        return Finding("exchange", "Exchange", "ok", describe_version(facts))
    if not facts["installed"]:
        remedy = "Remove the host from exchange_servers, unless Exchange is yet to be installed."
        return Finding("exchange", "Exchange", "warning", "Exchange is not installed", remedy)
    pack = f"service pack {facts['service_pack']}" if facts["service_pack"] else "no service pack"
    node = ", a cluster node" if facts["clustered"] else ""
    return Finding(
        "exchange", "Exchange", "ok", f"Exchange {str(facts['product']).upper()}, {pack}, build {facts['build']}{node}"
    )


def unknown_exchange(id_: str) -> Finding:
    """Return a skipped step, which needs to know the host's version of Exchange."""
    return Finding(id_, _TITLES[id_], "skipped", "the host's version of Exchange is unknown, see above")


def check_other_run(other: OtherRun | None) -> Finding | None:
    """Return a warning about another run that is working on the host, or None. ``other``: from ``other_run``."""
    if other is None or other["over"]:
        return None
    remedy = "That run may explain other findings. Wait until it has finished."
    return Finding("other_runs", _TITLES["other_runs"], "warning", other["words"], remedy)


def check_disk(drives: Mapping[str, Drive], needed_megabytes: int, *, is_after_server_2003: bool = False) -> Finding:
    """Check that the drives to which an update writes have enough space."""
    free = {drive: entry["free"] // 2**20 for drive, entry in sorted(drives.items()) if entry["free"] is not None}
    detail = ", ".join(f"{drive} {megabytes} MB free" for drive, megabytes in free.items())
    if full_drives := [drive for drive, megabytes in free.items() if megabytes < needed_megabytes]:
        names = ", ".join(full_drives)
        remedy = f"Free up space on {names} (old packages, logs of backed-up transactions, temporary files)."
        if is_after_server_2003:
            remedy = f"Free up space on {names}. {USUAL_LOG_FOLDERS}"
        return Finding("disk", "Disk", "failed", f"{detail}; {needed_megabytes} MB are needed", remedy)
    return Finding("disk", "Disk", "ok" if free else "warning", detail or "the free space is unknown")


def check_cmdlets(
    facts: Exchange, options: Mapping[str, Any], trace: Callable[[str], None], session: Session
) -> Finding | None:
    """Check that Exchange's cmdlets work on the server and that the account may use them. None: the server has none.

    ``options``: as the operator wrote them. Each server is asked itself, while in a run one of them answers for the
    others. Remote PowerShell is tried in any case, because that leaves nothing on the server. The server's own shell is
    started only if ``mailops_exchange_cmdlets`` asks for it.
    """
    if not is_modern(facts) or facts["role"] in (EDGE, TOOLS):
        return None
    shell_settings = shell_options(facts, options)
    finding = _try_cmdlets(str(facts["computer_name"]), shell_settings, trace, session)
    if shell_settings["cmdlets"] != LOCAL:
        # The server's own shell would not give the account a role that it lacks.
        if finding.error is None or advises_local_shell(finding.error):
            return finding
        return replace(finding, remedy=f"{sentence(finding.remedy)} {_TRY_LOCAL}".strip())
    if (
        _try_cmdlets(str(facts["computer_name"]), {**shell_settings, "cmdlets": "remote"}, trace, session).result
        != "ok"
    ):
        return finding
    if finding.result == "ok":
        return replace(finding, seen=f"{finding.seen}; mailops_exchange_cmdlets: remote would work, too")
    return replace(finding, remedy=f"Set mailops_exchange_cmdlets: remote, which works here. Or: {finding.remedy}")


def shell_options(facts: Exchange, options: Mapping[str, Any]) -> dict[str, Any]:
    """Return the options of the cmdlets with their defaults. Without ``servers``, the server itself is asked."""
    shell_spec = specification("connection_doctor")["shell"]["options"]
    completed = {**{option: rules.get("default") for option, rules in shell_spec.items()}, **options}
    completed["servers"] = completed["servers"] or [shell_address(facts, completed["transport"], {})]
    return completed


def _try_cmdlets(name: str, options: Mapping[str, Any], trace: Callable[[str], None], session: Session) -> Finding:
    id_ = "remote_shell"
    title = "Local shell" if options["cmdlets"] == LOCAL else _TITLES["remote_shell"]
    if options["cmdlets"] != LOCAL and options["transport"] == "kerberos" and (library := kerberos()).result != "ok":
        return error_finding(id_, title, HostError(library.seen, remedy=library.remedy))
    try:
        with exchange_shell(options, read_only=True, trace=trace, session=session) as shell:
            missing = missing_cmdlets(shell, name, None)
    except HostError as error:
        return error_finding(id_, title, error)
    if missing:
        remedy = "Make the account a member of Organization Management."
        return Finding(id_, title, "failed", f"the account is not allowed to run {', '.join(missing)}", remedy)
    return Finding(id_, title, "ok", f"{shell.server} responds, and the account can put servers into maintenance mode")


def check_setup_job(session: Session, facts: Exchange, trial: Callable[[], AccountTrial | None]) -> Finding:
    """Check that the setup account can work on the host, with a job that does nothing.

    ``trial`` starts that job and returns the result of ``exchange/installer/trial.py``, or None without an account and
    password.
    """
    title = _TITLES["setup_account"]
    if facts["role"] in (EDGE, TOOLS):
        cumulative_account = "the connection's account" if facts["role"] == EDGE else "a domain account"
        detail = f"security updates run as SYSTEM here, cumulative updates as {cumulative_account}"
        return Finding("setup_account", title, "ok", detail)

    outcome = trial()
    if outcome is None:
        rights = "a local administrator" + ("" if is_modern(facts) else " and Exchange Full Administrator")
        remedy = f"Set mailops_exchange_setup_user and mailops_exchange_setup_password to {rights}."
        detail = "Setup runs as a scheduled task, which needs an account with a password, and none is set"
        return Finding("setup_account", title, "failed" if is_modern(facts) else "skipped", detail, remedy)

    account = outcome["name"]
    if outcome.get("problem"):
        return Finding("setup_account", title, "failed", describe_failed_trial(account, outcome), outcome["remedy"])
    if outcome.get("sees") is False:
        remedy = f"Grant {account} read access to the share and its files."
        return Finding("setup_account", title, "failed", f"{account} cannot read {outcome['file']}", remedy)
    if outcome.get("administrator"):
        detail = f"{account} can run a scheduled task with administrator rights"
        return Finding("setup_account", title, "ok", detail)
    return check_setup_rights(session, account, outcome.get("left_out") or "it can run a scheduled task")


def check_setup_rights(session: Session, account: str, trial_note: str) -> Finding:
    """Check that the setup account is an administrator of the host, as far as the local group shows."""
    title = _TITLES["setup_account"]
    members = session.administrators()
    if members is None:
        return Finding("setup_account", title, "warning", f"the host does not list its administrators; {trial_note}")
    name_parts = re.split(r"[\\@]", account)
    user_name = (name_parts[1] if "\\" in account else name_parts[0]).casefold()
    if any(member.rpartition("\\")[2].casefold() == user_name for member in members):
        return Finding("setup_account", title, "ok", f"{account} is an administrator of the host; {trial_note}")
    groups = [member for member in members if "\\" in member]
    if groups:
        detail = f"{account} is an administrator of the host if it belongs to {' or '.join(groups)}; {trial_note}"
        return Finding("setup_account", title, "ok", detail)
    remedy = "Make the setup account a member of the host's local Administrators group."
    return Finding("setup_account", title, "failed", f"{account} is not an administrator of the host", remedy)


def check_package_share(session: Session, share: str | None, user: str | None, password: str | None) -> Finding:
    """Check that the host can read the share with the packages as the share user."""
    title = _TITLES["share"]
    if not share:
        return Finding("share", title, "skipped", "no package share is configured")
    try:
        problem = why_share_is_unreadable(session, share, user, password)
    except ReadOnlyViolation:
        return Finding("share", title, "skipped", "check mode does not connect to the share")
    if problem:
        remedy = f"Check the path, the share account, and its share and NTFS permissions. Or {WITHOUT_SHARE_ACCOUNT}."
        return Finding("share", title, "failed", problem, remedy)
    return Finding("share", title, "ok", f"{share} can be read{f' as {user}' if user else ''}")


def unless_operator_installs(finding: Finding, updates: Sequence[Update], facts: Exchange) -> Finding:
    """Return a failure of the setup account as a warning, if an operator installs all updates of the host."""
    by_operator = [
        kind_of(update).has_package
        and (falls_back_to_operator(update) or not has_command(update, clustered=facts["clustered"]))
        for update in updates
        if not (update.get("prerequisite") and shows_whole_update(update, facts))
    ]
    if finding.result != "failed" or not by_operator or not all(by_operator):
        return finding
    return replace(finding, result="warning", seen=f"{finding.seen}; the operator who runs Setup does not need that")


def check_packages(updates: Sequence[Update], *, clustered: bool = False) -> Finding | None:
    """Check that the files of the host's updates are there, or return None if no update is known."""
    with_package = [update for update in updates if kind_of(update).has_package]
    paths = {
        update["id"]: str(update["package"]["path"] or "") for update in with_package if not needs_contract(update)
    }
    if not with_package:
        return None

    title = "Catalogue"
    if problem := next(filter(None, map(missing_package_problem, updates)), ""):
        return Finding("catalogue", title, "failed", problem, MISSING_PACKAGE_REMEDY)

    with_answer_file = [update for update in updates if uses_answer_file(update, clustered=clustered)]
    answer_files = answer_files_on_control_node(with_answer_file).values()
    for file in answer_files:
        if file.get("problem"):
            return Finding("catalogue", title, "failed", str(file["problem"]), file["remedy"])

    if missing := [key for key, path in paths.items() if not path]:
        without_package = [update for update in updates if update["id"] in missing]
        by_job = any(has_command(update, clustered=clustered) for update in without_package)
        remedy = (
            f"{download_advice(without_package)} Save it in a folder listed in mailops_exchange_catalogue,"
            " or set package.path and package.sha256 in a catalogue file."
        )
        detail = f"no package was found for {', '.join(missing)}"
        return Finding("catalogue", title, "failed" if by_job else "warning", detail, remedy)

    for file in answer_files:
        if "unusable" in file:
            # Only the preflight check knows whether Setup would get the file.
            return Finding("catalogue", title, "warning", file["unusable"], file["remedy"])
    if paid := [update["id"] for update in updates if needs_contract(update)]:
        detail = f"{', '.join(paid)} was only released with a paid contract, so runs leave it out"
        remedy = "If you have its package, save it in a folder listed in mailops_exchange_catalogue."
        return Finding("catalogue", title, "warning", detail, remedy)
    return Finding("catalogue", title, "ok", ", ".join(paths.values()))


def check_copying(files: AbstractContextManager[Session]) -> Finding:
    """Check that packages can be copied from the control node. ``files``: a session that can copy."""
    with files as session:
        session.try_copying()
    return Finding("copying", _TITLES["copying"], "ok", "packages can be copied from the control node")


def guarded_directory(options: Mapping[str, Any]) -> Directory:
    """Return a domain controller that is asked once for each host, but not with a wrong password for all of them."""
    reader = Directory(**options)
    reader.trying = guard_for_controllers()
    return reader


def check_directory(options: Mapping[str, Any] | None, *, is_exchange_55: bool = False) -> Finding:
    """Check that the control node can read the directory. Exchange 5.5 has its own directory."""
    if not options or not options.get("uri"):
        remedy = "Set mailops_exchange_directory to update clusters or the Active Directory Connector."
        return Finding("directory", "Directory", "skipped", "no domain controller is configured", remedy)

    try:
        reader = guarded_directory(options)
        servers = reader.servers()
        has_organization = bool(servers) or reader.has_organization()
    except HostError as error:
        return error_finding("directory", "Directory", error)

    if not servers and is_exchange_55:
        detail = f"{options['uri']} responds and lists no Exchange server; Exchange 5.5 has its own directory"
        return Finding("directory", "Directory", "ok", detail)
    if not has_organization:
        return Finding("directory", "Directory", "failed", *no_exchange_problem())
    if not servers:
        remedy = f"Check that {reader.user} can read the whole Exchange configuration."
        detail = f"{options['uri']} has an Exchange organization without any server"
        return Finding("directory", "Directory", "failed", detail, remedy)
    return Finding(
        "directory", "Directory", "ok", f"{options['uri']} shows {format_count(len(servers), 'Exchange server')}"
    )


def check_directory_readings(options: Mapping[str, Any]) -> Finding:
    """Check that the rest of what a run needs can be read from a directory that responds."""
    try:
        forest = Forest(**options)
        forest.trying = guard_for_controllers()
        return doctor_readings.check_directory(forest)
    except HostError as error:
        return error_finding("directory_readings", _TITLES["directory_readings"], error)


def is_refusal(finding: Finding | None) -> bool:
    """Return whether a step has failed because its account was not accepted.

    A fault of WinRM comes after the logon: it says that the account lacks a right.
    """
    error = finding.error if finding else None
    if error is None or "fault" in error.details:
        return False
    return isinstance(error, PasswordRefused) or getattr(error, "why", "") in NO_LOGON


def without_consequences(findings: Sequence[Finding], *, one_account: bool) -> list[Finding]:
    """Return the findings with those as skipped that only follow from the failure of another step.

    ``one_account``: whether the account of the connection also reads the directory.
    """
    failed = {result.id: result for result in findings if result.result == "failed"}
    causes = dict(_CAUSES)
    if one_account and is_refusal(failed.get("logon")) and is_refusal(failed.get("directory")):
        # A refusal says more than a logon that was left out because of it.
        cause, effect = (
            ("directory", "logon") if isinstance(failed["logon"].error, NotTried) else ("logon", "directory")
        )
        causes[effect, "failed"] = (cause,)

    def skip_if_consequence(finding: Finding) -> Finding:
        titles = [failed[id_].title for id_ in causes.get((finding.id, finding.result), ()) if id_ in failed]
        return Finding(finding.id, finding.title, "skipped", f"the check {titles[0]} has failed") if titles else finding

    return [*map(skip_if_consequence, findings)]


def _is_refused_by_host_alone(findings: Sequence[Finding]) -> bool:
    """Return whether the host refuses the logon, although the directory can be read."""
    by_id = {finding.id: finding for finding in findings}
    return is_refusal(by_id.get("logon")) and "directory" in by_id and by_id["directory"].result == "ok"


def without_ntlm(findings: Sequence[Finding]) -> list[Finding]:
    """Return the findings, with a better explanation if the host refuses an NTLM logon that the domain accepts.

    The account that the host refuses has then read the directory, so name and password are right.
    """
    if not _is_refused_by_host_alone(findings):
        return [*findings]
    detail = "the host refuses the NTLM logon, but the domain accepts the same name and password, so they are correct"
    remedy = (
        f"Usually {WITHOUT_NTLM}. Otherwise, check the account's restrictions for this host (Log On To, silos, rights)."
    )
    return [replace(finding, seen=detail, remedy=remedy) if finding.id == "logon" else finding for finding in findings]


def without_local_account(findings: Sequence[Finding], options: Mapping[str, Any], *names: str) -> list[Finding] | None:
    """Return the findings with the right advice if an Edge Transport server has refused a domain account, else None.

    ``options``: those of the directory, which lists subscribed servers. ``names``: the host's name and address.
    """
    if not _is_refused_by_host_alone(findings):
        return None
    try:
        servers = guarded_directory(options).servers().values()
    except HostError:
        return None
    own_names = set(map(short, names))
    edge = next(
        (server["name"] for server in servers if server["role"] == EDGE and short(server["name"]) in own_names), None
    )
    if edge is None:
        return None
    detail = "this Edge Transport server is not a domain member, so it does not accept a domain account"
    remedy = (
        f"Give it a local account in its host_vars: ansible_user ({edge}\\Administrator), ansible_password from a"
        " vault, and mailops_exchange_transport: ntlm. Then run the playbooks with -k -J."
    )
    return [replace(finding, seen=detail, remedy=remedy) if finding.id == "logon" else finding for finding in findings]


def check_setup_logon(
    options: Mapping[str, Any] | None,
    account: str | None,
    password: str | None,
    updates: Sequence[Update],
    *,
    needs_role: bool = False,
) -> Iterator[Finding]:
    """Check that the domain accepts the password of the setup account.

    If an update creates objects for the whole organisation, also check that the account may do that.
    ``needs_role``: it is the account of the connection, and would run Setup of Exchange 2003 or earlier.
    """
    title = "Setup logon"
    if not options or not options.get("uri") or not account or not password or not domain_of(account):
        remedy = (
            "Set mailops_exchange_directory, mailops_exchange_setup_user (DOMAIN\\name) and "
            "mailops_exchange_setup_password."
        )
        detail = "this needs a domain controller and a setup account of the domain"
        yield Finding("setup_logon", title, "skipped", detail, remedy)
        return

    try:
        reader = guarded_directory(options)
        problem, rights = reader.logon(account, password)
    except NotTried as error:
        yield Finding("setup_logon", title, "skipped", error.message, error.remedy)
        return
    except HostError as error:
        yield Finding("setup_logon", title, "warning", f"this could not be checked: {error.message}", error.remedy)
        return

    if problem:
        remedy = (
            "Fix the account in Active Directory, or correct mailops_exchange_setup_user and "
            "mailops_exchange_setup_password."
        )
        yield Finding("setup_logon", title, "failed", f"the domain refuses the logon of {account}: {problem}", remedy)
        return

    yield Finding("setup_logon", title, "ok", f"the domain accepts the logon of {account}")
    if needs_role and (missing := missing_exchange_role(account, rights)):
        yield Finding(EXCHANGE_ROLE, "Exchange role", "failed", *missing)
    if any(service_pack_conditions(update, "objects") for update in updates):
        try:
            yield _check_organization_right(reader.organizations(), account, rights)
        except HostError as error:
            yield error_finding("organisation_right", "Organization", error)


def _check_organization_right(
    organizations: Mapping[str, Mapping[str, bool]], account: str, rights: Mapping[str, bool]
) -> Finding:
    """Check that the setup account may create what the first Exchange 2003 SP2 of an organisation creates there."""
    id_ = "organisation_right"
    title = "Organization"
    without_filter = [name for name, entry in organizations.items() if not entry["content_filter"]]
    refused = [name for name in without_filter if rights.get(name) is False]
    if refused:
        detail = f"{account} cannot create the object {CONTENT_FILTER} in {', '.join(refused)}, as the first SP2 does"
        return Finding(id_, title, "failed", detail, GRANT_ORGANIZATION_RIGHT)
    if not without_filter and organizations:
        return Finding(id_, title, "ok", f"the object {CONTENT_FILTER} exists")
    if without_filter and all(name in rights for name in without_filter):
        return Finding(id_, title, "ok", f"{account} can create the object {CONTENT_FILTER}, as the first SP2 does")
    return Finding(
        id_,
        title,
        "warning",
        f"it is unknown whether {account} can create the object {CONTENT_FILTER}",
        GRANT_ORGANIZATION_RIGHT,
    )


def _import_problem(module: str) -> str:
    try:
        importlib.import_module(module)
    except Exception as error:
        # A broken library can raise any exception.
        return " ".join(str(error).split())[:150] or type(error).__name__
    return ""
