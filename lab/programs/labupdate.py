# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The lab's own program ``labupdate``, which the task files in lab/hooks call. No real Windows has it.

``labupdate searched|downloaded|installed ARGUMENTS`` stands in for win_updates, with its arguments as JSON in Base64.
``labupdate tool KEY`` stands in for a site's own tool, and ``labupdate needs KEY`` for its check.
"""

import base64
import json

from ..shell.call import Call, program
from ..windows.systems import TODAY


@program("labupdate", changing=lambda argv: not {"searched", "needs"} & {*argv[:1]}, systems=TODAY)
def labupdate(call: Call) -> int:
    """Write the result as JSON, and return 0 unless the tool has failed."""
    client = call.host.more.update_client
    if client is None or len(call.argv) != 2:
        return 2
    what, argument = call.argv
    if what == "tool":
        return 0 if client.run_tool(argument) else 1
    if what == "needs":
        named = call.host.name in call.world.estate["tools"].get(argument, ())
        call.line(json.dumps(named and argument not in client.installed))
    else:
        call.line(json.dumps(client.call(json.loads(base64.b64decode(argument)))))
    return 0
