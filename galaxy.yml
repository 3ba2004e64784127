---
# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
namespace: mailops
name: exchange
version: 4.0.0
readme: README.md
authors:
  - the mailops.exchange contributors
description: >-
  Rolling security, cumulative and Windows updates for Exchange 2013 to Subscription Edition, and service packs for 5.5,
  2000 and 2003. DAG-aware, resumable and agentless, with preflight checks and a change record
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
  - .git-blame-ignore-revs
  - .gitattributes
  - .github
  - .gitignore
  - .hypothesis
  - .mypy_cache
  - .pytest_cache
  - .python-version
  - .ruff_cache
  - .venv
  - "*.vault-password"
  - ansible.cfg
  - build
  - changelogs/.plugin-cache.yaml
  - collections
  - extensions
  - mailops-exchange-record
  - playbooks/collections
  - tests
  - venv
  - wheels
  - "*.tar.gz"
