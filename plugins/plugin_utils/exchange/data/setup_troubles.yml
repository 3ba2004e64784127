---
# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

# Known problems of the setup of Exchange 2013 and later, by its log. All that match are reported, in this order.
#   rules         prerequisites by setup's names, one of which was not met
#   text          lists of words in the log of the run, in any case: all words of one of the lists
#   step          beginning of the failed step's name; with `text`, both must match
#   rather_than   problems that are not reported with this one, because it is more exact, or causes them
#   again         true if the same setup succeeds a little later without any change
#   way           how to go on if the same setup cannot continue: graphical, or recover
#   explanation, remedy   for the operator
#   source        source and certainty: V = read there, L = several reports, R = general knowledge
# "logs": setup logs that Microsoft's support has published; "reviewer": the support's public SetupLogReviewer.

restart_pending:
  rules: [RebootPending, PendingRebootWindowsComponents]
  explanation: Windows still waits for a restart that an earlier installation has asked for.
  remedy: >-
    Restart the server, then run setup again. Where it says so for ever, something asks anew after each restart: look at
    PendingFileRenameOperations below HKLM\SYSTEM\CurrentControlSet\Control\Session Manager.
  source: "V: logs; places in the registry: V, the support's Get-ServerRebootPending"

open_files:
  rules: [ProcessNeedsToBeClosedOnUpgrade]
  text: [[has open files]]
  explanation: A program holds files of Exchange open; setup names it, with its process number.
  remedy: >-
    Close that program (an open management shell, a monitoring agent), or wait until mscorsvw has ended. Then run setup
    again.
  source: "V: logs"

other_installation:
  text: [[Error code is 1618]]
  again: true
  explanation: Windows Installer was at work for another installation, and setup does not wait for that.
  remedy: See in the Application log which installation it was (source MsiInstaller), and let it end. Then run setup again.
  source: "V: the code, Windows Installer; how setup writes such a code: logs"

scripts_refused:
  step: AllRolesPreFileCopy
  text: [[AuthorizationManager check failed]]
  rather_than: [files_removed]
  explanation: Group Policy says which scripts of PowerShell may run, and refuses those of setup.
  remedy: &without_policy >-
    Take the server out of the policy "Turn on Script Execution" (Windows PowerShell, for computers and for users) first, and
    run gpupdate there.
  source: "V: Microsoft's page on the rule PowerShellExecutionPolicyCheckSet; that no file is removed yet: R"

files_removed:
  text: [[AuthorizationManager check failed]]
  way: recover
  explanation: >-
    Group Policy says which scripts of PowerShell may run. Setup has stopped WMI, without which no script runs then, and has
    removed files of Exchange already.
  remedy: *without_policy
  source: "V: Microsoft's article 2810617, which says that this setup cannot be resumed"

server_incomplete:
  text: [[Only disaster recovery mode is available]]
  way: recover
  explanation: Active Directory knows this server as one with Exchange, and too little of Exchange is left on it.
  remedy: Do not delete the server's object in Active Directory, which holds its settings and databases.
  source: "L: several reports of this sentence; Microsoft's page on recovering Exchange servers"

directory_not_prepared:
  rules: [GlobalUpdateRequired, SchemaUpdateRequired, ProvisionedUpdateRequired]
  text: [[Exchange organization-level objects have not been created]]
  # Without the organisation's objects setup can read nothing else there, and does not find the roles of the server.
  rather_than: [domain_not_prepared, directory_state, directory_unreachable, role_missing]
  explanation: >-
    Active Directory is not prepared for this version, and the account that setup ran with, or the place of this server,
    does not allow setup to do that by itself.
  remedy: >-
    Have it prepared with the same medium (Setup.exe /PrepareAD) by a member of Schema Admins and Enterprise Admins, on a
    computer in the domain and site of the schema master. Wait until it has replicated, then run setup again.
  source: "V: logs; Microsoft's document on preparing Active Directory"

domain_not_prepared:
  rules: [DomainPrepRequired, LocalDomainPrep]
  text: [[needs to be prepared using Setup /PrepareDomain]]
  explanation: The domain of this server is not prepared for this version.
  remedy: >-
    Run Setup.exe /PrepareDomain of the same medium there as a member of Domain Admins and Organization Management, wait
    until it has replicated, then run setup again.
  source: "V: logs; Microsoft's document on preparing Active Directory"

no_exchange_rights:
  rules:
    - GlobalServerInstall
    - DelegatedBridgeheadFirstInstall
    - DelegatedCafeFirstInstall
    - DelegatedClientAccessFirstInstall
    - DelegatedFrontendTransportFirstInstall
    - DelegatedMailboxFirstInstall
    - DelegatedUnifiedMessagingFirstInstall
  explanation: The account that setup ran with is not a member of Organization Management.
  remedy: Make it a member of that role group, log on with it again, and run setup again.
  source: "V: logs"

directory_unreachable:
  rules: [CannotAccessAD]
  rather_than: [forest_level, directory_state]
  text: [[Unable to set shared config DC], [TopologyClientTcpEndpoint]]
  explanation: Setup has lost the domain controller, or the service through which Exchange finds one.
  remedy: >-
    See that MSExchangeADTopology runs and is not disabled, and that a domain controller with the global catalog answers
    in the server's own site. Then run setup again.
  source: "V: logs, reviewer"

directory_state:
  rules: [AdInitErrorRule]
  explanation: Setup could not read the state of Active Directory.
  remedy: >-
    Correct what the sentence after the colon says; mostly a domain controller does not answer, or the account may not read
    there. Then run setup again.
  source: "V: logs; the remedy: R"

forest_level:
  rules: [ForestLevelNotWin2003Native, ForestLevelNotWin2012R2]
  explanation: The functional level of the forest is lower than this version asks for.
  remedy: >-
    Raise it when no domain controller is older than that (Active Directory Domains and Trusts), then run setup again.
  source: "V: logs; Microsoft's supportability matrix"

site_unknown:
  rules: [InvalidADSite, PrimaryDNSTestFailed, HostRecordMissing]
  explanation: The server does not find its own name in DNS, or its site in Active Directory.
  remedy: >-
    See that its DNS servers are those of the domain and answer, that it has a record there (ipconfig /registerdns), and that
    its address belongs to a subnet of a site. Then run setup again.
  source: "V: the rules in logs; the remedy: R"

controller_in_other_site:
  rules: [DomainControllerIsOutOfSite]
  explanation: Setup was given, or has chosen, a domain controller of another site.
  remedy: Name one of the server's own site (/DomainController), or see which site the server's address belongs to.
  source: "V: logs, reviewer"

remote_registry:
  rules: [RemoteRegException]
  explanation: The server does not let setup read its own registry over the network.
  remedy: Start the service RemoteRegistry, and see that the server finds itself by its full name in DNS.
  source: "V: reviewer; the service: R"

transactions_stopped:
  rules: [MSDTCStopped]
  explanation: The Distributed Transaction Coordinator does not run.
  remedy: Start the service MSDTC, then run setup again.
  source: "V: reviewer"

service_stopped:
  rules:
    - EventSystemStopped
    - MpsSvcStopped
    - NetTcpPortSharingSvcNotAuto
    - W3SVCDisabledOrNotInstalled
    - WinRMServiceDisabledOrNotInstalled
    - WindowsInstallerServiceDisabledOrNotInstalled
  explanation: A service of Windows does not run, or does not start with Windows, as setup asks for it.
  remedy: Give it its usual start type (NetTcpPortSharing has to start automatically), start it, and run setup again.
  source: "V: the rules in logs"

services_deleted:
  rules: [ServicesAreMarkedForDeletion]
  explanation: Windows is still about to delete services that an earlier setup has removed.
  remedy: Close what shows or holds services (services.msc, monitoring), restart the server, and run setup again.
  source: "V: the rule in logs; the remedy: R"

script_policy:
  rules: [PowerShellExecutionPolicyCheckSet]
  explanation: Group Policy says which scripts of PowerShell may run, and would make setup fail halfway.
  remedy: *without_policy
  source: "V: Microsoft's page on this rule"

old_servers:
  rules: [E16E12CoexistenceMinVersionRequirement, E16E14CoexistenceMinVersionRequirement, E19E14CoexistenceRequirement,
          E16E15CoexistenceMinVersionRequirement, Exchange2000or2003PresentInOrg]
  explanation: The organisation has a server that is too old beside this version.
  remedy: >-
    Update it, or move what it still holds and uninstall Exchange there; the log names it. Then run setup again.
  source: "V: the rules in logs; Microsoft's pages on them"

url_rewrite_missing:
  rules: [IISURLRewriteNotInstalled]
  explanation: IIS lacks the module URL Rewrite, which this version needs.
  remedy: Install URL Rewrite 2.1 for IIS, then run setup again.
  source: "V: reviewer"

watermark:
  rules: [InstallWatermark]
  text: [[Setup previously failed while performing the action, "resume setup by performing the action"]]
  way: graphical
  explanation: The first installation of a role failed, and unattended setup does not continue it.
  remedy: Start the graphical setup of the same medium, which does. Do not delete the watermark from the registry.
  source: "V: the support's page on this rule"

command_line:
  text: [[Invalid command line arguments]]
  explanation: Setup does not know a switch of its command line, or misses one.
  remedy: >-
    Compare it with Setup.exe /help:install; since Exchange 2016 CU22 and 2019 CU11 the switch for the licence ends in
    _DiagnosticDataON or _DiagnosticDataOFF.
  source: "V: logs; the switches: Microsoft's document on unattended setups"

event_log_closed:
  text: [["Cannot open log for source"]]
  explanation: Administrators may not write to the event log Application, and setup begins with an entry there.
  remedy: >-
    Give them that right again: it stands in CustomSD below HKLM\SYSTEM\CurrentControlSet\Services\EventLog\Application,
    mostly by a policy for the access to event logs.
  source: "V: Microsoft's article on error messages when upgrading cumulative updates"

scripting_agent:
  text: [[ScriptingAgentConfig.xml]]
  rather_than: [folder_missing]
  explanation: The Scripting Agent is switched on in the organisation, and this server lacks its file.
  remedy: >-
    Copy ScriptingAgentConfig.xml to Bin\CmdletExtensionAgents of Exchange's folder from another server, or switch the agent
    off for the time (Disable-CmdletExtensionAgent "Scripting Agent").
  source: "V: Microsoft's page on recovering Exchange servers"

hybrid_settings:
  rules: [DidOnPremisesSettingCreatedAnException]
  explanation: An organisation relationship has no ApplicationUri, so that setup fails when it checks hybrid settings.
  remedy: Give it one (Set-OrganizationRelationship -TargetApplicationUri); the log names it near TargetApplicationUri.
  source: "V: reviewer"

services_disabled:
  text: [[either because it is disabled], [service, cannot be started due to the following error]]
  explanation: >-
    A service cannot be started, because it is disabled: setup disables Exchange's services while it works, and an
    earlier run that failed has left them so.
  remedy: >-
    Give the services their start types back (automatic, for those that were), move the folder C:\ExchangeSetupLogs away,
    because setup takes old notes from it, and run the same setup again.
  source: "V: logs; Microsoft's article on failed updates of Exchange"

service_notes:
  text: [[Exception calling, Reverse]]
  explanation: No service of Exchange was running, and setup fails on the empty list of services to stop.
  remedy: Enable and start one of them, for example MSExchangeADTopology, and run setup again.
  source: "V: logs; cause and remedy: diecknet.de, 2022-06-23"

installer_packages_missing:
  text:
    - [The installation source for this product is not available]
    - [Installing product, Fatal error during installation]
    - [Unable to remove product with code, Fatal error during installation]
    - [Installing a new product. Package, Object reference not set to an instance of an object]
    - [Couldn't remove product with code]
  explanation: >-
    Windows Installer lacks the package of the installed version in C:\Windows\Installer, or cannot use it, so that it
    can neither be removed nor upgraded.
  remedy: >-
    Restore the packages with Microsoft's FixInstallerCache.ps1 and the medium of the installed cumulative update, not of
    the new one. Then run the same setup again.
  source: "V: logs, reviewer"

connector_conflict:
  text: [[Receive connectors assigned to different Transport roles]]
  explanation: Receive connectors of two transport services are bound to the same address and port; the log names one.
  remedy: >-
    Give that one the TransportRole of the other, or another port: Set-ReceiveConnector, in the Exchange Management Shell of
    another server. Without one, delete it with ADSI Edit, below the server's SMTP Receive Connectors. Then run the same
    setup again.
  source: "V: practical365.com on receive connector conflicts; the way without another server: R"

transport_not_started:
  text: [["Service 'MSExchangeTransport' failed to reach status 'Running'"]]
  rather_than: [service_not_started]
  explanation: Transport did not start. Mostly a transport agent of another maker does not load in the new version.
  remedy: >-
    The Application log names it (event 4999). Switch it off (Disable-TransportAgent), run the same setup again, and
    ask its maker for a newer one.
  source: "V: Microsoft's article 2938053, reports on dkim-exchange"

service_not_started:
  text: [[failed to reach status]]
  explanation: A service of Exchange did not start in time, or did not stop.
  remedy: >-
    See in the Application and System logs why. Bring it there by hand, and run the same setup again.
  source: "V: published errors of setups for a start; for a stop: R"

certificate_expired:
  text: [[The certificate is expired]]
  explanation: A certificate that Exchange uses has expired.
  remedy: Renew it, give the new one its services (Enable-ExchangeCertificate), and run the same setup again.
  source: "V: reviewer"

certificate_without_key:
  text: [[Insufficient rights to grant Network Service access to the certificate]]
  explanation: The account of setup cannot read the private key of a certificate that Exchange uses, or it is gone.
  remedy: >-
    Import that certificate again with its key and as this account, or bind another one in IIS Manager and give it the
    services (Enable-ExchangeCertificate). Then run the same setup again.
  source: "V: a report of 2019 CU14, community.certifytheweb.com/t/2173"

system_mailbox:
  text:
    - [Database is mandatory on UserMailbox]
    - [UPN value provided for addition/modification is not unique forest-wide]
  explanation: A system or arbitration mailbox has no database, or a logon name that another account has as well.
  remedy: >-
    Give the mailbox a database (homeMDB), or its account a logon name of its own; do not delete it. The log names the
    object. Then run setup again.
  source: "V: logs, reviewer"

group_missing:
  text:
    - [otherWellKnownObjects, points to an invalid DN or a deleted object]
    - [otherWellKnownObjects attribute, of the wrong group type]
    - [CreateOrMoveEWPGroup]
  explanation: A group of Exchange in Active Directory was deleted, moved or changed, and setup still needs it.
  remedy: >-
    Restore the group, or have the support's SetupAssist.ps1 take the broken reference out; the organisational unit
    Microsoft Exchange Security Groups belongs at the root of the domain. Then prepare the directory again.
  source: "V: reviewer"

public_folder_tree:
  rather_than: [object_exists]
  text: [["The object 'CN=Folder Hierarchies", already exists]]
  explanation: The hierarchy of public folders is missing in Active Directory, though its container is there.
  remedy: >-
    Create an object of class msExchPFTree with msExchPFTreeType 1 in the container that the log names, wait until it has
    replicated, and run setup again.
  source: "V: logs, reviewer"

object_exists:
  text: [[Active Directory operation failed on, already exists]]
  explanation: Setup does not see an object in Active Directory that is there, mostly for lack of a right to it.
  remedy: See that the object named in the log inherits its permissions and denies nothing. Then run setup again.
  source: "V: reviewer"

schema_import:
  text: [[error while running 'ldifde.exe' to import the schema file]]
  explanation: Active Directory has refused a part of the schema.
  remedy: >-
    Read the file ldif.err that the log names: it says which object; repair that, and prepare the schema again.
  source: "V: reviewer"

directory_rights:
  text: [[INSUFF_ACCESS_RIGHTS], [The user has insufficient access rights]]
  explanation: Active Directory has refused a change for lack of a right.
  remedy: >-
    Run this part with a member of Enterprise Admins (of Schema Admins too, for the schema), and see that nothing denies
    the account the object that the log names.
  source: "V: logs, reviewer"

virtual_directories:
  text:
    - ["The virtual directory '", already exists under]
    - [(Default Web Site)' couldn't be found on]
    - [(Exchange Back End)' couldn't be found on]
    - [Process execution failed with exit code 50]
    - [Configuration.Tasks.VirtualDirectoryIdParameter]
    - ["parameter 'RequireSSL' because it is null"]
  explanation: >-
    IIS and Active Directory do not have the same virtual directories of Exchange, or one of them twice.
  remedy: >-
    Compare them with the support's SetupAssist.ps1; remove what is doubled, create what is missing. Then run the same
    setup again.
  source: "V: logs, reviewer"

folder_rights:
  text: [[insufficient privileges to access this directory]]
  explanation: Setup may not write into a folder of Exchange.
  remedy: >-
    Switch inheritance on for the folder that the log names, give SYSTEM and Administrators full control, and run the
    same setup again.
  source: "V: Microsoft's article on failed updates of Exchange"

filter_configuration:
  step: BridgeheadComponent___9FAA17C4
  text: [[Access to the path is denied]]
  explanation: Setup may not write the configuration of the malware filter (FIP-FS\Data\Configuration.xml).
  remedy: See who may write to that file, and whether a virus scanner holds it. Then run the same setup again.
  source: "V: reviewer"

firewall_stopped:
  text: [[no more endpoints available from the endpoint mapper], ["0x800706D9"]]
  explanation: The service of Windows' firewall does not run, and setup cannot add its rules.
  remedy: Set MpsSvc to start automatically, start it, and run the same setup again. The firewall itself may stay off.
  source: "V: logs"

search_foundation:
  text: [[Failure configuring SearchFoundation]]
  explanation: Remains of an earlier search installation are in the way.
  remedy: >-
    Stop HostControllerService, remove the nodes below Bin\Search\Ceres\HostController\Data of Exchange's folder, and run
    the same setup again.
  source: "V: logs, reviewer"

search_path:
  step: AdminToolsComponent___99aa0a89
  explanation: >-
    The account that setup ran with has an unusual PATH: a program of Windows was not found there, or found twice.
  remedy: Give it the PATH that Windows has by default, with one mmc.exe, and run the same setup again.
  source: "L: reports in Microsoft's forum"

started_from_bin:
  text: [["\\Bin\\ManageScheduledTask.ps1' is not recognized"], ["Couldn't open package", "\\bin\\Setup"]]
  explanation: The setup of the installed version was started, and not that of the medium.
  remedy: Start the medium's Setup.exe by its full path.
  source: "V: reviewer"

database_not_mounted:
  text: [[Failed to mount database]]
  explanation: A database that setup needs does not mount.
  remedy: Find out why from the server's Application log, mount it, and run the same setup again.
  source: "V: reviewer"

folder_missing:
  text: [["Cannot find path '", because it does not exist]]
  explanation: A folder of Exchange is missing.
  remedy: Create the folder that the log names, and run the same setup again.
  source: "V: logs, reviewer"

role_missing:
  rules: [BridgeheadRoleNotInstalled, UnifiedMessagingRoleNotInstalled, MailboxRoleNotInstalled]
  explanation: Setup misses a role on this server that it is to upgrade.
  remedy: >-
    See which roles an earlier run has left unfinished (below HKLM\SOFTWARE\Microsoft\ExchangeServer\v15), and whether the
    medium is of the same product.
  source: "V: logs; the remedy: R"
