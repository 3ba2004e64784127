# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Mail by SMTP. Exchange 2000 and 2003 take it by the SMTP service of Windows, 5.5 by its Internet Mail Service.
service: {"5.5": MSExchangeIMC, "2000": SMTPSVC, "2003": SMTPSVC}
# The resource of a virtual server that takes mail [V, KB 810860 names the kind].
resource: Microsoft Exchange SMTP Server Instance
# A message that was taken is a file of the queue's folder until it is delivered [V, KB 321757 and Windows IT Pro
# InstantDoc 39826 for 2000 and 2003; Q197792 for 5.5]. The names of the files: NTFS_*.EML [V, the same]; on 5.5 [R].
folder: {"5.5": 'imcdata\In', "2000": 'Mailroot\vsi 1\Queue', "2003": 'Mailroot\vsi 1\Queue'}
file: {"5.5": "{number}", "2000": "NTFS_{number}.EML", "2003": "NTFS_{number}.EML"}
# Seconds until a message is delivered, and until a server that did not run then tries again [R]. pickup: between two looks
# into the Pickup folder [V, Microsoft's "Pickup directory and Replay directory"; up to Exchange 2003 R].
seconds: {pickup: 5, deliver: 2, again: 60, tries: 10}
# Since Exchange 2013: seconds until each further try of a deferred message. A database's queue and a single message wait five
# minutes; an Edge Transport server makes four short tries, and then one every ten minutes [V, Microsoft's "Message retry,
# resubmit, and expiration intervals"; Set-MalwareFilteringServer]. The lab gives up after an hour.
retries:
  mailbox: [300, 300, 300, 300, 300, 300, 300, 300, 300, 300, 300, 300]
  edge: [60, 60, 60, 60, 600, 600, 600, 600, 600, 600]
# What the service says: captured in many public sessions with it [V]; of 5.5 [R].
banner:
  "5.5": "{host} ESMTP Server (Microsoft Exchange Internet Mail Service 5.5.{build}.0) ready"
  "2000": "{host} Microsoft ESMTP MAIL Service, Version: 5.0.2195.6713 ready at  {date}"
  "2003": "{host} Microsoft ESMTP MAIL Service, Version: 6.0.3790.3959 ready at  {date}"
  # Since Exchange 2013 the same for all [V].
  today: "{host} Microsoft ESMTP MAIL Service ready at {date}"
