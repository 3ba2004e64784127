# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Network Load Balancing of a front-end: taking the host out of the rotation, and putting it back.

Out of the rotation means three things, so that a restart during an update cannot bring the host back:

* it is stopped, after its connections were drained (``drainstop``: V, KB 242242);
* it is suspended, so that it ignores all commands but query and resume (V, TechNet cc782460), and neither a monitor nor
  another administrator starts it by remote control;
* ``ClusterModeOnStart`` in its registry is 0, so that it does not join when Windows starts (V, KB 193601 and TechNet
  cc773250). Whether a suspended host is suspended again after a restart depends on the Windows version and on a setting
  (V for Server 2008; U for 2003), and nothing relies on it.

The original value is saved on the host before it is changed, and restored when the host joins.
"""

import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from typing import Final, TypedDict

from ...formats.host import Rotation
from ...formats.results import Result
from ...formats.state_files import SavedRotation
from ...formats.states import PoolState
from ...hosts.computer import computer_name
from ...hosts.console.commands import command
from ...hosts.errors import Refused, Unreadable, WaitTimeout
from ...hosts.session import Session
from ..catalogue.builds import load_data
from ..state_files.server_record import ROTATION, invalid_entry, read_entry, write_entries

# NT 4.0 and 2000 have one key (V, KB 193601); since 2003 each adapter has its own, below Interface\{GUID} (V for 2008,
# its event 74).
PARAMETERS_KEY = r"HKLM\SYSTEM\CurrentControlSet\Services\WLBS\Parameters"
MODE_VALUE = "ClusterModeOnStart"
ADDRESS_VALUE = "ClusterIPAddress"
# wmic waits forever if its standard input is open, hence <nul.
_WMI_STATUS_QUERY = (
    r"wmic /namespace:\\root\MicrosoftNLB path MicrosoftNLB_Node get ComputerName,Name,StatusCode"
    " /value <nul"
)
# Every version has wlbs.exe, which Server 2003 also calls nlb.exe (V).
PROGRAM = "wlbs"
# The places of a host in the rotation.
IN: Final = "in"
OUT: Final = "out"
DRAINING: Final = "draining"
UNKNOWN: Final = "unknown"
_ROTATION_BY_STATE: dict[str, PoolState] = {
    "converging": IN,
    "converged": IN,
    "stopped": OUT,
    "suspended": OUT,
    "draining": DRAINING,
}
_STATE_TABLES = "balancing.yml"
_STATES_BY_PRECEDENCE = ("suspended", "stopped", "draining", "converging", "converged")
# Seconds until the effect of a command that works at once (stop, suspend, resume) must be visible.
_QUICK_COMMAND_SECONDS = 120.0

_UNKNOWN_STATE_REMEDY = (
    "Run `wlbs query` on the server. If this collection cannot parse its output, switch the front-end server with "
    "custom tasks: mailops_exchange_rotation: hook."
)


class BalancedCluster(TypedDict):
    """A cluster of Network Load Balancing, as ``nlb_info`` returns it."""

    address: str
    starts_with_windows: bool


class BalancingFacts(TypedDict):
    """A ``Balancing``, as ``nlb_info`` returns it."""

    present: bool
    state: str
    source: str
    clusters: list[BalancedCluster]
    held: bool
    """Whether a run keeps the host out of the rotation."""


class RotationResult(Result, total=False):
    """The result of ``nlb_node``."""

    forced: bool
    """Whether the drain timed out, so that connections were closed."""
    seconds: int


@dataclass(frozen=True)
class Interface:
    """A cluster that the host belongs to. ``mode``: value of ClusterModeOnStart, or None if it is missing."""

    key: str
    address: str
    mode: int | None


@dataclass(frozen=True)
class Balancing:
    """State of Network Load Balancing on a host."""

    interfaces: tuple[Interface, ...]
    state: str
    """State of all clusters together: stopped, suspended, draining, converging, converged or unknown."""
    source: str
    """Source of the state: number, words or none."""
    state_file: Mapping[str, int | None] | None
    """Registry key -> mode before this collection changed it."""
    computer: str = ""
    """The host's own name. It is read once, and not again while users wait."""
    by_administrator: bool = False
    """True if the state file says that no run has taken the host out."""

    @property
    def present(self) -> bool:
        """True if Network Load Balancing is set up on the host."""
        return bool(self.interfaces)

    @property
    def rotation(self) -> PoolState:
        """Place in the rotation: in, out, draining or unknown."""
        return _ROTATION_BY_STATE.get(self.state, UNKNOWN)

    def as_rotation(self, name: str) -> Rotation:
        """Return the host's place in its load balancer pool, as the plan takes it."""
        rotation: Rotation = {"set": name, "method": "nlb", "state": self.rotation, "held": self.state_file is not None}
        if self.by_administrator:
            rotation["by_administrator"] = True
        return rotation

    def to_dict(self) -> BalancingFacts:
        """Return plain values for a result."""
        return {
            "present": self.present,
            "state": self.state,
            "source": self.source,
            "clusters": [
                {"address": interface.address, "starts_with_windows": bool(interface.mode)}
                for interface in self.interfaces
            ],
            "held": self.state_file is not None,
        }


def read(session: Session) -> Balancing:
    """Return whether Network Load Balancing is set up on a host, and its state."""
    interfaces = _read_interfaces(session)
    if not interfaces:
        return Balancing((), UNKNOWN, "none", None)
    computer = computer_name(session)
    state, source = _read_state(session, computer, interfaces)
    saved = read_entry(session, ROTATION)
    modes = _saved_modes(session, saved)
    return Balancing(interfaces, state, source, modes, computer, bool(saved and saved.get("by_administrator")))


def check_present(session: Session, balancing: Balancing, name: str | None) -> None:
    """Raise Refused if a member of a pool is to be controlled by Network Load Balancing but does not have it."""
    if not balancing.present:
        raise Refused(
            f"{session.host} is in the load balancer pool {name}, but Network Load Balancing is not set up on it",
            remedy=(
                "For another load balancer, use custom tasks (mailops_exchange_rotation: hook), or leave the server "
                "in rotation (mailops_exchange_rotation: none)."
            ),
        )


def leave(session: Session, timeout: float, *, by_administrator: bool = False) -> RotationResult:
    """Take the host out of the rotation, and make sure that nothing brings it back before ``join``.

    New connections are refused at once. Existing ones have ``timeout`` seconds to end by themselves, then they are
    closed. Raises Refused without Network Load Balancing, Unreadable for an unknown state, and WaitTimeout.

    ``by_administrator``: no run asks for it. The state file keeps who was first to take the host out.
    """
    before = _require_nlb(session)
    started_at = session.clock.now()
    changed = False

    # A mode of 0 may come from an interrupted run, so the state file takes precedence. Any other value is the original
    # one.
    saved_modes = before.state_file or {}
    original_modes: dict[str, int | None] = {}
    for interface in before.interfaces:
        original_modes[interface.key] = saved_modes.get(interface.key, 0) if interface.mode == 0 else interface.mode

    if before.rotation != IN:
        by_administrator = before.by_administrator or before.state_file is None
    if before.state_file != original_modes or before.by_administrator != by_administrator:
        saved: SavedRotation = {"interfaces": original_modes}
        if by_administrator:
            saved["by_administrator"] = True
        write_entries(session, {ROTATION: saved})
        changed = True

    for interface in before.interfaces:
        if interface.mode != 0:
            session.registry_set(interface.key, MODE_VALUE, 0)
            changed = True

    forced = False
    if before.rotation != OUT:
        changed = True
        if before.rotation == IN:
            _run_wlbs(session, before, "drainstop")
        try:
            _wait_for(session, before, OUT, "user connections to drain", timeout)
        except WaitTimeout:
            forced = True
            session.progress("the drain timed out; closing the remaining connections")
            _run_wlbs(session, before, "stop")
            _wait_for(session, before, OUT, "Network Load Balancing to stop", _QUICK_COMMAND_SECONDS)

    if before.state != "suspended":
        changed = True
        _run_wlbs(session, before, "suspend")
        _wait_for(session, before, OUT, "Network Load Balancing to be suspended", _QUICK_COMMAND_SECONDS)

    return {
        "changed": changed,
        "before": {"rotation": before.rotation},
        "after": {"rotation": OUT},
        "forced": forced,
        "seconds": round(session.clock.now() - started_at),
    }


def join(session: Session, timeout: float) -> RotationResult:
    """Put the host back into the rotation, and wait ``timeout`` seconds until its cluster has converged with it.

    Restores the value of ClusterModeOnStart that ``leave`` saved. Raises Refused, Unreadable, WaitTimeout.

    A host that ``leave`` has taken out also joins if its state is unknown, because the words for it are not sure.
    """
    before = _require_nlb(session, returning=True)
    started_at = session.clock.now()
    changed = False

    current_modes = {interface.key: interface.mode for interface in before.interfaces}
    for key, mode in (before.state_file or {}).items():
        if key in current_modes and current_modes[key] != mode:
            session.registry_set(key, MODE_VALUE, mode)
            changed = True

    if before.rotation != IN:
        changed = True
        if before.rotation in (OUT, UNKNOWN):
            # If nothing is suspended, the command says so and does nothing.
            _run_wlbs(session, before, "resume")
        _run_wlbs(session, before, "start")

    if before.state != "converged":
        try:
            _wait_for(session, before, "converged", "the cluster to converge", timeout)
        except WaitTimeout as error:
            raise WaitTimeout(
                f"{session.host} does not converge with its load-balancing cluster: {error.message}",
                remedy="Compare the settings of its hosts (`wlbs display` on each) and read their System logs (WLBS).",
                **error.details,
            ) from error

    if before.state_file is not None:
        write_entries(session, {ROTATION: None})
        changed = True

    return {
        "changed": changed,
        "before": {"rotation": before.rotation},
        "after": {"rotation": IN},
        "seconds": round(session.clock.now() - started_at),
    }


# -- reading


def _read_interfaces(session: Session) -> tuple[Interface, ...]:
    """Return the keys with a cluster's address. Others prove nothing, because Windows itself installs the driver."""
    tree = session.registry_read(trees=[PARAMETERS_KEY]).tree(PARAMETERS_KEY) or {}
    interfaces = []
    for subkey, values in sorted(tree.items()):
        address = values.value(ADDRESS_VALUE)
        if address not in (None, "0.0.0.0"):
            key = f"{PARAMETERS_KEY}\\{subkey}" if subkey else PARAMETERS_KEY
            interfaces.append(Interface(key, address, values.value(MODE_VALUE)))
    return tuple(interfaces)


def _read_state(session: Session, computer: str, interfaces: Sequence[Interface]) -> tuple[str, str]:
    """Return the state of the host in all of its clusters together, and the source of that state."""
    wmi_output, query_output = session.run_all([_WMI_STATUS_QUERY, f"{PROGRAM} query"])
    addresses = [interface.address for interface in interfaces]
    by_number = states_by_number(wmi_output.stdout, computer, addresses)
    if by_number is not None:
        return combined_state(by_number), "number"
    by_words = states_by_words(query_output.stdout, addresses)
    state = combined_state(by_words)
    return state, "none" if state == UNKNOWN else "words"


def states_by_number(text: str, computer: str, addresses: Sequence[str]) -> list[str] | None:
    """Return the state in each cluster by WMI's numbers, or None if any of them is missing. Pure.

    The status is correct only for the queried host itself (V, an example of Microsoft's), so other rows do not count.
    """
    records: list[dict[str, str]] = [{}]
    for name, value in re.findall(r"\b([A-Za-z]\w*)=([^\r\n]*)", text.replace("\0", ""), re.ASCII):
        if name in records[-1]:
            records.append({})
        records[-1][name] = value.strip()
    state_by_address: dict[str, str] = {}
    for record in records:
        name = record.get("ComputerName", "").partition(".")[0]
        if name.casefold() == computer.casefold() and record.get("StatusCode", "").isdecimal():
            address = record.get("Name", "").rpartition(":")[0]
            state_by_address[address] = load_data(_STATE_TABLES)["status"].get(int(record["StatusCode"]), UNKNOWN)
    return [state_by_address[address] for address in addresses] if set(addresses) <= set(state_by_address) else None


def states_by_words(text: str, addresses: Sequence[str]) -> list[str]:
    """Return the state in each cluster by the words of ``wlbs query``, ``unknown`` if none is recognised. Pure."""
    lines_by_address: dict[str, list[str]] = {address: [] for address in addresses}
    current_address = addresses[0] if len(addresses) == 1 else None
    for line in text.splitlines():
        current_address = next((address for address in addresses if _mentions_address(line, address)), current_address)
        if current_address is not None:
            lines_by_address[current_address].append(line)
    return [_state_of_lines(lines_by_address[address]) for address in addresses]


def _mentions_address(line: str, address: str) -> bool:
    """Return whether a line has this IP address, and not only a longer one that contains it."""
    return re.search(rf"(?<![\d.]){re.escape(address)}(?![\d])", line) is not None


def _state_of_lines(lines: Sequence[str]) -> str:
    """Return the state that the last telling line names, in any known language. Lines on past events do not count."""
    for line in reversed(lines):
        folded = line.casefold()
        for words in load_data(_STATE_TABLES)["words"].values():
            if any(word.casefold() in folded for word in words["history"]):
                break
            for state in _STATES_BY_PRECEDENCE:
                if any(word.casefold() in folded for word in words[state]):
                    return state
    return UNKNOWN


def combined_state(states: Sequence[str]) -> str:
    """Return one state for a host in several clusters: unknown wins, then any state that still accepts users. Pure."""
    for state in (UNKNOWN, "converging", "converged", "draining", "stopped", "suspended"):
        if state in states:
            return state
    return UNKNOWN


def _require_nlb(session: Session, *, returning: bool = False) -> Balancing:
    """Return the state. Raises Refused without NLB, and Unreadable if it is unknown, unless a run may undo its work."""
    balancing = read(session)
    if not balancing.present:
        raise Refused(
            f"Network Load Balancing is not set up on {session.host}",
            remedy="A pool behind another load balancer needs custom tasks: mailops_exchange_rotation: hook.",
        )
    if balancing.rotation == UNKNOWN and not (returning and balancing.state_file is not None):
        raise Unreadable(
            f"the state of {session.host} in its load-balancing cluster cannot be read", remedy=_UNKNOWN_STATE_REMEDY
        )
    return balancing


def _wait_for(session: Session, balancing: Balancing, wanted: str, what: str, timeout: float) -> None:
    """Wait for a state, or for a place in the rotation."""
    state = balancing.state

    def is_reached() -> bool | None:
        nonlocal state
        state, _unused = _read_state(session, balancing.computer, balancing.interfaces)
        return True if wanted in (state, _ROTATION_BY_STATE.get(state)) else None

    try:
        session.wait(is_reached, what=what, timeout=timeout)
    except WaitTimeout as error:
        if state == UNKNOWN:
            error.remedy = _UNKNOWN_STATE_REMEDY
        raise


# -- changing


def _run_wlbs(session: Session, balancing: Balancing, verb: str) -> None:
    """Run a command. Its exit codes are undocumented (U), so the callers read the state afterwards."""
    arguments = [verb] if len(balancing.interfaces) == 1 else [verb, "all", "local"]
    session.run(command(PROGRAM, *arguments), changes=True)


def _saved_modes(session: Session, saved: SavedRotation | None) -> dict[str, int | None] | None:
    if saved is None:
        return None
    try:
        modes = saved["interfaces"]
        if not all(isinstance(key, str) and (mode is None or isinstance(mode, int)) for key, mode in modes.items()):
            raise ValueError("no numbers")
    except (ValueError, TypeError, KeyError, AttributeError) as error:
        by_hand = f"set {MODE_VALUE} in {PARAMETERS_KEY} (1: it joins when Windows starts) manually"
        raise invalid_entry(session, ROTATION, by_hand) from error
    return dict(modes)
