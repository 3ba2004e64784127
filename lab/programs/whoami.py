# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The program ``whoami``, which shows the account of the caller.

Arguments: [V] Microsoft's reference. Only those whose output is not translated are simulated. In lower case: [V, the
example there].
"""

from ..shell.call import Call, program
from ..windows import identities
from ..windows.environment import SYSTEM, is_system
from ..windows.systems import SINCE_2003


@program("whoami", systems=SINCE_2003)
def whoami(call: Call) -> int:
    """Run ``whoami [/user|/groups /fo csv /nh]``. Of the groups, only the domain's identifiers are simulated."""
    user = SYSTEM if is_system(call.context.user) else call.context.user
    words = [word.lower() for word in call.argv]
    if words == ["/groups", "/fo", "csv", "/nh"]:
        domain = identities.sid_text(identities.domain_sid(call.world.prefix))
        for number in call.context.account.groups if call.context.account else ():
            call.line(f'"","","{domain}-{number}",""')
        return 0
    if words not in ([], ["/user", "/fo", "csv", "/nh"]):
        call.complain(call.text("whoami.syntax"))
        return 1
    sid = identities.SYSTEM if user == SYSTEM else identities.account_sid(call.world, user)
    call.line(f'"{user.lower()}","{sid}"' if words else user.lower())
    return 0
