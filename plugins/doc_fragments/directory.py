# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The option of the modules that read the directory for a step."""


class ModuleDocFragment:
    """Option O(directory), where it may be left out, and the domain controllers that must show a preparation."""

    DOCUMENTATION = r"""
options:
  directory:
    description:
      - The domain controller to query. See M(mailops.exchange.directory_info).
      - By default C(mailops_exchange_directory).
    type: dict
    suboptions:
      uri:
        description:
          - Address of the domain controller, such as V(ldap://dc1.contoso.example), or V(ldaps://dc1.contoso.example)
            for TLS.
        type: str
      user:
        description:
          - Account that reads Active Directory, as C(name@domain) or C(DOMAIN\name). Defaults to the connection account
            of the task's host.
        type: str
      password:
        description:
          - Password of the account that reads Active Directory.
        type: str
      ca_file:
        description:
          - CA certificates to trust instead of the control node's, in PEM, DER or PKCS7 format.
        type: path
      validate_certs:
        description:
          - Whether to validate the certificate of the domain controller.
        type: bool
        default: true
      tls_minimum:
        description:
          - Minimum TLS version.
        type: str
        choices:
          - "1.0"
          - "1.1"
          - "1.2"
          - "1.3"
        default: "1.2"
      timeout:
        description:
          - Timeout for each operation, in seconds.
        type: int
        default: 30
"""

    CONTROLLERS = r"""
options:
  controllers:
    description:
      - Names of the domain controllers that must show Active Directory as prepared. By default
        C(mailops_exchange_directory_controllers), or else the schema master and the domain controllers in sites with
        Exchange.
    type: list
    elements: str
    default: []
  addresses:
    description:
      - Addresses of domain controllers that cannot be reached by name, keyed by name. The certificate must contain the
        name.
    type: dict
    default: {}
"""
