---
# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
namespace: mailops
name: exchange
version: 1.0.0
readme: README.md
authors:
  - the mailops.exchange contributors
description: >-
  Brings updates onto whole estates of Exchange, with the least outage and a record: security and cumulative updates onto
  Exchange 2013 to Subscription Edition with their availability groups, service packs and hotfixes onto 5.5, 2000 and 2003.
  Driven from a Linux control node; nothing is installed on the servers
license:
  - GPL-3.0-or-later
tags:
  - windows
  - infrastructure
  - application
  - exchange
  - email
  - cluster
  - winrm
dependencies: {}
# Galaxy wants an address; who publishes a build puts in where the sources are.
repository: https://git.example.org/mailops/exchange
build_ignore:
  - .ansible
  - .cache
  - .ci
  - .coverage*
  - .git
  - .github
  - .gitignore
  - .hypothesis
  - .mypy_cache
  - .pytest_cache
  - .ruff_cache
  - .venv
  - ansible.cfg
  - build
  - changelogs/.plugin-cache.yaml
  - collections
  - extensions
  - mailops-exchange-record
  - playbooks/collections
  - tests
  - "*.tar.gz"
