---
# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

# Fields that are read from classes of WMI, and from the results of their methods. The first field identifies the
# object: one without it is ignored. ``hosts/typed_fields.py`` explains the kinds.
#
# Names, types and which fields may be null: Microsoft's documentation of each class [V], and recorded responses of
# Windows Server 2003 to 2012 [V]. A field that a query asks for by name is always in the response, null or not, so none
# of these may be missing.

# root/cimv2
Win32_OperatingSystem:
  # There is only one per host, so nothing reads its name.
  Name: text~
  LastBootUpTime: date
  LocalDateTime: date
Win32_Service:
  Name: text
  State: text
  StartMode: text?
  DisplayName: text?
Win32_Process:
  Name: text
  ProcessId: number
  # Null for processes of the system.
  CommandLine: text~
  ExecutablePath: text~
Win32_Process.GetOwnerSid:
  # Null if the process has just ended.
  Sid: text?
Win32_LogicalDisk:
  DeviceID: text
  # Null for a drive without a disk in it.
  FreeSpace: number?
Win32_Volume:
  DeviceID: text
  # Null for a volume that cannot be read, because it is encrypted or not formatted.
  FreeSpace: number?
  # Missing in captures of earlier releases.
  Capacity: number~
Win32_MountPoint:
  # References: each is read as the key of its target.
  Directory: text
  Volume: text
CIM_DataFile:
  Name: text
  # Null for a file without a version.
  Version: text?
Win32_Group:
  Name: text
Win32_LogicalFileSecuritySetting.GetSecurityDescriptor:
  Descriptor: any
Win32_SecurityDescriptor:
  Owner: any
  ControlFlags: number
  # Null if there is no list, or an empty one.
  DACL: any~
Win32_ACE:
  Trustee: any
  AccessMask: number
  AceFlags: number
  AceType: number
Win32_Trustee:
  SIDString: text
  # Null for an account that Windows has no name for.
  Domain: text~
  Name: text~
Win32_QuickFixEngineering:
  HotFixID: text
  # A text in several forms, or empty. Nothing may fail because of it: see hosts/hotfix_dates.py.
  InstalledOn: any~
Win32_NTLogEvent:
  EventCode: number
  TimeGenerated: date
  EventType: number
  SourceName: text?
  ComputerName: text?
  # Null if the source has no texts on this host, or passed no strings.
  Message: text?
  InsertionStrings: texts?
# Names of the counters from queries of monitoring tools: up to Exchange 2010 there was one for all queues [V].
Win32_PerfFormattedData_MSExchangeTransportQueues_MSExchangeTransportQueues:
  Name: text
  InternalAggregateDeliveryQueueLengthAllInternalQueues: number~
  ExternalAggregateDeliveryQueueLengthAllExternalQueues: number~
  SubmissionQueueLength: number

# root/Microsoft/Windows/TaskScheduler
MSFT_ScheduledTask:
  State: number
PS_ScheduledTask.GetInfoByName:
  cmdletOutput: any
MSFT_TaskDynamicInfo:
  LastTaskResult: number

# root/mscluster
MSCluster_Node:
  Name: text
  State: number
  # Since Windows Server 2012; on 2008 R2 an update brings it [V, KB 2494036].
  NodeWeight: number
MSCluster_Node.WillOfflineLoseQuorum:
  ReturnValue: flag
MSCluster_ResourceGroup:
  Name: text
  GroupType: number
  # Null while the group moves [I].
  OwnerNode: text
