# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# What programs print, Italian. Only the beginning of the schtasks header was found captured [V]; unless a text says
# otherwise its words are made up after the known vocabulary of Italian Windows and are NOT verified. A text that is
# missing here is printed in English.
language: it
sureness: U
texts:
  cmd.not_recognized: "\"{name}\" non è riconosciuto come comando interno o esterno,\n un programma eseguibile o un file batch."
  cmd.line_too_long: "La riga di input è troppo lunga."
  cmd.syntax: "Sintassi del comando errata."
  cmd.unexpected: "{token} non atteso."
  cmd.cannot_execute: "Impossibile eseguire il programma specificato."
  cmd.no_label: "Impossibile trovare l'etichetta batch specificata - {label}"
  cmd.echo_on: "ECHO attivato."
  cmd.echo_off: "ECHO disattivato."
  cmd.not_defined: "Variabile di ambiente {name} non definita"
  cmd.pause: "Premere un tasto per continuare . . . "
  cmd.version: "Versione"
  cmd.chcp: "Tabella codici attiva: {page}"
  cmd.volume: " Il volume nell'unità {drive} non ha etichetta."
  cmd.serial: " Numero di serie del volume: {serial}"
  cmd.directory_exists: "Sottodirectory o file {path} già esistente."
  cmd.sure_path: "{path}, Continuare (S/N)? "
  cmd.yes_letter: "S"
  cmd.all_letter: "T"
  cmd.could_not_find: "Impossibile trovare {path}"
  cmd.duplicate_name: "Il nome del file è duplicato oppure\nimpossibile trovare il file."
  cmd.overwrite: "Sovrascrivere {path}? (Sì/No/Tutti): "
  cmd.files_moved: "        Spostati {count} file."
  cmd.dirs_moved: "        Spostate {count} directory."
  cmd.files_copied: "        {count} file copiati."
  cmd.copy_itself: "Impossibile copiare il file su se stesso."
  cmd.file_not_found: "File non trovato"
  cmd.dir_of: "Directory di {path}"
  cmd.dir_files: "{count} File {total} byte"
  cmd.dir_dirs: "{count} Directory {free} byte disponibili"

  win32.0: "Operazione completata."
  win32.2: "Impossibile trovare il file specificato."
  win32.3: "Impossibile trovare il percorso specificato."
  win32.5: "Accesso negato."
  win32.53: "Impossibile trovare il percorso di rete."
  win32.67: "Impossibile trovare il nome della rete."
  win32.87: "Parametro non corretto."
  win32.112: "Spazio su disco insufficiente."
  win32.123: "La sintassi del nome del file, della directory o del volume non è corretta."
  win32.145: "La directory non è vuota."
  win32.1056: "È già in esecuzione un'istanza del servizio."
  win32.1060: "Il servizio specificato non esiste come servizio installato."
  win32.1062: "Il servizio non è stato avviato."
  win32.1067: "Il processo è terminato in modo inatteso."
  win32.1326: "Accesso non riuscito: nome utente sconosciuto o password non valida."
  win32.1722: "Server RPC non disponibile."
  win32.1753: "Non sono disponibili altri endpoint dal mapping degli endpoint."
  win32.5007: "Impossibile trovare la risorsa cluster."
  win32.5013: "Impossibile trovare il gruppo cluster."
  win32.5023: "Il gruppo o la risorsa non è nello stato corretto per eseguire l'operazione richiesta."
  win32.5042: "Impossibile trovare il nodo cluster."
  win32.5050: "Il nodo cluster non è attivo."
  win32.5070: "Il nodo cluster è sospeso."
  win32.5071: "Il nodo cluster non può gestire la risorsa cluster."

  cluster.error: "Errore di sistema {code} (0x{hex})."
  cluster.status.nodes: "Stato di tutti i nodi disponibili:"
  cluster.status.node: "Stato del nodo '{name}':"
  cluster.status.groups: "Stato di tutti i gruppi di risorse disponibili:"
  cluster.status.group: "Stato del gruppo di risorse '{name}':"
  cluster.status.resources: "Stato di tutte le risorse disponibili:"
  cluster.status.resource: "Stato della risorsa '{name}':"
  cluster.owners.resource: "Possibili proprietari della risorsa '{name}':"
  cluster.owners.group: "Proprietari preferiti del gruppo di risorse '{name}':"
  cluster.dependencies: "Dipendenze della risorsa '{name}':"
  cluster.properties_of: "Proprietà di '{name}':"
  cluster.private_of: "Proprietà private di '{name}':"
  cluster.doing.move: "Spostamento del gruppo di risorse '{name}'..."
  cluster.doing.group_online: "Attivazione in linea del gruppo di risorse '{name}'..."
  cluster.doing.group_offline: "Disattivazione del gruppo di risorse '{name}'..."
  cluster.doing.resource_online: "Attivazione in linea della risorsa '{name}'..."
  cluster.doing.resource_offline: "Disattivazione della risorsa '{name}'..."
  cluster.doing.pause: "Sospensione del nodo '{name}'..."
  cluster.doing.resume: "Ripresa del nodo '{name}'..."
  cluster.head.node: Nodo
  cluster.head.id: ID nodo
  cluster.head.status: Stato
  cluster.head.group: Gruppo
  cluster.head.resource: Risorsa
  cluster.head.possible: Nodi possibili proprietari
  cluster.head.preferred: Nodi proprietari preferiti
  cluster.head.object: Risorsa
  cluster.head.name: Nome
  cluster.head.value: Valore
  cluster.version.name: Nome cluster
  cluster.version.version: Versione cluster
  cluster.version.vendor: Fornitore cluster
  cluster.quorum.name: Risorsa quorum
  cluster.quorum.device: Periferica
  cluster.quorum.size: Dim. max log
  cluster.state.node.up: Attivo
  cluster.state.node.down: Non attivo
  cluster.state.node.paused: Sospeso
  cluster.state.node.joining: In fase di aggiunta
  cluster.state.node.unknown: Sconosciuto
  cluster.state.group.online: In linea
  cluster.state.group.offline: Non in linea
  cluster.state.group.failed: Errore
  cluster.state.group.partially_online: Parzialmente in linea
  cluster.state.group.pending: In sospeso
  cluster.state.group.unknown: Sconosciuto
  cluster.state.resource.online: In linea
  cluster.state.resource.offline: Non in linea
  cluster.state.resource.failed: Errore
  cluster.state.resource.online_pending: In linea in sospeso
  cluster.state.resource.offline_pending: Non in linea in sospeso
  cluster.state.resource.pending: In sospeso
  cluster.state.resource.initializing: Inizializzazione
  cluster.state.resource.inherited: Ereditato
  cluster.state.resource.unknown: Sconosciuto

  reg.default: (Predefinito)
  reg.not_set: (valore non impostato)
  reg.missing: "Errore: impossibile trovare la chiave o il valore del Registro di sistema specificato"
  reg.success: Operazione completata

  sc.label.type: TIPO
  sc.label.state: {text: STATO, sureness: V, source: a captured Italian output}
  sc.label.exit: WIN32_EXIT_CODE
  sc.label.service_exit: SERVICE_EXIT_CODE

  net.done: Esecuzione comando riuscita.
  net.more_help: "Per ulteriori informazioni digitare NET HELPMSG {number}."
  net.system_error: "Errore di sistema {code}."
  net.a_system_error: Errore di sistema.
  net.started_list: "Servizi di Windows avviati:"
  net.invalid_name: Il nome del servizio non è valido.
  net.already_started: Il servizio richiesto è già stato avviato.
  net.not_started: "Il servizio {name} non è avviato."
  net.starting: "Avvio del servizio {name} in corso."
  net.started: "Il servizio {name} è stato avviato."
  net.start_failed: "Impossibile avviare il servizio {name}."
  net.stopping: "Arresto del servizio {name} in corso."
  net.stopped: "Il servizio {name} è stato arrestato."
  net.stop_failed: "Impossibile arrestare il servizio {name}."
  net.changing: "Il servizio è in fase di avvio o di arresto. Riprovare più tardi."
  net.dependents: "I seguenti servizi dipendono dal servizio {name}.\nL'arresto del servizio {name} comporterà l'arresto anche di questi servizi."
  net.continue: "Continuare l'operazione? (S/N) [N]: "

  schtasks.not_found: "ERRORE: il nome di operazione \"{name}\" non esiste nel sistema."
  schtasks.late: "AVVISO: l'operazione potrebbe non essere eseguita perché /ST è precedente all'ora corrente."
  schtasks.done.create: "OPERAZIONE RIUSCITA: creazione dell'operazione pianificata \"{name}\" completata."
  schtasks.done.run: "OPERAZIONE RIUSCITA: tentativo di esecuzione dell'operazione pianificata \"{name}\" effettuato."
  schtasks.done.end: "OPERAZIONE RIUSCITA: l'operazione pianificata \"{name}\" è stata terminata."
  schtasks.done.delete: "OPERAZIONE RIUSCITA: eliminazione dell'operazione pianificata \"{name}\" completata."
  schtasks.replace: "AVVISO: il nome di operazione \"{name}\" esiste già. Sostituirlo (S/N)? "
  schtasks.sure: "AVVISO: rimuovere l'operazione \"{name}\" (S/N)? "
  schtasks.none: "INFORMAZIONI: nessuna operazione pianificata presente nel sistema."
  schtasks.never: Mai
  schtasks.status.running: In esecuzione
  schtasks.status.could_not_start: Impossibile avviare
  schtasks.disabled: Disabilitato
  schtasks.enabled: Abilitato
  schtasks.missing_value: N/D
  schtasks.once: Solo una volta
  schtasks.column.host: {text: Nome host, sureness: V, source: captured}
  schtasks.column.name: {text: Nome operazione, sureness: V, source: captured}
  schtasks.column.next: {text: Prossima esecuzione, sureness: V, source: captured}
  schtasks.column.status: {text: Stato, sureness: V, source: captured}
  schtasks.column.mode: Modalità accesso
  schtasks.column.last: {text: Ultima esecuzione, sureness: V, source: captured}
  schtasks.column.result: {text: Ultimo esito, sureness: V, source: captured}
  schtasks.column.creator: {text: Autore, sureness: V, source: captured}
  schtasks.column.schedule: {text: Pianificazione, sureness: V, source: captured}
  schtasks.column.command: {text: Operazione da eseguire, sureness: V, source: captured}

  tasklist.none: "INFORMAZIONI: nessuna attività in esecuzione corrispondente ai criteri specificati."
  tasklist.head.image: Nome immagine
  tasklist.head.session: Nome sessione
  tasklist.head.number: "Sessione"
  tasklist.head.memory: Utilizzo mem
  find.not_found: "File non trovato - {name}"
  xcopy.copied: "{count} File copiati"
  cscript.kind.error: Errore
  cscript.kind.warning: Avviso
  cscript.kind.information: Informazioni

  nlb.cluster: "Cluster {address}"
  nlb.retrieving: "Recupero dello stato dell'host {address}."
  nlb.history: "L'host {host} è entrato 1 volta in stato di convergenza da quando fa parte del cluster\n  e l'ultima convergenza è terminata circa alle: {time}"
  nlb.state.converged: "Host {host}: convergenza completata con i seguenti host del cluster:"
  nlb.state.default: "Host {host}: convergenza completata come PREDEFINITO con i seguenti host del cluster:"
  nlb.state.converging: "Host {host}: convergenza in corso con i seguenti host del cluster:"
  nlb.state.draining: "Host {host}: svuotamento in corso con i seguenti host del cluster:"
  nlb.state.stopped: "L'host {host} è arrestato."
  nlb.state.suspended: "L'host {host} è sospeso."

  ese.210: "{process} ({pid}) {group}Avvio di un backup completo in corso."
  ese.211: "{process} ({pid}) {group}Avvio di un backup incrementale in corso."
  ese.213: "{process} ({pid}) {group}La procedura di backup è stata completata."
  ese.214: "{process} ({pid}) {group}Il backup è stato interrotto con errore {first}."
  ese.220: "{process} ({pid}) {group}Inizio del backup del file {first} (dimensione {second})."
  ese.221: "{process} ({pid}) {group}Fine del backup del file {first}."
  ese.222: "{process} ({pid}) {group}Fine del backup del file {first}. Non sono stati letti tutti i dati del file (letti {second} byte su {third})."
  ese.223: "{process} ({pid}) {group}Inizio del backup dei file di log (da {first} a {second})."
  ese.224: "{process} ({pid}) {group}Eliminazione dei file di log da {first} a {second}."
  ese.226: "{process} ({pid}) {group}Il backup è stato interrotto prima del termine."
  ntbackup.8000: "Inizio backup di '{what}' '{mode}'"
  ntbackup.8001: "Fine backup di '{what}' '{mode}'\n\nPer ulteriori dettagli, consultare il rapporto di backup."
  ntbackup.8019.errors: "Fine operazione: si sono verificati avvisi o errori.\nPer ulteriori dettagli, consultare il rapporto di backup."
  ntbackup.8019: "Fine operazione: l'operazione è stata completata.\nPer ulteriori dettagli, consultare il rapporto di backup."
  ntbackup.mode: "Verifica:  No. Modalità:  Accoda. Tipo:  {type}."
  ntbackup.mode.normal: Normale
  ntbackup.mode.incremental: Incrementale

  net.time: "L'ora corrente in {server} è {time}"
  net.groups: "Alias per {server}"
  net.group.name: "Nome alias     {name}"
  net.group.comment: "Commento"
  net.group.members: Membri
