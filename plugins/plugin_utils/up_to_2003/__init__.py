# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Everything that only Exchange 5.5, 2000 and 2003 need.

This is the procedure of KB 328839. Its requirements have numbers such as G8, A10 and C2, which the comments here use;
``docs/development/kb328839.md`` lists them. A virtual server is a cluster group with Exchange.

* ``gates`` has the preflight checks, and ``rolling`` the planners;
* ``cluster`` reads and controls the Cluster service, and ``exchange`` installs, upgrades and saves state files;
* ``hosts/rpc`` is the connection to a Windows without WinRM;
* ``actions`` and ``facts`` have parts of modules, and ``exports`` lists what the code for all versions may use.
"""
