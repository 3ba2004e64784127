---
# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

# Cumulative updates of Exchange 2013 and later by the third part of their build, which no two of them share and which a
# security update leaves as it is. V: Microsoft's table of build numbers (microsoft/Get-ExchangeBuildNumber, 2026-08-19);
# SE CU1: Microsoft's post on its release, and CSS-Exchange (Get-ExchangeBuildVersionInformation.ps1, 2026-12).
# List only a build that a source gives for the update itself: a guessed one can drop its security update from a plan.
# fixes_until: the month of the last security update that it contains, if later ones were out at its release.
# An update that is newer than this table is identified by its medium, see `new` in cumulative_setup.yml.
# directory: what its preparation of Active Directory leaves there (schema: rangeUpper of ms-Exch-Schema-Version-Pt;
# organization and domain: objectVersion of the organisation and of Microsoft Exchange System Objects). V: Microsoft's
# document on preparing Active Directory, and its CSS-Exchange (Get-ExchangeBuildVersionInformation.ps1, 2026-04).
1497: {name: CU23, product: "2013", build: 15.0.1497.2, kb: KB4489622, date: 2019-06-18,
       directory: {schema: 15312, organization: 16133, domain: 13237}}
2375: {name: CU22, product: "2016", build: 15.1.2375.7, kb: KB5005333, date: 2021-09-28,
       directory: {schema: 15334, organization: 16222, domain: 13242}}
2507: {name: CU23, product: "2016", build: 15.1.2507.6, kb: KB5011155, date: 2022-04-20,
       directory: {schema: 15334, organization: 16223, domain: 13243}}
1118: {name: CU12, product: "2019", build: 15.2.1118.7, kb: KB5011156, date: 2022-04-20,
       directory: {schema: 17003, organization: 16760, domain: 13243}}
1258: {name: CU13, product: "2019", build: 15.2.1258.12, kb: KB5020999, date: 2023-05-03,
       directory: {schema: 17003, organization: 16761, domain: 13243}}
1544: {name: CU14, product: "2019", build: 15.2.1544.4, kb: KB5035606, date: 2024-02-13,
       directory: {schema: 17003, organization: 16762, domain: 13243}}
1748: {name: CU15, product: "2019", build: 15.2.1748.10, kb: KB5042461, date: 2025-02-10,
       directory: {schema: 17003, organization: 16763, domain: 13243}}
2562: {name: RTM, product: se, build: 15.2.2562.17, kb: KB5047155, date: 2025-07-01,
       directory: {schema: 17003, organization: 16763, domain: 13243}}
2956: {name: CU1, product: se, build: 15.2.2956.4, kb: KB5086984, date: 2026-12-10, fixes_until: 2026-10,
       directory: {schema: 17003, organization: 16764, domain: 13243}}
