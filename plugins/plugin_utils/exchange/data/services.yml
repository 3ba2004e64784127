---
# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

# Services that belong to Exchange or that it needs, by short name.
#   of        products that have it
#   evidence  its presence proves that Exchange is installed (the Setup key in the registry can survive a
#             removal: V, KB text)
#   edition   its presence tells the edition
# Names: V where the source is named, else R. Daugherty: Monitoring and Managing Microsoft Exchange 2000 Server, table 5.1.

MSExchangeSA: {of: ["5.5", "2000", "2003"], evidence: true}    # V: bb124644
MSExchangeIS: {of: ["5.5", "2000", "2003"], evidence: true}    # V: bb124644
MSExchangeMTA: {of: ["5.5", "2000", "2003"]}                   # V: bb124644
MSExchangeDS: {of: ["5.5"]}                                    # V: Q290651
MSExchangeIMC: {of: ["5.5"]}                                   # V: Q140184
MSExchangeKMS: {of: ["5.5", "2000"]}                           # V: Q290226
MSExchangeMCA: {of: ["5.5"]}                                   # V: Q244586, as the source of its events
MSExchangeES: {of: ["5.5", "2000", "2003"]}                    # V: bb124644
MSExchangeMGMT: {of: ["2003"]}                                 # V: bb123629
MSExchangeSRS: {of: ["2000", "2003"]}                          # V: bb124673
MSExchangeCoCo: {of: ["5.5", "2000", "2003"]}                  # V: bb124644, Q196305
MSExchangeGWRtr: {of: ["5.5", "2000", "2003"]}                 # V: Q196305. LME-GWISE needs it: bb124644
LME-GWISE: {of: ["5.5", "2000", "2003"]}                       # V: bb124644, Q196305
LME-NOTES: {of: ["5.5", "2000", "2003"]}                       # V: bb124644, Q196305
MSExchangeCCMC: {of: ["5.5", "2000"]}                          # V: Daugherty
MSExchangeCalCon: {of: ["2000", "2003"]}                       # V: bb124644
RESvc: {of: ["2000", "2003"]}                                  # V: bb124644
POP3Svc: {of: ["2000", "2003"]}                                # V: bb124644
IMAP4Svc: {of: ["2000", "2003"]}                               # V: bb124644
NntpSvc: {of: ["2000", "2003"]}                                # V: bb124644
SMTPSVC: {of: ["2000", "2003"]}                                # V: bb124644
W3SVC: {of: ["5.5", "2000", "2003"]}                           # V: bb124644
IISADMIN: {of: ["5.5", "2000", "2003"]}                        # V: bb124644
MSSEARCH: {of: ["2000", "2003"]}                               # V: bb124644
MSADC: {of: ["2000", "2003"]}                                  # R: service of the Active Directory Connector
# Exchange 2000 Conferencing Server, which the article applies to (V: KB 328839).
MSExchangeCONF: {of: ["2000"], edition: conferencing}          # V: Daugherty
MSExConfMCU: {of: ["2000"], edition: conferencing}             # U: "Microsoft Exchange T.120 MCU"
