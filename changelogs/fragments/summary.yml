# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
release_summary: |
  A month can run by itself, from a systemd timer or an AWX schedule, in a recurring maintenance window. A run proves the
  result of Windows updates and custom tasks before it ends with 0, and an approval also covers packages and custom tasks.
  Playbooks can follow each other in a ``site.yml``. A server spends less time in maintenance mode.

  This release finishes an update that 1.1.0 has begun, and approved plans stay approved. After the upgrade:

  * Use ansible-core 2.18.1 or later, and read the security fixes.
  * AWX: rerun the playbook ``awx``, and rebuild the execution environment.
  * Run ``preflight``. ``windows-updates`` now needs 5000 MB more on the system drive, and custom tasks that could leave a
    server in maintenance mode are refused.

  It has not yet updated a real Windows or Exchange server.
