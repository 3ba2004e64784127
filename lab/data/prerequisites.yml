# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# What a server with Exchange 2013 or later has beside it, because setup asks for it.
# Release of .NET Framework 4.8 and 4.7.2 [V, Microsoft's document on installed versions].
framework: {key: 'HKLM\SOFTWARE\Microsoft\NET Framework Setup\NDP\v4\Full', release: 528449, older: 461814}
# Keys of programs, each with its version, and files in System32 [V, public installation scripts; published setup logs].
keys:
  vc14: ['HKLM\SOFTWARE\WOW6432Node\Microsoft\VisualStudio\14.0\VC\Runtimes\x64', v14.52.37025.00]
  ucma: ['HKLM\SOFTWARE\Microsoft\UCMA\{902F4F35-D5DC-4363-8671-D5EF0D26C21D}', 5.0.8308.0]
  url_rewrite: ['HKLM\SOFTWARE\Microsoft\IIS Extensions\URL Rewrite', 7.2.1993]
files: {vc2012: msvcr110.dll, vc2013: msvcr120.dll, cluster_tool: cluster.exe, vc14: vcruntime140.dll}
versions: {vc14: 14.52.37025.0}
# From SE CU1 on, setup asks for Visual C++ v14, and no longer for these [V, the vendor's post on CU1; its CSS-Exchange].
since_cu1: {asked: [vc14], dropped: [vc2013, ucma]}
# Not on an Edge Transport server [V], nor with the management tools alone [V for vc2013, I for the others].
not_on: {edge: &without [vc2013, ucma, url_rewrite, cluster_tool], tools: *without}
# Folders of Unified Messaging [V, the vendor's check before a setup].
speech: {of: ["2013", "2016"], folders: ['UnifiedMessaging\Grammars', 'UnifiedMessaging\Prompts']}
# What Windows Installer knows: packed code -> name and package [V, scripts that look there for the version of Exchange;
# the language pack's code: a published setup log; names of packages: R].
installer: HKLM\SOFTWARE\Microsoft\Windows\CurrentVersion\Installer\UserData\S-1-5-18\Products
products:
  AE1D439464EB1B8488741FFA028E291C: {of: ["2013"], name: Microsoft Exchange Server, package: 3f1a2b.msi}
  442189DC8B9EA5040962A6BED9EC1F1F: {of: ["2016", "2019", se], name: Microsoft Exchange Server, package: 3f1a2b.msi}
  4606E1251B4BCBC4409052DA968710AF: {name: Microsoft Exchange Server Language Pack - English, package: 3f1a31.msi}
  1926E8D15D0BCE53481466615F760A7F: {name: Microsoft Visual C++ 2010 x64 Redistributable, package: 1c02.msi}
# Rules of setup [V, published setup logs; UCMA: Microsoft's page on it] with what it says [R]: for what is missing, and for
# services that do not run. Without Visual C++ 2012 a step of an Edge Transport server fails [V], and no rule looks for it.
rules:
  framework: [MinimumFrameworkNotInstalled, This computer requires a newer version of .NET Framework.]
  vc2013: [VC2013RedistDependencyRequirement, Visual C++ 2013 Redistributable Package is required.]
  vc14: [VCRedistDependencyRequirement, Visual C++ v14 Redistributable Package is required.]  # its name: U
  ucma: [UcmaRedistMsi, "This computer requires the Microsoft Unified Communications Managed API 4.0, Core Runtime 64-bit."]
  url_rewrite: [IISURLRewriteNotInstalled, The IIS URL Rewrite Module is required.]
  cluster_tool: [RsatClusteringCmdInterfaceInstalled, The Windows component RSAT-Clustering-CmdInterface isn't installed.]
services:
  MSDTC: [MSDTCStopped, The Microsoft Distributed Transaction Coordinator service isn't running.]
