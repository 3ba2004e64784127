---
# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

# Errors that appear in the event logs after a healthy restart, and need not be reported. ``sources``: names in WMI and in the log
# itself; ``about``: a text that the entry must contain, if the same number can have another meaning; ``service``: a
# service whose display name on the host counts like ``about``, because that name is translated.

- # Exchange queries its own account before the domain's services respond. Logged when a server restarts [V, KB 2025528]
  sources: [MSExchange ADAccess, MSExchangeADAccess]
  ids: [2501, 2604]
- # Taking the server offline and online again ends this service, which starts again by itself: by design since Exchange 2013
  # CU6 [V, learn.microsoft.com: Event 7031 when you run Exchange maintenance scripts, KB 4043629]
  sources: [Service Control Manager]
  ids: [7031]
  about: Frontend Transport
  # In German "Microsoft Exchange-Front-End-Transport" [V, Microsoft's German page on legacy transport agents]
  service: MSExchangeFrontEndTransport
- # A counter of a process that has ended, mostly harmless [V, Microsoft's support blog: Not all 106 are created equal]
  sources: [MSExchange Common]
  ids: [106]
- # By design: Windows retries with other parameters [V, KB 4022522]
  sources: [DCOM, Microsoft-Windows-DistributedCOM]
  ids: [10016]
- # Secure Boot's new certificates are not in the firmware yet: at each start, on most servers with those of 2011 [V, KB 5016061]
  sources: [TPM-WMI, Microsoft-Windows-TPM-WMI]
  ids: [1801]
- # Counters of a service that is not running at that moment, because it starts on demand [V that it is logged, R when]
  sources: [Perflib, Microsoft-Windows-Perflib]
  ids: [1008]
  about: BITS
