# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The krb5.conf that an earlier release has written."""

EARLIER = """\
# Read beside /etc/krb5.conf by the runs whose inventory lies here.
[realms]
CONTOSO.EXAMPLE = {
  kdc = dc1.contoso.example
}
[domain_realm]
.contoso.example = CONTOSO.EXAMPLE
contoso.example = CONTOSO.EXAMPLE
"""
