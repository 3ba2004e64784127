# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find restrictions on a command line that Ansible ignores, so that a run would do more than its operator means."""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from fnmatch import fnmatchcase
from typing import Any

from ..wording.lists import summarise_names
from ..wording.servers import same_server
from .run_checks import Problem, run_problem
from .spec import PREFIX, settings
from .values import is_blank, read


def unknown_connection(name: str) -> Problem:
    """Return the problem of a ``-c`` that names no plugin. The inventory's connection hides it from Ansible."""
    if "heck".startswith(name.lower()):
        return run_problem(f"Ansible reads -c{name} as the connection {name}", "For check mode, write --check.")
    return run_problem(f"The option -c has {name}, which is no connection plugin", "Correct it, or remove it.")


def missed_exclusions(
    patterns: Iterable[str], groups: Mapping[str, Sequence[str]], selected: Mapping[str, str]
) -> Iterator[Problem]:
    """Yield a problem for each exclusion that matches nothing, but is another spelling for a server of the run.

    ``groups``: those of the inventory. ``selected``: each server of the run -> its address.
    """
    for excluded in (pattern[1:] for pattern in patterns if pattern.startswith("!")):
        if any(fnmatchcase(name, excluded) for name in (*groups, *groups["all"])):
            continue
        meant = [
            host
            for host, address in selected.items()
            if _matches(host, excluded) or same_server(host, excluded) or same_server(address, excluded)
        ]
        meant += [name for name, hosts in groups.items() if _matches(name, excluded) and selected.keys() & hosts]
        if meant:
            yield run_problem(
                f"!{excluded} does not exclude {summarise_names(meant)}",
                f"Ansible needs the inventory's exact spelling: write {','.join(f'!{name}' for name in meant)}.",
            )


def _matches(name: str, pattern: str) -> bool:
    return fnmatchcase(name.casefold(), pattern.casefold())


def ignored_time(name: str, given: Any, in_force: str | None) -> Iterator[Problem]:
    """Yield a problem if an extra variable is an end of the window without its prefix, and the setting differs."""
    if is_blank(given):
        return
    value, mistakes = read(settings()[PREFIX + name], given)
    if mistakes or value != in_force:
        yield run_problem(
            f"The extra variable {name} is no setting, so the run would ignore that time",
            f"Write {PREFIX}{name}. If it is a variable of your own, give it another name.",
        )
