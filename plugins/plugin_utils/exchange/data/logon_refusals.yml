# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Why Active Directory refuses a logon over LDAP: the number behind "data" in the text of its answer (80090308: LdapErr:
# DSID-0C090334, comment: AcceptSecurityContext error, data 52e, vece), which is a Win32 error in hexadecimal
# (winerror.h: 525 is ERROR_NO_SUCH_USER 1317, and so on) [V, and widely quoted for this answer].
# about: what has to be corrected. name: the user or the password that was given; account: the account in the domain;
# circumstances: when and from where it may log on, which may not apply to a job on another computer.
# by_kerberos: a logon by Kerberos would be accepted, so the message says why there was none.
"525": {about: name, why: there is no such account}
"52e": {about: name, why: "the password is wrong, or there is no such account"}
# V: of members of Protected Users every logon but Kerberos' is refused so; winerror.h: 1327, an account restriction.
"52f":
  about: circumstances
  why: a restriction allows it only Kerberos, as for members of Protected Users
  remedy: >-
    Use ldap:// and the domain controller's FQDN, without ca_file (mailops_exchange_directory, uri), which logs on with
    Kerberos, or specify an unrestricted read-only account.
  by_kerberos: true
"530": {about: circumstances, why: it may not log on at this hour}
"531":
  about: circumstances
  why: it may not log on from this computer
  remedy: Allow it there (Log On To, userWorkstations), or specify an account without this restriction.
"532": {about: account, why: its password has expired}
"533": {about: account, why: it is disabled}
# V: a read-only domain controller of Samba answers so (winerror.h: 1359, an internal error).
"54f":
  about: circumstances
  why: this domain controller is read-only, has not cached the password, and cannot reach a writable one
  remedy: Specify a writable domain controller (mailops_exchange_directory, uri).
"701": {about: account, why: it has expired}
"773": {about: account, why: its password has to be changed at the next logon}
"775": {about: account, why: it is locked out}
