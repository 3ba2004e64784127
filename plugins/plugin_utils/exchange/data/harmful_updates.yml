---
# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

# Updates of Windows and of Exchange that harm Exchange. Custom entries are added below `harmful` in a catalogue file.
#   harm       effect, as the end of a sentence that begins with the server
#   updates    article of each such update -> from: the build with the fault, if known; until: the first build without it;
#              repaired_by: the article that brings that build
#              Builds of Windows have two numbers (20348.5870), those of Exchange four. Quote them: otherwise YAML reads
#              20348.5870 as a number, and drops the last 0.
#   meanwhile  workaround until then. registry: where the run can see whether it has been applied. Advise none that
#              weakens a protection: nothing recalls a release when that advice has aged
# V: Microsoft's posts on these updates; from of KB5126655: its Security Update Guide.
rpc-endpoint-mapper-2026-10:
  harm: >-
    loses databases about a day after each restart: its RPC endpoint mapper keeps only 512 contexts (MapiExceptionMdbOffline,
    ec=1142), queues grow, and databases cannot be switched over before the update
  updates:
    KB5126646: {from: "26100.33650", until: "26100.33822", repaired_by: KB5131080}
    KB5126655: {from: "20348.5761", until: "20348.5870", repaired_by: KB5131090}
    KB5126651: {until: "17763.9487", repaired_by: KB5131085}
    KB5126868: {until: "14393.9688", repaired_by: KB5131291}
  meanwhile:
    # The registry value weakens the protection against CVE-2026-96300, so the run only recognizes it.
    do: follow Microsoft's current post on this problem, which advises against removing the update
    registry: {key: 'HKLM\SOFTWARE\Microsoft\Rpc', value: EpmapSavedContextCap, data: 65536}
published-calendars-2026-08:
  harm: returns HTTP 500 when someone opens a published calendar (.ics)
  updates:
    KB5121573: {from: 15.2.2562.46, until: 15.2.2562.56, repaired_by: KB5128895}
    KB5121574: {from: 15.2.1748.49, until: 15.2.1748.55, repaired_by: KB5128896}
    KB5121575: {from: 15.2.1544.44, until: 15.2.1544.50, repaired_by: KB5128897}
    KB5121576: {from: 15.1.2507.72, until: 15.1.2507.77, repaired_by: KB5128898}
