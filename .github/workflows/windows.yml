---
# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
#
# The conformance tests against the hosted Windows runners. Ansible runs in WSL, and reaches the runner itself as an
# administrator that is created for it, as in the workflow of the collection lowlydba.sqlserver: WSL 1 shares the network of
# Windows, so the address is 127.0.0.1. That workflow logs on by Basic over HTTPS. This one uses NTLM over HTTP, because the
# collection's encryption of messages is to be tested.
name: Windows

"on":
  push:
    branches: [main]
  schedule:
    - cron: "43 3 * * 1"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  conformance:
    strategy:
      fail-fast: false
      matrix:
        os: [windows-2022, windows-2025]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 60
    # Remove this when the job has passed once.
    continue-on-error: true
    env:
      # The variables that WSL sees; /p translates a path.
      WSLENV: CONFORMANCE_PASSWORD:GITHUB_WORKSPACE/p:GITHUB_STEP_SUMMARY/p
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false

      - uses: Vampire/setup-wsl@4c48163d9f981914dd8caa0fc335fe19cca5bff4 # v7.2.0
        with:
          distribution: Ubuntu-24.04
          wsl-version: 1
          additional-packages: git make python3 python3-venv wixl

      - name: Create an administrator, and enable WinRM
        shell: powershell
        run: |
          $password = 'Aa1-' + [guid]::NewGuid().ToString('N')
          "::add-mask::$password"
          Add-Content -LiteralPath $env:GITHUB_ENV -Value "CONFORMANCE_PASSWORD=$password"
          $null = New-LocalUser -Name conformance -Password (ConvertTo-SecureString $password -AsPlainText -Force)
          Add-LocalGroupMember -SID S-1-5-32-544 -Member conformance
          Enable-PSRemoting -Force -SkipNetworkProfileCheck
          # Without this, a local account is no administrator over the network.
          $policies = 'HKLM:\SOFTWARE\Microsoft\Windows\CurrentVersion\Policies\System'
          Set-ItemProperty -LiteralPath $policies -Name LocalAccountTokenFilterPolicy -Type DWord -Value 1

      # Configure-System.ps1 of actions/runner-images has disabled both. Its policy against automatic updates stays.
      - name: Allow a search for Windows updates
        shell: powershell
        run: |
          Set-Service -Name wuauserv -StartupType Manual
          $policy = 'HKLM:\SOFTWARE\Policies\Microsoft\Windows\WindowsUpdate'
          foreach ($name in 'DoNotConnectToWindowsUpdateInternetLocations', 'DisableWindowsUpdateAccess') {
            Set-ItemProperty -LiteralPath $policy -Name $name -Type DWord -Value 0
          }
          Restart-Service -Name wuauserv

      # In a clone, because the checkout on Windows has other line ends, and no executable files.
      - name: Run the conformance tests
        shell: wsl-bash {0}
        run: |
          git config --global --add safe.directory '*'
          git clone --quiet "$GITHUB_WORKSPACE" ~/collection
          # Ubuntu 24.04 has an older Python.
          python3 -m venv ~/uv
          ~/uv/bin/pip install --quiet --require-hashes -r ~/collection/requirements/uv.txt
          ~/uv/bin/uv python install "$(cat ~/collection/.python-version)"
          cat >~/runner.yml <<END
          all:
            hosts:
              runner:
                ansible_host: 127.0.0.1
                ansible_connection: psrp
                ansible_psrp_protocol: http
                ansible_psrp_auth: ntlm
                ansible_user: conformance
                ansible_password: "{{ lookup('env', 'CONFORMANCE_PASSWORD') }}"
          END
          make -C ~/collection conformance INVENTORY="$HOME/runner.yml" OUT="$GITHUB_WORKSPACE/build/conformance" </dev/null

      - name: Show the page
        if: ${{ !cancelled() && hashFiles('build/conformance/conformance.md') != '' }}
        shell: wsl-bash {0}
        run: cat "$GITHUB_WORKSPACE/build/conformance/conformance.md" >>"$GITHUB_STEP_SUMMARY"

      - uses: actions/upload-artifact@cf430e030ddbb5b0abf93d22962f4752f3646cd9 # v7.0.2
        if: ${{ !cancelled() }}
        with:
          name: conformance-${{ matrix.os }}
          path: build/conformance
