# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Time limits that know their setting, so that the wait which reaches one can name it.

A plain number is a limit that nobody can raise. Arithmetic returns plain numbers, and these functions keep the name.
"""

from .clock import Clock


class Timeout(float):
    """Seconds that an operator can raise."""

    setting = ""
    """What raises them: the name of a setting, or a phrase for a task's option."""
    is_default = False
    """True if neither the site nor the task has chosen them."""
    whole: float | None = None
    """The limit of which they are the remainder."""

    @classmethod
    def of(cls, seconds: float, setting: str, *, is_default: bool = False) -> Timeout:
        """Return the seconds with their origin."""
        timeout = cls(seconds)
        timeout.setting = setting
        timeout.is_default = is_default
        return timeout


def is_default(timeout: float) -> bool:
    """Return whether a limit is the default of a setting, so that a wait may choose another one."""
    return isinstance(timeout, Timeout) and timeout.is_default


def with_seconds(timeout: float, seconds: float) -> float:
    """Return another limit that the same setting raises."""
    return Timeout.of(seconds, timeout.setting) if isinstance(timeout, Timeout) else seconds


def at_least(timeout: float, seconds: float) -> float:
    """Return a limit, or ``seconds`` if that is more."""
    return with_seconds(timeout, max(timeout, seconds))


def remainder(timeout: float, elapsed: float) -> float:
    """Return what is left of a limit, at least 0."""
    left = with_seconds(timeout, max(timeout - elapsed, 0.0))
    if isinstance(left, Timeout):
        left.whole = whole_limit(timeout)
    return left


def seconds_left(clock: Clock, started: float, timeout: float) -> float:
    """Return what is left of a limit that began at ``started``."""
    return remainder(timeout, clock.now() - started)


def whole_limit(timeout: float) -> float:
    """Return the limit as the operator has set it, even if only its remainder is given."""
    return (timeout.whole or timeout) if isinstance(timeout, Timeout) else timeout


def how_to_raise(timeout: float) -> str:
    """Return the end of the message for a limit that was reached, or "" if nothing raises it."""
    return f" (to wait longer, raise {timeout.setting})" if isinstance(timeout, Timeout) else ""


def if_only_slow(setting: str) -> str:
    """Return the end of the remedy for a host that has not responded in time. ``setting``: without its prefix."""
    return f"; if the host is only slow, raise mailops_exchange_{setting}"
