# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The doctor's steps after the logon: rights, Windows, clock, code page, programs. Nothing is changed."""

from collections.abc import Callable, Iterator
from datetime import UTC, datetime
from functools import partial

from ..formats.host import CLUSTER_SERVICE
from .diagnosis import Finding, error_finding
from .errors import HostError, Unreadable
from .file_hashes import lacks_sha256, no_hash_problem
from .session import Session

# On XP and later only administrators can read it. There it always exists [I, many public scripts rely on it].
_PRIVILEGED_KEY = r"HKU\S-1-5-19"
_WINDOWS_KEY = r"HKLM\SOFTWARE\Microsoft\Windows NT\CurrentVersion"
_CODE_PAGE_KEY = r"HKLM\SYSTEM\CurrentControlSet\Control\Nls\CodePage"
_PROGRAM_NOT_FOUND = 9009
"""ERRORLEVEL of cmd.exe for a program that it cannot find [V]."""
SKEW_WARNING = 60.0
SKEW_FAILED = 300.0
"""Seconds. Kerberos accepts five minutes at most [V]."""
# Program -> a command that changes nothing and needs no input, and the purpose of the program.
TOOLS = {
    "reg": ("reg query HKLM\\SOFTWARE", "reading the registry"),
    "sc": ("sc query Eventlog", "services"),
    "wmic": ("wmic /? <nul", "boot time, clock, event log, file versions"),
    "schtasks": ("schtasks /query", "long installations"),
    "tasklist": ("tasklist /?", "running programs"),
    "cluster": ("cluster /?", "the cluster"),
    "certutil": ("certutil -?", "hashes of packages"),
    "fciv": ("fciv -?", "hashes of packages"),
    "nlb": ("nlb query", "Network Load Balancing"),
    "wlbs": ("wlbs query", "Network Load Balancing"),
}
_REQUIRED_TOOLS = ("reg", "sc", "wmic", "schtasks", "tasklist")
_SHIPPED_SINCE = {**dict.fromkeys(_REQUIRED_TOOLS, "5.1"), "nlb": "5.2", "wlbs": "5.0"}
"""CurrentVersion of the first Windows that includes a program. Earlier, some were in resource kits [R; nlb, wlbs: V, KB
242242]."""
_SHIPPED_UNTIL = dict.fromkeys(("wmic", "fciv", "wlbs"), "6.2")
"""CurrentVersion of the first Windows that no longer has a program, or on which it is no longer needed."""


def examine(session: Session) -> Iterator[Finding]:
    """Yield the finding of every step, whatever the others find."""
    steps: tuple[tuple[str, str, Callable[[], Finding]], ...] = (
        ("rights", "Rights", partial(rights, session)),
        ("windows", "Windows", partial(windows, session)),
        ("clock", "Clock", partial(clock, session)),
        ("code_page", "Code page", partial(code_page, session)),
        ("tools", "Programs", partial(tools, session)),
    )
    for check_id, title, step in steps:
        try:
            yield step()
        except HostError as error:
            yield error_finding(check_id, title, error)


def rights(session: Session) -> Finding:
    """Return whether the connection's account is an administrator of the host, judged by its access, not by names."""
    privileged, windows = session.registry_keys([_PRIVILEGED_KEY, _WINDOWS_KEY])
    is_administrator = True if privileged.exists else session.is_administrator()
    if is_administrator:
        observation = "the account is an administrator of the host"
        try:
            # A run trusts only files that nobody else can have written.
            if not session.is_legacy:
                session.rights(session.system_root)
        except Unreadable as error:
            observation = f"{observation}, but cannot read who owns a file: {error.message}"
            return Finding("rights", "Rights", "warning", observation, error.remedy)
        return Finding("rights", "Rights", "ok", observation)
    if is_administrator is None and windows.value("CurrentVersion") != "5.2":
        observation = "on this Windows, only the first change shows whether the account is an administrator"
        return Finding("rights", "Rights", "warning", observation)
    remedy = "Make the account of the connection a member of the host's local Administrators group."
    return Finding("rights", "Rights", "failed", "the account is not an administrator of the host", remedy)


def windows(session: Session) -> Finding:
    """Return the version of Windows."""
    key = session.registry_key(_WINDOWS_KEY)
    parts = [key.value("ProductName"), key.value("CSDVersion"), key["CurrentVersion"]]
    build = key.value("CurrentBuildNumber")
    return Finding("windows", "Windows", "ok", ", ".join(filter(None, [*parts, f"build {build}" if build else ""])))


def clock(session: Session) -> Finding:
    """Return the difference between the clocks of the host and of the control node."""
    own_time = session.clock.now()
    host_time = session.local_time()
    skew = host_time - own_time
    difference = "in sync"
    if abs(skew) >= 1:
        difference = f"{abs(skew):.0f} s {'ahead of' if skew > 0 else 'behind'} the control node"
    observation = f"{datetime.fromtimestamp(host_time, UTC):%Y-%m-%d %H:%M:%S} UTC, {difference}"
    if abs(skew) < SKEW_WARNING:
        return Finding("clock", "Clock", "ok", observation)
    remedy = "Synchronize the clocks: w32tm /resync on the host (2000: net time /set), NTP on the control node."
    return Finding("clock", "Clock", "failed" if abs(skew) > SKEW_FAILED else "warning", observation, remedy)


def code_page(session: Session) -> Finding:
    """Return the OEM code page, which console programs use for their output."""
    number = session.registry_key(_CODE_PAGE_KEY).value("OEMCP")
    session.read_code_page()
    encoding = session.encoding
    if number and encoding in (f"cp{number}", "utf-8"):
        return Finding("code_page", "Code page", "ok", f"OEM code page {number}, read as {encoding}")
    observation = f"the host's OEM code page is {number or 'unknown'}, and its output is read as {encoding}"
    remedy = "Remove the option codepage (mailops_exchange_codepage), or set it to the host's code page."
    return Finding("code_page", "Code page", "warning", observation, remedy)


def tools(session: Session) -> Finding:
    """Return which of the programs that this collection uses are on the host.

    A program that is not part of this Windows does not count as missing. A channel that queries Windows directly needs
    none of them.
    """
    outputs = session.run_all([f"{line} >nul 2>nul" for line, unused in TOOLS.values()])
    present = [name for name, output in zip(TOOLS, outputs, strict=True) if output.exit_code != _PROGRAM_NOT_FOUND]
    version = session.registry_key(_WINDOWS_KEY).value("CurrentVersion", "")
    not_shipped = [
        name
        for name in TOOLS
        if name not in present and (version < _SHIPPED_SINCE.get(name, "") or version >= _SHIPPED_UNTIL.get(name, "9"))
    ]
    absent = [name for name in TOOLS if name not in (*present, *not_shipped)]

    needed = [name for name in _REQUIRED_TOOLS if name in absent] if session.uses_console_programs else []
    service = session.services([CLUSTER_SERVICE]).get(CLUSTER_SERVICE)
    # DAGs of Exchange 2013 and later are read by WMI.
    is_clustered = service is not None and service.start_type != "disabled" and version < "6"
    if is_clustered and "cluster" in absent:
        needed.append("cluster")

    observation = f"found: {', '.join(present) or 'none'}; missing: {', '.join(absent) or 'none'}"
    if not_shipped:
        observation += f"; not part of this Windows: {', '.join(not_shipped)}"
    if not session.uses_console_programs:
        observation += "; this channel asks Windows itself, and only needs them for a cluster and load balancing"

    if needed:
        uses = "; ".join(f"{name}: {TOOLS[name][1]}" for name in needed)
        return Finding("tools", "Programs", "failed", observation, f"Restore these Windows programs ({uses}).")
    if lacks_sha256(session) if session.is_legacy else "certutil" not in present:
        problem = no_hash_problem(session)
        return Finding("tools", "Programs", "warning", f"{observation}; {problem['what']}", problem["remedy"])
    return Finding("tools", "Programs", "ok", observation)
