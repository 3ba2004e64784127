# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The handlers of a user's play run after its tasks, unless a hook may have notified one."""

from pathlib import Path
from typing import Any

import pytest

from ansible_collections.mailops.exchange.tests.support.estates.for_recovery import bench_with_short_setups
from ansible_collections.mailops.exchange.tests.support.playbooks.hook_tasks import printed
from ansible_collections.mailops.exchange.tests.support.playbooks.own_plays import ESTATES, playbook, problems, say
from ansible_collections.mailops.exchange.tests.support.playbooks.rehearsal import write

ROLE = "exchange2003_server"


def notifying(word: str, handler: str) -> dict[str, Any]:
    return {**say(word), "changed_when": True, "notify": handler}


@pytest.mark.parametrize(
    ("hook", "in_play", "order"),
    [
        pytest.param(say("hook"), False, "mute hook after unmute", id="no notify"),
        pytest.param(say("hook"), True, "mute hook after unmute", id="a hook of the play"),
        pytest.param(notifying("hook", "restart"), False, "mute hook restart unmute after", id="notify"),
    ],
)
def test_when_the_handlers_run(tmp_path: Path, hook: dict[str, Any], in_play: bool, order: str) -> None:
    hooks = {"mailops_exchange_hooks": {"before_installation": str(write(tmp_path, "hook.yml", [hook]))}}
    tasks = [notifying("mute", "unmute"), {"import_role": {"name": f"mailops.exchange.{ROLE}"}}, say("after")]
    handlers = [{"name": name, **say(name)} for name in ("restart", "unmute")]
    own = playbook(tmp_path, ROLE, roles=[], tasks=tasks, handlers=handlers, vars=hooks if in_play else {})
    with bench_with_short_setups(tmp_path, ESTATES[ROLE]) as lab:
        run = lab.run(own, extra={} if in_play else hooks)
        assert run.status == 0, problems(run)
        assert [line.split()[0] for line in printed(run, "did")] == order.split(), problems(run)
