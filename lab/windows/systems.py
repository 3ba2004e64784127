# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Generations of Windows, for features that depend on them."""

#: Systems for Exchange 2013 and later; the last one runs only its management tools.
TODAY = ("server2012r2", "server2016", "server2019", "server2022", "server2025", "windows11")
SINCE_2003 = ("server2003", *TODAY)
#: Client systems, which are no servers.
DESKS = frozenset({"windows11"})
