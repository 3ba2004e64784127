---
# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
#
# The release check, an hour of `make explore`, and the sanity test that needs GitHub.
name: Nightly

"on":
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch:
    inputs:
      seed:
        description: Seed of make explore. By default a random one.
        type: string

permissions:
  contents: read

jobs:
  check:
    strategy:
      fail-fast: false
      matrix:
        target: [release-check, explore, pylint]
    uses: ./.github/workflows/make.yml
    with:
      target: ${{ matrix.target }}
      minutes: 360
      peers: ${{ matrix.target == 'release-check' }}
      seed: ${{ inputs.seed || '' }}
