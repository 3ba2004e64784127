# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
#
# The moments of each topology. HOST.STEP is the end of a step, and HOST.STEP+SECONDS about its middle.
# `make sweep-moments` adds those of new steps. The others stay, so that a night has the same name on every commit.
---
2003-sp: >-
  n1.stage_package n2.stage_package n1.note_owners n2.note_owners n2.stop_services n2.stop_cluster_service
  n2.install_update+214 n2.install_update n2.restart_host+70 n2.restart_host n2.start_cluster_service n2.verify_host
  n2.start_services n2.take_offline+26 n2.take_offline n2.move_group n2.upgrade_virtual_server+32
  n2.upgrade_virtual_server n2.limit_owners n2.bring_online+26 n2.bring_online n2.verify_virtual_server
  n2.note_backup_due n1.move_group+11 n1.move_group n1.stop_services n1.stop_cluster_service n1.install_update+214
  n1.install_update n1.restart_host+70 n1.restart_host n1.start_cluster_service n1.verify_host n1.restore_owners
  n1.start_services n1.note_backup_due n1.failover_test+49 n1.failover_test n1.move_home+11 n1.move_home n1.remove_note
  n2.remove_note

2003-operator: >-
  n1.stage_package n2.stage_package n1.note_owners n2.note_owners n2.stop_services n2.stop_cluster_service
  n2.install_update+247 n2.install_update n2.restart_host+70 n2.restart_host n2.start_cluster_service n2.verify_host
  n2.start_services n2.take_offline+26 n2.take_offline n2.move_group n2.upgrade_virtual_server+52
  n2.upgrade_virtual_server n2.limit_owners n2.bring_online+26 n2.bring_online n2.verify_virtual_server
  n2.note_backup_due n1.move_group+11 n1.move_group n1.stop_services n1.stop_cluster_service n1.install_update+247
  n1.install_update n1.restart_host+70 n1.restart_host n1.start_cluster_service n1.verify_host n1.restore_owners
  n1.start_services n1.note_backup_due n1.failover_test+49 n1.failover_test n1.move_home+11 n1.move_home n1.remove_note
  n2.remove_note

2003-hotfix: >-
  n1.stage_package n2.stage_package n1.note_owners n2.note_owners n2.stop_services n2.stop_cluster_service
  n2.install_update+203 n2.install_update n2.restart_host n2.start_cluster_service n2.verify_host n2.start_services
  n2.move_group+50 n2.move_group n2.verify_virtual_server n1.move_group+11 n1.move_group n1.stop_services
  n1.stop_cluster_service n1.install_update+203 n1.install_update n1.restart_host n1.start_cluster_service
  n1.verify_host n1.start_services n1.failover_test+50 n1.failover_test n1.move_home+11 n1.move_home n1.remove_note
  n2.remove_note

2003-2+1: >-
  n1.stage_package n2.stage_package n3.stage_package n1.note_owners n2.note_owners n3.note_owners n3.stop_services
  n3.stop_cluster_service n3.install_update+214 n3.install_update n3.restart_host n3.start_cluster_service
  n3.verify_host n3.start_services n3.take_offline+23 n3.take_offline n3.move_group n3.upgrade_virtual_server+32
  n3.upgrade_virtual_server n3.limit_owners n3.bring_online+24 n3.bring_online n3.verify_virtual_server
  n3.note_backup_due n2.stop_services n2.stop_cluster_service n2.install_update+214 n2.install_update n2.restart_host
  n2.start_cluster_service n2.verify_host n2.restore_owners n2.start_services n2.take_offline+26 n2.take_offline
  n2.move_group n2.upgrade_virtual_server+32 n2.upgrade_virtual_server n2.limit_owners n2.bring_online+28
  n2.bring_online n2.verify_virtual_server n2.note_backup_due n1.move_group+10 n1.move_group n1.stop_services
  n1.stop_cluster_service n1.install_update+214 n1.install_update n1.restart_host n1.start_cluster_service
  n1.verify_host n1.restore_owners n1.restore_owners~2 n1.start_services n1.note_backup_due n1.failover_test+45
  n1.failover_test n1.failover_test~2+49 n1.failover_test~2 n1.failover_test~3+48 n1.failover_test~3
  n1.failover_test~4+51 n1.failover_test~4 n1.move_home+11 n1.move_home n1.remove_note n2.remove_note n3.remove_note

2000-ap: >-
  n1.stage_package n2.stage_package n1.note_owners n2.note_owners n2.stop_services n2.stop_cluster_service
  n2.install_update+207 n2.install_update n2.restart_host n2.start_cluster_service n2.verify_host n2.start_services
  n2.move_group+216 n2.move_group n2.limit_owners n2.verify_virtual_server n2.note_backup_due n1.move_group+13
  n1.move_group n1.stop_services n1.stop_cluster_service n1.install_update+207 n1.install_update n1.restart_host
  n1.start_cluster_service n1.verify_host n1.restore_owners n1.start_services n1.note_backup_due n1.failover_test+52
  n1.failover_test n1.move_home+14 n1.move_home n1.remove_note n2.remove_note

2000-aa: >-
  n1.stage_package n2.stage_package n1.note_owners n2.note_owners n2.move_group+53 n2.move_group n2.stop_services
  n2.stop_cluster_service n2.install_update+207 n2.install_update n2.restart_host n2.start_cluster_service
  n2.verify_host n2.start_services n2.move_group~2+216 n2.move_group~2 n2.limit_owners n2.verify_virtual_server
  n2.move_group~3+211 n2.move_group~3 n2.limit_owners~2 n2.verify_virtual_server~2 n2.note_backup_due n1.move_group+13
  n1.move_group n1.stop_services n1.stop_cluster_service n1.install_update+207 n1.install_update n1.restart_host
  n1.start_cluster_service n1.verify_host n1.restore_owners n1.restore_owners~2 n1.start_services n1.note_backup_due
  n1.failover_test+53 n1.failover_test n1.failover_test~2+48 n1.failover_test~2 n1.failover_test~3+48 n1.failover_test~3
  n1.move_home+13 n1.move_home n1.remove_note n2.remove_note

55-cluster: >-
  n1.stage_package n2.stage_package n1.stop_services n1.install_update+275 n1.install_update n1.verify_host
  n1.start_services n1.verify_virtual_server n1.note_backup_due n2.stop_services n2.stop_cluster_service
  n2.install_update+206 n2.install_update n2.start_cluster_service n2.verify_host n2.start_services n2.note_backup_due

55-hotfix: >-
  n1.stage_package n2.stage_package n1.note_owners n2.note_owners n1.stop_services n1.take_offline+53 n1.take_offline
  n1.install_update+207 n1.install_update n1.verify_host n1.start_services n2.stop_services n2.move_group
  n2.install_update+207 n2.install_update n2.verify_host n2.move_group~2 n2.bring_online+29 n2.bring_online
  n2.verify_virtual_server n2.start_services n1.remove_note n2.remove_note

2003-single: >-
  s1.stage_package s1.stop_services s1.install_update+246 s1.install_update s1.restart_host s1.start_services
  s1.verify_host s1.note_backup_due

2000-single: >-
  s1.stage_package s1.stop_services s1.install_update+384 s1.install_update s1.restart_host s1.start_services
  s1.verify_host s1.note_backup_due

55-single: >-
  s1.stage_package s1.save_tuning s1.stop_services s1.stop_exchange+49 s1.stop_exchange s1.install_update+205
  s1.install_update s1.start_exchange+27 s1.start_exchange s1.verify_host s1.optimize s1.start_services
  s1.note_backup_due

2003-pool: >-
  be.stage_package fe1.stage_package fe2.stage_package fe1.leave_rotation+37 fe1.leave_rotation fe2.leave_rotation+37
  fe2.leave_rotation fe1.stop_services fe2.stop_services fe1.install_update+246 fe1.install_update
  fe2.install_update+246 fe2.install_update fe1.restart_host+79 fe1.restart_host fe2.restart_host+76 fe2.restart_host
  fe1.start_services fe2.start_services fe1.verify_host fe2.verify_host fe1.note_backup_due fe2.note_backup_due
  fe1.join_rotation+13 fe1.join_rotation fe2.join_rotation+13 fe2.join_rotation be.stop_services be.install_update+246
  be.install_update be.restart_host+82 be.restart_host be.start_services be.verify_host be.note_backup_due

dag: >-
  ex1.stage_package ex2.stage_package ex3.stage_package ex1.note_databases ex2.note_databases ex3.note_databases
  ex2.begin_maintenance+40 ex2.begin_maintenance ex2.stop_services ex2.install_update+250 ex2.install_update
  ex2.restart_host+80 ex2.restart_host ex2.verify_host ex2.start_services ex2.end_maintenance+22 ex2.end_maintenance
  ex1.begin_maintenance+41 ex1.begin_maintenance ex1.stop_services ex1.install_update+250 ex1.install_update
  ex1.restart_host+78 ex1.restart_host ex1.verify_host ex1.start_services ex1.end_maintenance+22 ex1.end_maintenance
  ex3.begin_maintenance+40 ex3.begin_maintenance ex3.stop_services ex3.install_update+250 ex3.install_update
  ex3.restart_host+78 ex3.restart_host ex3.verify_host ex3.start_services ex3.end_maintenance+22 ex3.end_maintenance
  ex3.remove_databases_note ex1.remove_databases_note ex2.remove_databases_note

dag2: >-
  ex1.stage_package ex2.stage_package ex1.note_databases ex2.note_databases ex2.begin_maintenance+39
  ex2.begin_maintenance ex2.stop_services ex2.install_update+250 ex2.install_update ex2.restart_host+84 ex2.restart_host
  ex2.verify_host ex2.start_services ex2.end_maintenance+22 ex2.end_maintenance ex1.begin_maintenance+40
  ex1.begin_maintenance ex1.stop_services ex1.install_update+250 ex1.install_update ex1.restart_host+84 ex1.restart_host
  ex1.verify_host ex1.start_services ex1.end_maintenance+22 ex1.end_maintenance ex1.remove_databases_note
  ex2.remove_databases_note

se-two: >-
  s1.stage_package s2.stage_package s1.begin_maintenance+35 s1.begin_maintenance s1.stop_services s1.install_update+250
  s1.install_update s1.restart_host+82 s1.restart_host s1.verify_host s1.start_services s1.end_maintenance+22
  s1.end_maintenance s2.begin_maintenance+35 s2.begin_maintenance s2.stop_services s2.install_update+250
  s2.install_update s2.restart_host+82 s2.restart_host s2.verify_host s2.start_services s2.end_maintenance+22
  s2.end_maintenance
