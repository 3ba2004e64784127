# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# What programs print, German. No captured German output was found: unless a text says otherwise its words are made up
# after the known vocabulary of German Windows and are NOT verified. A text that is missing here is printed in English.
language: de
sureness: U
texts:
  cmd.not_recognized: "Der Befehl \"{name}\" ist entweder falsch geschrieben oder\nkonnte nicht gefunden werden."
  cmd.line_too_long: "Die Befehlszeile ist zu lang."
  cmd.syntax: "Syntaxfehler."
  cmd.unexpected: "\"{token}\" kann syntaktisch an dieser Stelle nicht verarbeitet werden."
  cmd.cannot_execute: "Das System kann das angegebene Programm nicht ausführen."
  cmd.no_label: "Das Sprungziel - {label} wurde nicht gefunden."
  cmd.echo_on: "ECHO ist eingeschaltet (ON)."
  cmd.echo_off: "ECHO ist ausgeschaltet (OFF)."
  cmd.not_defined: "Die Umgebungsvariable \"{name}\" ist nicht definiert."
  cmd.pause: "Drücken Sie eine beliebige Taste . . . "
  cmd.chcp: "Aktive Codepage: {page}."
  cmd.volume: " Volume in Laufwerk {drive}: hat keine Bezeichnung."
  cmd.serial: " Volumeseriennummer: {serial}"
  cmd.directory_exists: "Ein Unterverzeichnis oder eine Datei mit dem Namen \"{path}\" existiert bereits."
  cmd.sure_path: "{path}, Möchten Sie fortfahren (J/N)? "
  cmd.yes_letter: "J"
  cmd.all_letter: "A"
  cmd.could_not_find: "{path} konnte nicht gefunden werden"
  cmd.duplicate_name: "Eine Datei mit diesem Namen existiert bereits, oder die Datei\nwurde nicht gefunden."
  cmd.overwrite: "{path} überschreiben? (Ja/Nein/Alle): "
  cmd.files_moved: "        {count} Datei(en) verschoben."
  cmd.dirs_moved: "        {count} Verzeichnis(se) verschoben."
  cmd.files_copied: "        {count} Datei(en) kopiert."
  cmd.copy_itself: "Die Datei kann nicht auf sich selbst kopiert werden."
  cmd.file_not_found: "Datei nicht gefunden"
  cmd.dir_of: "Verzeichnis von {path}"
  cmd.dir_files: "{count} Datei(en) {total} Bytes"
  cmd.dir_dirs: "{count} Verzeichnis(se), {free} Bytes frei"

  win32.0: "Der Vorgang wurde erfolgreich beendet."
  win32.2: "Das System kann die angegebene Datei nicht finden."
  win32.3: "Das System kann den angegebenen Pfad nicht finden."
  win32.5: "Zugriff verweigert"
  win32.53: "Der Netzwerkpfad wurde nicht gefunden."
  win32.67: "Der Netzwerkname wurde nicht gefunden."
  win32.87: "Falscher Parameter."
  win32.112: "Es steht nicht genug Speicherplatz auf dem Datenträger zur Verfügung."
  win32.123: "Die Syntax für den Dateinamen, Verzeichnisnamen oder die Datenträgerbezeichnung ist falsch."
  win32.145: "Das Verzeichnis ist nicht leer."
  win32.1051: "Ein Beendigungssignal wurde an einen Dienst gesendet, von dem andere Dienste abhängig sind."
  win32.1056: "Eine Instanz des Dienstes wird bereits ausgeführt."
  win32.1060: "Der angegebene Dienst ist kein installierter Dienst."
  win32.1062: "Der Dienst wurde nicht gestartet."
  win32.1067: "Der Prozess wurde unerwartet beendet."
  win32.1219: "Mehrfache Verbindungen zu einem Server oder einer freigegebenen Ressource von demselben Benutzer unter Verwendung mehrerer Benutzernamen sind nicht zulässig."
  win32.1326: "Anmeldung fehlgeschlagen: unbekannter Benutzername oder falsches Kennwort."
  win32.1722: "Der RPC-Server ist nicht verfügbar."
  win32.1753: "Es sind keine weiteren Endpunkte von der Endpunktzuordnung verfügbar."
  win32.5007: "Die Clusterressource wurde nicht gefunden."
  win32.5013: "Die Clustergruppe wurde nicht gefunden."
  win32.5023: "Die Gruppe oder Ressource befindet sich nicht im richtigen Status zum Ausführen des gewünschten Vorgangs."
  win32.5042: "Der Clusterknoten wurde nicht gefunden."
  win32.5050: "Der Clusterknoten ist nicht betriebsbereit."
  win32.5070: "Der Clusterknoten wurde angehalten."
  win32.5071: "Der Clusterknoten kann die Clusterressource nicht verwalten."

  cluster.error: "Systemfehler {code} aufgetreten (0x{hex})."
  cluster.status.nodes: "Status aller verfügbaren Knoten:"
  cluster.status.node: "Status des Knotens \"{name}\":"
  cluster.status.groups: "Status aller verfügbaren Ressourcengruppen:"
  cluster.status.group: "Status der Ressourcengruppe \"{name}\":"
  cluster.status.resources: "Status aller verfügbaren Ressourcen:"
  cluster.status.resource: "Status der Ressource \"{name}\":"
  cluster.owners.resource: "Mögliche Besitzer der Ressource \"{name}\":"
  cluster.owners.group: "Bevorzugte Besitzer der Ressourcengruppe \"{name}\":"
  cluster.dependencies: "Abhängigkeiten der Ressource \"{name}\":"
  cluster.properties_of: "Eigenschaften von \"{name}\":"
  cluster.private_of: "Private Eigenschaften von \"{name}\":"
  cluster.doing.move: "Ressourcengruppe \"{name}\" wird verschoben..."
  cluster.doing.group_online: "Ressourcengruppe \"{name}\" wird online geschaltet..."
  cluster.doing.group_offline: "Ressourcengruppe \"{name}\" wird offline geschaltet..."
  cluster.doing.resource_online: "Ressource \"{name}\" wird online geschaltet..."
  cluster.doing.resource_offline: "Ressource \"{name}\" wird offline geschaltet..."
  cluster.doing.pause: "Knoten \"{name}\" wird angehalten..."
  cluster.doing.resume: "Knoten \"{name}\" wird fortgesetzt..."
  cluster.head.node: Knoten
  cluster.head.id: Kennung
  cluster.head.status: Status
  cluster.head.group: Gruppe
  cluster.head.resource: Ressource
  cluster.head.possible: Mögliche Besitzerknoten
  cluster.head.preferred: Bevorzugte Besitzerknoten
  cluster.head.object: Ressource
  cluster.head.value: Wert
  cluster.version.name: Clustername
  cluster.version.version: Clusterversion
  cluster.version.vendor: Clusterhersteller
  cluster.quorum.name: Quorumressource
  cluster.quorum.device: Gerät
  cluster.quorum.size: Max. Größe
  cluster.state.node.up: Aktiv
  cluster.state.node.down: Nicht aktiv
  cluster.state.node.paused: Angehalten
  cluster.state.node.joining: Beitretend
  cluster.state.node.unknown: Unbekannt
  cluster.state.group.failed: Fehlgeschlagen
  cluster.state.group.partially_online: Teilweise online
  cluster.state.group.pending: Anstehend
  cluster.state.group.unknown: Unbekannt
  cluster.state.resource.failed: Fehlgeschlagen
  cluster.state.resource.online_pending: Online anstehend
  cluster.state.resource.offline_pending: Offline anstehend
  cluster.state.resource.pending: Anstehend
  cluster.state.resource.initializing: Initialisierung
  cluster.state.resource.inherited: Geerbt
  cluster.state.resource.unknown: Unbekannt

  reg.default: (Standard)
  reg.not_set: (Wert nicht gesetzt)
  reg.missing: "Fehler:  Der angegebene Registrierungsschlüssel bzw. Wert wurde nicht gefunden"
  reg.success: Der Vorgang wurde erfolgreich ausgeführt

  sc.label.type: TYP
  sc.label.state: {text: STATUS, sureness: R}
  sc.label.exit: WIN32_BEENDIGUNGSCODE
  sc.label.service_exit: DIENST_BEENDIGUNGSCODE
  sc.label.checkpoint: "PRÜFPUNKT"
  sc.label.wait_hint: WARTEHINWEIS

  net.done: Der Befehl wurde erfolgreich ausgeführt.
  net.more_help: "Sie erhalten weitere Hilfe, wenn Sie NET HELPMSG {number} eingeben."
  net.system_error: "Systemfehler {code} aufgetreten."
  net.a_system_error: Ein Systemfehler ist aufgetreten.
  net.started_list: "Folgende Windows-Dienste sind gestartet:"
  net.invalid_name: Der Dienstname ist ungültig.
  net.already_started: Der angeforderte Dienst wurde bereits gestartet.
  net.not_started: "{name} ist nicht gestartet."
  net.starting: "{name} wird gestartet."
  net.started: "{name} wurde erfolgreich gestartet."
  net.start_failed: "{name} konnte nicht gestartet werden."
  net.stopping: "{name} wird beendet."
  net.stopped: "{name} wurde erfolgreich beendet."
  net.stop_failed: "{name} konnte nicht beendet werden."
  net.changing: "Der Dienst wird gerade gestartet oder beendet. Versuchen Sie es später erneut."
  net.dependents: "Folgende Dienste hängen vom Dienst {name} ab.\nDas Beenden des Dienstes {name} beendet auch diese Dienste."
  net.continue: "Möchten Sie diesen Vorgang fortsetzen? (J/N) [N]: "

  schtasks.not_found: "FEHLER: Der angegebene Taskname \"{name}\" ist auf dem System nicht vorhanden."
  schtasks.late: "WARNUNG: Der Task wird möglicherweise nicht ausgeführt, da /ST vor der aktuellen Zeit liegt."
  schtasks.done.create: "ERFOLGREICH: Der geplante Task \"{name}\" wurde erfolgreich erstellt."
  schtasks.done.run: "ERFOLGREICH: Es wurde versucht, den geplanten Task \"{name}\" auszuführen."
  schtasks.done.end: "ERFOLGREICH: Der geplante Task \"{name}\" wurde beendet."
  schtasks.done.delete: "ERFOLGREICH: Der geplante Task \"{name}\" wurde erfolgreich gelöscht."
  schtasks.replace: "WARNUNG: Der Taskname \"{name}\" ist bereits vorhanden. Möchten Sie ihn ersetzen (J/N)? "
  schtasks.sure: "WARNUNG: Möchten Sie den Task \"{name}\" wirklich löschen (J/N)? "
  schtasks.none: "INFORMATION: Es sind keine geplanten Tasks auf diesem System vorhanden."
  schtasks.never: Nie
  schtasks.status.running: Wird ausgeführt
  schtasks.status.could_not_start: Konnte nicht starten
  schtasks.disabled: Deaktiviert
  schtasks.enabled: Aktiviert
  schtasks.missing_value: Nicht zutreffend
  schtasks.once: Einmalig

  tasklist.none: "INFORMATION: Es werden keine Aufgaben mit den angegebenen Kriterien ausgeführt."
  tasklist.head.image: Abbildname
  tasklist.head.session: Sitzungsname
  tasklist.head.number: "Sitz.-Nr."
  tasklist.head.memory: Speichernutzung
  find.not_found: "Datei nicht gefunden - {name}"
  xcopy.copied: "{count} Datei(en) kopiert"
  xcopy.folder_letter: V
  cscript.kind.error: Fehler
  cscript.kind.warning: Warnung
  cscript.kind.information: Informationen

  nlb.cluster: "Cluster {address}"
  nlb.retrieving: "Status von Host {address} wird abgerufen."
  nlb.history: "Host {host} hat sich seit dem Beitritt 1 Mal auf den Cluster abgestimmt,\n  zuletzt abgeschlossen ungefähr: {time}"
  nlb.state.converged: "Host {host} ist zusammengeführt mit den folgenden Hosts des Clusters:"
  nlb.state.default: "Host {host} ist als STANDARD zusammengeführt mit den folgenden Hosts des Clusters:"
  nlb.state.converging: "Host {host} wird zusammengeführt mit den folgenden Hosts des Clusters:"
  nlb.state.draining: "Host {host} wird ausgeglichen mit den folgenden Hosts des Clusters:"
  nlb.state.stopped: "Host {host} ist beendet."
  nlb.state.suspended: "Host {host} ist angehalten."

  ese.210: "{process} ({pid}) {group}Eine vollständige Sicherung wird gestartet."
  ese.211: "{process} ({pid}) {group}Eine inkrementelle Sicherung wird gestartet."
  ese.213: "{process} ({pid}) {group}Der Sicherungsvorgang wurde erfolgreich abgeschlossen."
  ese.214: "{process} ({pid}) {group}Die Sicherung wurde mit dem Fehler {first} angehalten."
  ese.220: "{process} ({pid}) {group}Die Sicherung der Datei {first} (Größe {second}) wird gestartet."
  ese.221: "{process} ({pid}) {group}Die Sicherung der Datei {first} wird beendet."
  ese.222: "{process} ({pid}) {group}Die Sicherung der Datei {first} wird beendet. Es wurden nicht alle Daten der Datei gelesen ({second} von {third} Bytes)."
  ese.223: "{process} ({pid}) {group}Die Sicherung der Protokolldateien {first} bis {second} wird gestartet."
  ese.224: "{process} ({pid}) {group}Die Protokolldateien {first} bis {second} werden gelöscht."
  ese.226: "{process} ({pid}) {group}Die Sicherung wurde vorzeitig beendet."
  ntbackup.8000: "Beginn der Sicherung von '{what}' '{mode}'"
  ntbackup.8001: "Ende der Sicherung von '{what}' '{mode}'\n\nWeitere Details finden Sie im Sicherungsbericht."
  ntbackup.8019.errors: "Ende des Vorgangs: Es sind Warnungen oder Fehler aufgetreten.\nWeitere Details finden Sie im Sicherungsbericht."
  ntbackup.8019: "Ende des Vorgangs: Der Vorgang wurde erfolgreich beendet.\nWeitere Details finden Sie im Sicherungsbericht."
  ntbackup.mode: "Überprüfen:  Aus. Modus:  Anhängen. Typ:  {type}."
  ntbackup.mode.normal: Normal
  ntbackup.mode.incremental: Inkrementell

  net.time: "Aktuelle Zeit auf {server} ist {time}"
  net.groups: "Aliase für {server}"
  net.group.name: "Aliasname      {name}"
  net.group.comment: "Beschreibung"
  net.group.members: Mitglieder
