---
# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

# Workarounds that administrators have to remove once an update has repaired the problem, because no update removes them.
# List no protection here, such as a mitigation: a later vulnerability can need it again, and nothing recalls a release.
# V: Microsoft's posts on the security updates of 2026, and KB5127092.
#   since  the first repaired build of each cumulative update; newer cumulative updates contain the repair, too. Empty if
#          the problem was repaired elsewhere
#   why    the harm that it does if it remains
#   do     the command that removes it
overrides:
  DisableBlockSharedAndUserMailboxHeaders:
    since: [15.1.2507.73, 15.2.1544.46, 15.2.1748.51, 15.2.2562.49]
    why: it was against wrapper messages in the inboxes of shared mailboxes, which the updates since September 2026 prevent
    do: Remove-SettingOverride DisableBlockSharedAndUserMailboxHeaders
  EnableRouteThroughMSGraphFeature:
    parameter: enabled=false
    since: []
    why: free/busy of delegates works over Graph again
    do: Set-SettingOverride -Identity EnableRouteThroughMSGraphFeature -Parameters "Enabled=True"
