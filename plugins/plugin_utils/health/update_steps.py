# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the steps of a server's update mean for its health record. Pure."""

from collections.abc import Mapping, Sequence
from dataclasses import replace

from ..formats.host import ServiceFacts
from ..rolling.data_format import Step
from ..updates.versions import build_numbers
from .comparison import Problems
from .record import Baseline, HealthRecord, Phase, is_of_this_month


def record_for_update(
    earlier: HealthRecord, inherited: Problems, steps: Sequence[Step], before: Baseline
) -> HealthRecord:
    """Return the record of an update that begins. ``inherited``: the problems that are left of the ``earlier`` one."""
    packages = [step for step in steps if step["step"] == "install_update" and not step.get("tasks")]
    has_new_package = any(step["before"] != step["after"] for step in packages)
    keys = updates_in(steps)
    was_in_pool = any(step["step"] == "leave_rotation" for step in steps)
    record = HealthRecord(
        Phase.BEFORE_UPDATE,
        before,
        updates=keys,
        reinstallable=_ends_with_security_update(packages),
        is_reinstalled=installs_again(steps),
        accepted=earlier.accepted,
        kept_out=None if was_in_pool else earlier.kept_out,
        services_due=before.ran,
    )

    is_second_attempt = earlier.phase is Phase.RESCUED or has_new_package
    if is_second_attempt and keys and set(keys) <= set(earlier.updates):
        return replace(record, updates=earlier.updates)
    things = {aspect: list(problems) for aspect, problems in inherited.items()}
    is_recent = is_of_this_month(earlier.before.at, before.at or 0)
    if has_new_package or not (inherited or is_recent or earlier.due):
        return replace(record, accepted=things)
    return replace(record, updates=sorted({*earlier.updates, *keys}), older=earlier.older if is_recent else things)


def updates_in(steps: Sequence[Step]) -> list[str]:
    """Return the keys of the updates that these steps install."""
    return [step["object"] for step in steps if step["step"] == "install_update"]


def services_stopped_by(steps: Sequence[Step]) -> list[str]:
    """Return the services that these steps stop, and start again."""
    return [name for step in steps if step["step"] == "stop_services" for name in step["after"].get("services") or ()]


def manual_services(services: Mapping[str, ServiceFacts]) -> list[str]:
    """Return the services that run, although Windows does not start them."""
    return [
        name for name, its in services.items() if (its.get("state"), its.get("start_type")) == ("running", "manual")
    ]


def installs_again(steps: Sequence[Step]) -> bool:
    """Return whether these are the steps of the playbook reinstall."""
    return any(step.get("again") for step in steps)


def binds_virtual_server(steps: Sequence[Step]) -> bool:
    """Return whether these steps keep a virtual server from running on a node that has not had them."""
    installations = [step for step in steps if step["step"] == "install_update"]
    if any(step["before"].get("service_pack") != step["after"].get("service_pack") for step in installations):
        return True
    return any(step.get("upgrades") or step["step"] == "upgrade_virtual_server" for step in steps)


def _ends_with_security_update(packages: Sequence[Step]) -> bool:
    """Return whether the last step that raises the build of Exchange keeps its cumulative update."""
    builds = [
        (build_numbers(step["before"].get("build")), build_numbers(step["after"].get("build"))) for step in packages
    ]
    raised = [(before, after) for before, after in builds if before != after]
    return any(before[:3] == after[:3] for before, after in raised[-1:])
