# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Names that Windows gives in its own language.
# Names of Exchange's stores and of the system state in German and Italian: [R]. They are how NTBackup and Exchange
# call them there.
# Well-known accounts and groups: [V, Microsoft's list of well-known identifiers]; German: [R]; Italian ones that are missing
# here are printed in English.
# quorum group: Clustergruppe [V, a monitoring sensor's documentation]; the other German and Italian names: [U].
# check_passed, the result of Test-ReplicationHealth in German: [V, Checkmk's check msexch_replhealth]; check_failed: [U].
# MSExchangeFrontEndTransport, that service's display name: [V, Microsoft's German page on legacy transport agents].
# service_ended, event 7031: English [V, KB 4043629], German [R].
en: {cluster_ip: Cluster IP Address, cluster_name: Cluster Name, disk: "Disk {letter}:", msdtc: MSDTC,
     quorum_group: Cluster Group, system_state: System State, storage_group: First Storage Group,
     mailbox_store: "Mailbox Store ({server})", public_store: "Public Folder Store ({server})", directory_store: Directory,
     administrators: Administrators, administrator: Administrator, users: Users, domain_users: Domain Users,
     builtin: BUILTIN, authority: NT AUTHORITY, services: NT SERVICE, packages: APPLICATION PACKAGE AUTHORITY,
     system: SYSTEM, everyone: Everyone, creator_owner: CREATOR OWNER, authenticated_users: Authenticated Users,
     local_service: LOCAL SERVICE, network_service: NETWORK SERVICE, trusted_installer: TrustedInstaller,
     all_packages: ALL APPLICATION PACKAGES, all_restricted_packages: ALL RESTRICTED APPLICATION PACKAGES,
     check_passed: Passed, check_failed: "*FAILED*",
     service_ended: "The {service} service terminated unexpectedly. It has done this 1 time(s)."}
de: {cluster_ip: Cluster-IP-Adresse, cluster_name: Clustername, disk: "Datenträger {letter}:", msdtc: MSDTC,
     quorum_group: Clustergruppe, system_state: Systemstatus, storage_group: Erste Speichergruppe,
     mailbox_store: "Postfachspeicher ({server})", public_store: "Informationsspeicher für Öffentliche Ordner ({server})",
     administrators: Administratoren, administrator: Administrator, users: Benutzer, domain_users: Domänen-Benutzer,
     builtin: VORDEFINIERT, authority: NT-AUTORITÄT, everyone: Jeder, creator_owner: ERSTELLER-BESITZER,
     authenticated_users: Authentifizierte Benutzer, local_service: Lokaler Dienst, network_service: Netzwerkdienst,
     check_passed: Prüfung bestanden, check_failed: "*FEHLER*",
     MSExchangeFrontEndTransport: Microsoft Exchange-Front-End-Transport,
     service_ended: 'Der Dienst "{service}" wurde unerwartet beendet. Dies ist bereits 1 Mal vorgekommen.'}
it: {cluster_ip: Indirizzo IP cluster, cluster_name: Nome cluster, disk: "Disco {letter}:", msdtc: MSDTC,
     quorum_group: Gruppo cluster, system_state: Stato del sistema, storage_group: Primo gruppo di archiviazione,
     mailbox_store: "Archivio cassette postali ({server})", public_store: "Archivio cartelle pubbliche ({server})",
     administrators: Administrators, administrator: Administrator, users: Users, domain_users: Domain Users}
