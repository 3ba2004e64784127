# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# The closed list of step words: every `step` of a plan and of a change record is one of these.
# title: name of the step. says: its text in plan, terminal and record; `step_text.py` fills in the {names}.
# by_hand: its text if an operator does it. does: what happens.
# seconds: typical duration. Only estimates of outages use it, never a decision [U: to be measured on site].
# kind: its colour in the timeline, one of `LEGEND` in reports/timeline.py; `check` if it only reads.
# state: the keys of its `before` and `after`, which the actions return, too.
# task: another step whose task in the role does this one, too.
# repeats: it can occur several times in a row, so the role gets a list instead of the step itself.
# `make generate` writes the words into docs/record.schema.json.
prepare_directory:
  title: Prepare Active Directory
  says: "Prepare Active Directory for {update} on {host}"
  does: Has setup extend the schema and change organization and domains, by a job or by a person, and waits until every domain
    controller that counts shows it; the servers keep what they have.
  seconds: 1200
  kind: prepare
  state: schema, organization, domain (numbers)
stage_package:
  title: Copy the package
  says: "Copy {update} to {host}"
  tasks: "Prepare {update} on {host}"
  in_place: "Check that {host} can read the installation media of {update}"
  does: Copies the update's package to the host and checks its hash; nothing is installed. Of a cumulative update it looks whether the
    installation media can be read and are the right ones, and copies them where that is wanted.
  seconds: 300
  kind: prepare
  state: staged
note_owners:
  title: Save the owners
  says: "Save the current and possible owners of the cluster groups on {host}"
  does: Saves on the host which node owns which group, for the failback at the end.
  seconds: 5
  kind: prepare
  state: owners (group -> node, or None), possible_owners (group -> nodes), offline? (group -> resources)
move_group:
  title: Move a group
  says: "Move {object} from {origin} to {node}"
  does: Moves a cluster group to another node; a virtual server that is online is offline meanwhile. One of Exchange
    2000 upgrades itself as it comes online on a newer node, and its store the databases, which may take hours.
  seconds: 90
  kind: move
  state: owner
  repeats: true
stop_cluster_service:
  title: Stop the Cluster service
  says: "Stop the Cluster service on {object}"
  does: Stops the Cluster service on a node that owns no virtual server and not the group of the quorum resource.
  seconds: 30
  kind: service
  state: state (running, stopped)
note_databases:
  title: Save the active copies
  says: "Save the database layout of {object} on {host}"
  does: Saves on the host where the databases of its DAG are active.
  seconds: 10
  kind: prepare
  state: databases (database -> member, or None), moves_home_every (seconds, or None)
move_database:
  title: Switch over a database
  says: "Switch over {object} from {origin} to {node}"
  does: Makes another copy of a mailbox database the active one; its users are without mail for some seconds.
  seconds: 30
  kind: move
  state: active (the member)
  repeats: true
move_database_home:
  title: Fail back a database
  says: "Fail back {object} from {origin} to {node}"
  does: Makes the copy on which the database belongs the active one; its users are without mail for some seconds.
  seconds: 30
  kind: move
  state: active (the member)
  task: move_database
remove_databases_note:
  title: Remove the saved database layout
  says: "Remove the saved database layout of {object} from {host}"
  does: Deletes the saved layout from the host, and resumes the DAG's automatic failback if a run has paused it.
  seconds: 10
  kind: prepare
  state: databases (database -> member, or None), moves_home_every (seconds, or None)
begin_maintenance:
  title: Start maintenance mode
  says: "Put {host} into maintenance mode"
  does: Drains the transport of a server of Exchange 2013 or later, has its queues emptied, and takes its components offline.
  seconds: 300
  kind: service
  state: serving
end_maintenance:
  title: End maintenance mode
  says: "Take {host} out of maintenance mode"
  does: Gives components and services of a server the states in which they were found, and waits until it is healthy.
  seconds: 180
  kind: service
  state: serving
install_update:
  title: Install the update
  says: "Install {update} on {host}"
  does: Starts the update's setup as a job on the host, or waits for the one that runs, and evaluates its result.
  seconds: 1200
  kind: install
  state: service_pack, build, hotfixes
restart_host:
  title: Restart the server
  says: "Restart {host}"
  does: Restarts the host where the installer asks for it or the update always needs it, and waits until it answers again.
  seconds: 420
  kind: restart
  state: restart_pending (empty when unpredictable)
start_cluster_service:
  title: Start the Cluster service
  says: "Start the Cluster service on {object}"
  does: Starts the Cluster service and waits until the node has joined the cluster.
  seconds: 60
  kind: service
  state: state (running, stopped)
verify_host:
  title: Verify the server
  says: "Verify the build and the services of {host}"
  does: Waits until Exchange's services run (a store may upgrade its databases first), reads the product, service pack
    and hotfixes of the host and compares them with what the update promises.
  seconds: 5
  kind: check
  state: service_pack, build, hotfixes
take_offline:
  title: Take a virtual server offline
  says: "Take {object} offline on {node}, except for its address, name and disks"
  does: Takes every resource of a virtual server offline except IP Address, Network Name and Physical Disk.
  seconds: 60
  kind: switch
  state: state (online, partially_online, offline)
upgrade_virtual_server:
  title: Upgrade the virtual server
  says: "Upgrade the virtual server {object} on {node}"
  does: >-
    Of Exchange 2003: "Upgrade Exchange Virtual Server" on the updated node, by a person or by the site's own command.
  seconds: 300
  kind: upgrade
  state: version (service_pack, build)
bring_online:
  title: Bring a virtual server online
  says: "Bring {object} online on {node}"
  does: Brings every resource of a virtual server online; one of Exchange 2000 upgrades itself there where it has to.
  seconds: 90
  kind: switch
  state: state (online, partially_online, offline)
verify_virtual_server:
  title: Check the virtual server
  says: "Check that {object} is online on {node}"
  does: Reads the owner, the state and the version of a virtual server and compares them with what the plan promises.
  seconds: 5
  kind: check
  state: owner, state, version
failover_test:
  title: Test the failover
  says: "Test the failover of {object}: from {origin} to {node}"
  does: Moves a virtual server to another node to show that it comes online there; it is offline meanwhile.
  seconds: 90
  kind: move
  state: owner
  task: move_group
move_home:
  title: Fail back a group
  says: "Fail back {object} from {origin} to {node}"
  does: Moves a group to the node where it belongs; a virtual server that is online is offline meanwhile.
  seconds: 90
  kind: move
  state: owner
  task: move_group
remove_note:
  title: Remove the saved owners
  says: "Remove the saved owners from {host}"
  does: Deletes the saved owners from the host; the update is complete.
  seconds: 5
  kind: prepare
  state: owners (group -> node, or None), possible_owners (group -> nodes), offline? (group -> resources)
  repeats: true
limit_owners:
  title: Restrict to updated nodes
  says: "Restrict {object} to the updated nodes: {nodes}, not {others}"
  does: Takes the nodes that are not updated out of the possible owners, so that nothing can move the virtual server back.
  seconds: 5
  kind: prepare
  state: possible_owners (nodes)
  repeats: true
restore_owners:
  title: Allow updated nodes again
  says: "Allow {object} on {others} again"
  does: Adds nodes that are updated by now to the possible owners of a virtual server again.
  seconds: 5
  kind: prepare
  state: possible_owners (nodes)
  repeats: true
leave_rotation:
  title: Leave the load-balanced pool
  says: "Take {host} out of the load-balanced pool {object}"
  does: Takes a load-balanced server out of its set, and waits until its connections have ended.
  seconds: 300
  kind: move
  state: rotation (in, out, draining, unknown)
  repeats: true
join_rotation:
  title: Join the load-balanced pool
  says: "Put {host} back into the load-balanced pool {object}"
  does: Takes an updated server back into its load-balancing set.
  seconds: 30
  kind: move
  state: rotation (in, out, draining, unknown)
  repeats: true
stop_services:
  title: Stop interfering services
  says: "Stop interfering services on {host}: {services}"
  does: Stops services that would keep the update from being installed, and saves their state.
  seconds: 60
  kind: service
  state: services (name -> running, stopped)
start_services:
  title: Start the services again
  says: "Start the services on {host} again: {services}"
  does: Gives the services that were stopped their start type back, and starts those that ran.
  seconds: 60
  kind: service
  state: services (name -> running, stopped)
export_schema_maps:
  title: Save the schema maps
  says: "Save the schema maps of the Active Directory Connector on {host}"
  does: Saves both schema maps of the Active Directory Connector from the directory to a file beside the record.
  seconds: 5
  kind: prepare
  state: exported
upgrade_connector:
  title: Upgrade the Active Directory Connector
  says: "Upgrade the Active Directory Connector on {host}"
  does: Runs the connector's own setup from the service pack, or waits for a person who runs it.
  seconds: 600
  kind: install
  state: due
compare_schema_maps:
  title: Compare the schema maps
  says: "Compare the schema maps of {host} with the saved ones"
  does: Reads both schema maps again and reports what differs from the export.
  seconds: 5
  kind: check
  state: compared
note_backup_due:
  title: Record that a full backup is due
  says: "Record on {host} that a full backup is due"
  does: Saves on the host when its service pack was installed; a full backup is due until a newer one is seen.
  seconds: 5
  kind: prepare
  state: backup_due (the service pack's key, or None)
save_tuning:
  title: Save the tuned values
  says: "Save the values of {host} that the Performance Optimizer overwrites"
  does: Saves the values that the Performance Optimizer of Exchange 5.5 overwrites to a file beside the record.
  seconds: 10
  kind: prepare
  state: saved
stop_exchange:
  title: Stop Exchange
  says: "Stop Exchange on {host}: {services}"
  by_hand: "Save which Exchange services run on {host}; the operator stops them"
  does: Saves which services of Exchange 5.5 run and stops them, the optional ones first, and waits for the directory.
  seconds: 600
  kind: service
  state: services (name -> running, stopped)
start_exchange:
  title: Start Exchange
  says: "Start Exchange on {host} again: {services}"
  does: Starts the services of Exchange 5.5 that were stopped, as they were found.
  seconds: 180
  kind: service
  state: services (name -> running, stopped)
optimize:
  title: Run the Performance Optimizer
  says: "Run the Performance Optimizer on {host}, if it has your answers"
  does: Runs the Performance Optimizer of Exchange 5.5 without moving files; it stops and starts the services.
  seconds: 600
  kind: install
  state: optimized
update_addon:
  title: Upgrade an add-on
  says: "Upgrade {addon} on {host}, if you have supplied its files"
  does: Brings a component that the service pack leaves out (Mailbox Manager, InterOrg Replication) to its level.
  seconds: 300
  kind: install
  state: due
  repeats: true
