# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The options that say which update is meant, and how its package is verified."""


class ModuleDocFragment:
    """Options O(update), O(catalogue) and O(verify)."""

    DOCUMENTATION = r"""
options:
  update:
    description:
      - Key of the update in the catalogue, for example V(exchange2003-sp2).
      - With Exchange 2013 and later, a security update release, such as V(exchange-2026-10-su), selects the package for
        the host's cumulative update. V(exchange-newest-su) selects the latest one for it.
    type: str
    required: true
"""

    CATALOGUE = r"""
options:
  catalogue:
    description:
      - YAML files on the control node with custom catalogue entries. Later files override earlier ones, and all of them
        override the built-in catalogue.
      - A file needs only the values that it adds or changes, usually the path, size and SHA-256 of the package, and a
        command line for unattended Setup.
      - An entry can also be a folder of packages downloaded from Microsoft. The collection identifies each update and
        verifies Microsoft's signature.
      - A relative path is looked up next to the inventory, then in the folder where C(ansible-playbook) was started,
        and finally in the C(files) folder of the role or playbook.
      - By default C(mailops_exchange_catalogue) of the task's host.
    type: list
    elements: path
    default: []
"""

    VERIFY = r"""
options:
  verify:
    description:
      - How the package is verified on the host. V(hash) compares its SHA-256 with the catalogue. V(size) compares only
        its size, for hosts that cannot compute a hash. Without a hash in the catalogue, V(hash) leaves the choice to
        C(package.verify).
      - By default C(mailops_exchange_verify_package), if that is set. Otherwise C(package.verify) in the catalogue.
    type: str
    choices:
      - hash
      - size
"""
