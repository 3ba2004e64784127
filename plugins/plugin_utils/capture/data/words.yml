---
# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
#
# Words that stay in a capture, because every site has them, so they reveal nothing about one. All other words are
# replaced, so add a word that readers need. Case does not matter. A word with hyphens or underscores is one word.

words:
  # Servers and what is on them: services of Windows [V, Microsoft's lists of the services of Windows Server
  # 2016 to 2022].
  - >-
    ADWS AeLookupSvc ALG AppIDSvc Appinfo AppMgmt AppReadiness AppXSvc AudioEndpointBuilder Audiosrv AxInstSV BFE
    BITS BrokerInfrastructure Browser BTAGService BthAvctpSvc camsvc CDPSvc CertPropSvc CertSvc ClipSVC ClusSvc
    COMSysApp CoreMessagingRegistrar CryptSvc DcomLaunch defragsvc DeviceAssociationService DeviceInstall
    DevQueryBroker DFS DFSR Dhcp DHCPServer diagnosticshub.standardcollector.service DiagTrack DispBrokerDesktopSvc
    dmwappushservice DNS Dnscache DoSvc dot3svc DPS DsmSvc DsSvc EapHost EFS embeddedmode EntAppSvc EventLog
    EventSystem fdPHost FDResPub FontCache FrameServer gpsvc GraphicsPerfSvc hidserv HvHost IISADMIN IKEEXT
    InstallService iphlpsvc IsmServ Kdc KeyIso KPSSVC KtmRm LanmanServer LanmanWorkstation lfsvc LicenseManager
    lltdsvc lmhosts LSM MapsBroker MMCSS mpssvc MSDTC MSiSCSI msiserver NcaSvc NcbService Netlogon Netman
    NetMsmqActivator NetPipeActivator netprofm NetSetupSvc NetTcpActivator NetTcpPortSharing NgcCtnrSvc NgcSvc
    NlaSvc nsi NTDS NtFrs PcaSvc PerfHost PhoneSvc pla PlugPlay PolicyAgent Power PrintNotify ProfSvc PushToInstall
    QWAVE RasAuto RasMan RemoteAccess RemoteRegistry RmSvc RpcEptMapper RpcLocator RpcSs RSoPProv sacsvr SamSs
    SCardSvr ScDeviceEnum Schedule SCPolicySvc seclogon SecurityHealthService SEMgrSvc SENS Sense SensorDataService
    SensorService SensrSvc SessionEnv SgrmBroker SharedAccess ShellHWDetection shpamsvc smphost SNMP SNMPTRAP
    Spooler sppsvc SSDPSRV ssh-agent SstpSvc StateRepository stisvc StorSvc svsvc swprv SysMain SystemEventsBroker
    TabletInputService tapisrv TermService TermServLicensing Themes TieringEngineService TimeBrokerSvc TokenBroker
    TrkWks TrustedInstaller tzautoupdate UALSVC UevAgentService UI0Detect UmRdpService upnphost UserManager UsoSvc
    VaultSvc vds vmicguestinterface vmicheartbeat vmickvpexchange vmicrdv vmicshutdown vmictimesync vmicvmsession
    vmicvss VMTools VSS W32Time W3LOGSVC W3SVC WaaSMedicSvc WalletService WarpJITSvc WAS WbioSrvc Wcmsvc
    WdiServiceHost WdiSystemHost WdNisSvc Wecsvc WEPHOSTSVC wercplsupport WerSvc WiaRpc WinDefend
    WinHttpAutoProxySvc Winmgmt WinRM wisvc wlidsvc wmiApSrv WMSVC WPDBusEnum WpnService WSearch wuauserv
    XblAuthManager XblGameSave
  # Exchange: services, components, states and other words of its enumerations [V, its documentation].
  - >-
    Active ActiveSyncProxy Allow AutoDiscoverProxy AutoSuspended BestAvailability BestEffort Blocked Both Cafe
    CafeLAMv2 Changed Client ClientAccess Coexistence Connecting Continuous Crawling DateInvalid DefaultProxy
    Deleted Delivery Deny Deployment Disabled Disconnected DisconnectedAndHealthy DisconnectedAndResynchronizing
    Dismounted Dismounting DnsConnectorDelivery Down Draining DSA E4EProxy ECC EcpProxy Edge EdgeTransport Enabled
    Enterprise EnterpriseEvaluation EwsProxy Expired Failed FailedAndSuspended Federation FMS ForwardSyncDaemon
    FrontendTransport Full Functional Global GoodAvailability HealthApi Healthy HealthyAndUpgrading High
    HighAvailability HostControllerService HttpProxyAvailabilityGroup Hub HubTransport IIS IMAP ImapProxy Inactive
    Initializing InterceptorTable IntrasiteOnly Invalid Joining Local LocalMachine LogExportProvider Lossless Low
    Lsass Mailbox MailboxDeliveryProxy Maintenance MapiProxy Monitoring Mounted Mounting MSExchangeADTopology
    MSExchangeAntispamUpdate MSExchangeCompliance MSExchangeDagMgmt MSExchangeDelivery MSExchangeDiagnostics
    MSExchangeEdgeSync MSExchangeFastSearch MSExchangeFrontEndTransport MSExchangeHM MSExchangeHMRecovery
    MSExchangeImap4 MSExchangeIMAP4BE MSExchangeIS MSExchangeMailboxAssistants MSExchangeMailboxReplication
    MSExchangeMitigation MSExchangeNotificationsBroker MSExchangePop3 MSExchangePOP3BE MSExchangeRepl MSExchangeRPC
    MSExchangeServiceHost MSExchangeSubmission MSExchangeThrottling MSExchangeTransport MSExchangeTransportLogSearch
    MSExchangeUM MSExchangeUMCR New NodeAndFileShareMajority NodeMajority None Normal NotApplicable OabProxy Offline
    Online OwaProxy PartialOnline Paused Pending PendingRequest Plain Poison POP PopProxy Primary ProvisioningRps
    PushNotificationsProxy Ready RecoveryActionsEnabled Remote RestProxy Resynchronizing Retry
    RevocationCheckFailure Revoked RoutingService RoutingUpdates RpcProxy RpsProxy RSA RwsProxy
    SearchExchangeTracing Secondary Seeding SeedingSource Server ServerWideOffline ServiceDown ShadowRedundancy
    SharedCache Sidelined SinglePageRestore Site SMTP SmtpDeliveryToMailbox Standard StandardEvaluation Submission
    Suspended Tms Trial UM UMCallRouter Unchanged Undefined UnifiedMessaging Unknown Unreachable Unrestricted
    Untrusted Up Valid Witness wsbexchange XropProxy
  # Windows and its programs: words of queries and output, names in the registry, attributes of the directory
  # [V, the product's queries and the responses of its lab].
  - >-
    a-d ACCEPTS_SHUTDOWN Access Accounts ACP ADAM ADAM_MSExchange added Address Admin AdminDest Administrative
    Administrator Administrators AdminTools After Agent Alias all allowedChildClassesEffective an and Anti-spam
    Append Application approved are as Assistants Attendant Audit Auth AuthConfig Auto AUTO_START autocheck autochk
    AutoFailbackType Availability available Backend Backup backup-due bad base Based been Before Begin Bin
    BINARY_PATH_NAME boot BootExecute Build bytes CafeRole Call cbbeab0-bc9a-0e0c-8ec2-361582f2e770 Certificate
    certutil CHECKPOINT CIM_DataFile ClientAccessRole clusres cluster ClusterInstanceID ClusterName
    ClusterNameResource cmd cn CodePage command Comment completed Compliance Component ComputerName Configuration
    configurationNamingContext ConfiguredVersion Console Consult Contains Content Control Controller Controllers
    Coordinator cp437 Credential crossRef CSCFlags CSDVersion csrss csv CurrentBuildNumber CurrentControlSet
    Action AutoRun Command Processor DelayedAutostart DelayedExpansion DisableDomainCreds DynamicSiteName EnableScripts
    EpmapSavedContextCap ExecutionPolicy Flags HKCU InProgress LaunchProtected Lsa RootDir SiteName UBR Watermark
    CurrentMajorVersionNumber CurrentMinorVersionNumber CurrentVersion DAG DAGFileShareWitnesses Data Database
    DatabaseAvailabilityGroup DatabaseCopyStatusEntry databases datafile datetime dead Default
    Default-First-Site-Name defaultNamingContext DeleteFlag DEMAND_START DEPENDENCIES DependsOn DestPath details
    DeviceID Diagnostics dir Directory Disk DISPLAY_NAME DisplayName Distributed dll DllName dNSHostName do does
    Domain E2KSP3_ENGLISH E3SP2ENG echo edb EdgeSync EdgeTransportRole else Emergency emsmta End Ending Engine
    English EnumQueryServicesStatus Environment Error ERROR_CONTROL ESE ESE97 ESE98 ESENT Event EventCode events
    EventType Exchange ExchangeCertificate ExchangeServer Exchsrvr EXE exist exit exmgmt explorer exres ExSetup
    Extension Extensions FailoverPeriod FailoverThreshold false fciv file Files Filter find First fo Folder for
    Capacity
    Framework FreeSpace FROM Frontend FrontendTransportRole fSMORoleOwner FYDIBOHF23SPDLT GB get go Group Groups has
    hash hashfile Health HKEY_LOCAL_MACHINE HKEY_USERS HKLM HKU Host Hostname HotFix HotFixID HTTP https
    HubTransportRole ID Idle if IGNORES_SHUTDOWN IMAP4 IMAP4Svc in inetinfo INFO Information InformationStore
    InsertionStrings installed Installer InstallLanguage InstallProperties Instance Instrumentation IP is
    IsAlivePollInterval Issuer json key Language LastBootUpTime ldap ldaps Listing LOAD_ORDER_GROUP LocalAccount
    LocalDateTime localgroup LocalPackage LocalSystem Log Logfile logicaldisk Logon LooksAlivePollInterval mad Mail
    MailboxDatabase MailboxRole MailboxServer mailops Mailroot Management Manager Manual MaxQuorumLogSize MaxUses
    mdbdata medium memberOf Members Message Messaging Microsoft Mitigation Mode more MS ms-Exch-Schema-Version-Pt
    MSADC MSCluster_Node MSComplianceAudit MSCS MSExchangeCalCon MSExchangeDS MSExchangeEdgeCredential MSExchangeES
    MSExchangeIMC MSExchangeKMS MSExchangeMCA MSExchangeMGMT MSExchangeMTA MSExchangeSA MSExchangeSRS
    MSExchangeCCMC MSExchangeCoCo MSExchangeCONF MSExchangeGWRtr LME-GWISE LME-NOTES
    msExchCurrentServerRoles msExchEDBFile msExchEDBOffline msExchOrigMDB msExchExchangeServer msExchMDBAvailabilityGroupLink
    msExchMessageDeliveryConfig msExchOrganizationContainer msExchOwningServer msExchPrivateMDB msExchPublicMDB
    mailNickname msExchRecipientTypeDetails Blob Certificates SystemCertificates Connector
    msExchSmtpPickupDirectory Get-Mailbox IgnoreDefaultScope Pickup PrimarySmtpAddress vsi MsiInstaller
    confirm-addon-mailbox-manager confirm-connector
    msExchServerSite msExchSmtpQueueDirectory msExchSystemObjectsContainer msExchUce MSExConfMCU MSExConfMgmt msi
    MsiBuildMajor MsiBuildMinor MsiInstallPath MsiProductMajor MsiProductMinor msp MSSEARCH msvcr110 msvcr120 MTA my
    Name ncacn_ip_tcp ncacn_np ncacn_vns_spp nCName NDP Net netbios nETBIOSName Network networkAddress NewestBuild
    News nh nlb Nls NNTP NntpSvc no node NodeName nodes not NOT_PAUSABLE NOT_STOPPABLE NT NTBackup nTDSDSA ntevent
    nul Number object objectCategory objectClass Objects objectVersion OEMCP of Off OpenService operatingSystem
    Operation or Organization os owners Pack Parameters ParametersPrivate ParametersPublic Partitions Patches Path
    PendingTimeout Permissions PersistentState Physical Play Plug Policies POP3 POP3Svc PossibleOwners PowerShell
    PreferredOwners present Print priv1 Procedure Process ProcessId ProductName ProductOptions Products ProductSuite
    ProductType Program Protocol Protocols pub1 Public Publishing qc query QueryServiceConfig Queue Quorum R2
    rangeUpper RebootPending RebootRequired Recovery Redistributable reg REG_BINARY REG_DWORD REG_MULTI_SZ REG_SZ
    registry Release Remark Replication report RequireKerberos res resource resources ResourceTypes RestartAction
    RestartPeriod RestartThreshold RESvc Rewrite roll rootDomainNamingContext Router Routing RPC run RUNNING
    sAMAccountName sc scheduled Scheduler Schema schemaNamingContext schtasks Search Security SELECT Serial
    serialNumber ServerComponentStatePresentationObject ServerNT serverReference serverRole Servers service
    SERVICE_EXIT_CODE SERVICE_NAME SERVICE_START_NAME ServicePackBuild ServicePackNumber Services Servicing Session
    Interface ServicingInProgress
    Settings Setup SHA256 Shares SID Signature Simple Sites SmallBusinessServer smss SMTPSVC SOFTWARE SourceName
    SP4_550I specified spoolsv srsmain SslBindingInfo SslCertHash SslCertStoreName SslSniBindingInfo Stacks
    START_TYPE started starting StartMode STATE status stm STOPPABLE Stopped Storage Store Subject SubnetMask subtree
    SUCCESS successfully svchost system system32 SystemConfiguration SystemConfigurationTasks systemFlags SystemRoot TAG
    Task tasklist tasks Tcpip Terminal The There Throttling Thumbprint Time TimeGenerated timespan to tokenGroups
    top Topology Transaction Transfer Transport TransportServer TRUE txt TYPE UCE UCMA unable Unified
    UnifiedMessagingRole Uninstall UnpackedVersion Update UpdateExeVolatile Updates URL user UserData
    userPrincipalName Users value ver Verify Version Virtual Visual Volume WAIT_HINT Web WebHosting WHERE Wide
    WillOfflineLoseQuorum WIN32_EXIT_CODE Win32_Group Win32_LogicalDisk Win32_MountPoint Win32_NTLogEvent
    Win32_OperatingSystem WIN32_OWN_PROCESS Win32_Process Win32_QuickFixEngineering Win32_Service WIN32_SHARE_PROCESS
    Win32_Volume Windows WindowsUpdate winlogon winrshost wlbs wmic Workstation World WS-Management x64 yes zI
    AU AUOptions DefaultService InstalledOn NoAutoUpdate UseWUServer
  # Other names that this collection knows: updates, words for exit codes, conditions of setup [V, the tables of the
  # product].
  - >-
    ACCESS_DENIED ActivateOnServer ActivationDisabledAndMoveNow ActivationPreference ActivationSuspended ActiveCopy
    ActiveDatabaseCopy AutoActivationPolicy
    ActiveManager Add-MailboxDatabaseCopy AddressBook AdminDisplayVersion AdminToolsComponent___99aa0a89
    AggregateDeliveryQueueLengthAllQueues ExternalAggregateDeliveryQueueLengthAllExternalQueues
    InternalAggregateDeliveryQueueLengthAllInternalQueues AlertValue ALL_NODES_NOT_AVAILABLE AllRolesPreFileCopy AntiVirus
    ApplicationUri AuthorizationManager AutoShareServer BackupExec backupTarget BAD_NETPATH
    BridgeheadComponent___9FAA17C4 BridgeheadRoleNotInstalled BrightStor BuildToBuildUpgrade CannotAccessAD
    CASDiscoverySvc CASUniversalAgent CatalogOnly CcmExec CertificateDomains ClusDisk CLUSTER_SHUTTING_DOWN
    ClusterIPAddress ClusterModeOnStart ClusterService CmdletExtensionAgents CommandNotFoundException
    ComplianceAuditService ConfigurationOnly ContentIndexState CopyQueueLength CqMg CreateOrMoveEWPGroup CredSSP
    CurrentCertificateThumbprint CurrentResult DatabaseCopyActivationDisabledAndMoveNow
    DatabaseCopyAutoActivationPolicy DatabaseName DatabaseSize DefWatch DelegatedBridgeheadFirstInstall
    DelegatedCafeFirstInstall DelegatedClientAccessFirstInstall DelegatedFrontendTransportFirstInstall
    DelegatedMailboxFirstInstall DelegatedUnifiedMessagingFirstInstall DeleteExistingFiles DeliveryType
    DEPENDENCY_ALREADY_EXISTS DEPENDENCY_NOT_FOUND DEPENDENT_RESOURCE_EXISTS DidOnPremisesSettingCreatedAnException
    Disable-CmdletExtensionAgent DisallowStartIfOnBatteries DomainController DomainControllerIsOutOfSite DomainId
    DomainPrepRequired DoNotEnableEP DoNotEnableEP_FEEWS DynamicWeight E16E12CoexistenceMinVersionRequirement
    E16E14CoexistenceMinVersionRequirement E16E15CoexistenceMinVersionRequirement E19E14CoexistenceRequirement
    E3SPnENG EdgeSyncSvc Enable-ExchangeCertificate EnableSecuritySignature EPT_NOT_REGISTERED ErrorCode eTrust
    EventSystemStopped Exchange2000or2003PresentInOrg exchange55 ExchangeSetup ExchangeSetupLogs ExecutionTimeLimit
    ExSetupUI FailbackType FailoverClustering FileInUse FileShareQuorum FixInstallerCache
    ForestLevelNotWin2003Native ForestLevelNotWin2012R2 Get-AuthConfig Get-ClusterNode Get-DatabaseAvailabilityGroup
    Get-ExchangeCertificate Get-ExchangeServer Get-HealthReport Get-MailboxDatabase Get-MailboxDatabaseCopyStatus
    Get-MailboxServer Get-ManagementRole Get-ServerComponentState Get-ServerHealth Get-ServerRebootPending
    Get-SettingOverride Get-TransportService GlobalServerInstall GlobalUpdateRequired GROUP_NOT_AVAILABLE GROUP_NOT_FOUND
    GROUP_NOT_ONLINE GroupType HealthChecker HealthService HealthSet HighestAvailable HKEY_CLASSES_ROOT
    HKEY_CURRENT_CONFIG HKEY_CURRENT_USER homeMDB HOST_NODE_NOT_AVAILABLE HOST_NODE_NOT_GROUP_OWNER
    HOST_NODE_NOT_RESOURCE_OWNER HostController HostException HostRecordMissing HttpProxy
    IAcceptExchangeServerLicenseTerms IAcceptExchangeServerLicenseTerms_DiagnosticDataOFF
    IAcceptExchangeServerLicenseTerms_DiagnosticDataON IgnoreNew IISURLRewriteNotInstalled InitShutdown InoRT
    InoTask Install-Exchange15 InstallWatermark INSUFF_ACCESS_RIGHTS InternalTransportCertificateThumbprint
    INVALID_NODE INVALID_OPERATION_ON_QUORUM INVALID_STATE InvalidADSite InvalidConfiguration IO_PENDING
    ipv6-literal IRPStackSize IsCore JBin JOIN_NOT_IN_PROGRESS LastFullBackup LastTaskResult LOCAL_NODE_NOT_FOUND
    LastDifferentialBackup LastIncrementalBackup config findstr QueueDatabasePath tokens
    AppEvent AutoBackupLogFiles Evt MaxSize Retention
    LocalAccountTokenFilterPolicy LocalDomainPrep LocalStates LogonType MailboxRoleNotInstalled MajorVersion
    managedBy ManagementObjectNotFoundException ManageScheduledTask MaximumActiveDatabases
    MaximumPreferredActiveDatabases MaxTimeoutms McAfee McAfeeFramework McShield McTaskManager MessageCount
    Microsoft-Windows-TaskScheduler MicrosoftNLB MicrosoftNLB_Node MinorVersion MonitorExchangeAuthCertificate
    Move-ActiveMailboxDatabase MoveSuppressed MoveToNewNode MpsSvcStopped MSCluster_ResourceGroup MSExchange
    MSExchangeCluster MSExchangeDX MSExchangeFB MSExchangeHMHost MSExchangeHMWorker MSExchangePCMTA
    MSExchangePowerShellAppPool msExchPFTree msExchPFTreeType msExchServer1SchemaMap msExchServer2SchemaMap
    MSFT_ScheduledTask MultipleInstancesPolicy NetBackup NetIQ NetTcpPortSharingSvcNotAuto NetWorker
    New-EdgeSubscription New-ExchangeCertificate New-MoveRequest NewCertificateEffectiveDate
    NewCertificateThumbprint NextHopDomain NO_PROTOCOLS NO_SUCH_FILE NODE_ALREADY_DOWN NODE_ALREADY_UP
    NODE_CANT_HOST_RESOURCE NODE_DOWN NODE_JOIN_IN_PROGRESS NODE_NOT_AVAILABLE NODE_NOT_FOUND NODE_NOT_MEMBER
    NODE_NOT_PAUSED NODE_PAUSED NODE_SHUTTING_DOWN NODE_UNREACHABLE NODE_UP NodeWeight NotAfter NtLmSsp
    nTSecurityDescriptor OBJECT_ALREADY_EXISTS OBJECT_IN_LIST OBJECT_NAME_INVALID OBJECT_NOT_FOUND
    OBJECT_PATH_INVALID ObjectName OmniBack OmniInet OnePoint OPERATION_ABORTED OperationalServers
    otherWellKnownObjects OWNER_NOT_IN_PREFLIST OwnerNode PACKET_LENGTH_TOO_LONG ParameterBindingException
    ParametersSystem ParseException PendingFileRenameOperations PendingRebootWindowsComponents PopImap
    PowerShell-Proxy PowerShellExecutionPolicyCheckSet PreferenceMoveFrequency PrepareAD PrepareAllDomains
    PrepareDomain PrimaryActiveManager PrimaryDNSTestFailed ProcessNeedsToBeClosedOnUpgrade ProductVersion
    ProtectedStorage PROTOCOL_VERSION ProvisionedUpdateRequired PS_ScheduledTask PSComputerName PSShowComputerName
    PublishCertificate PushNotifications QUORUM_RESOURCE RawData RecoverServer REG_DWORD_BIG_ENDIAN REG_EXPAND_SZ
    REG_FULL_RESOURCE_DESCRIPTOR REG_LINK REG_NONE REG_QWORD REG_RESOURCE_LIST REG_RESOURCE_REQUIREMENTS_LIST
    RegisterByXml RemotePowerShellEnabled RemoteStates Remove-DatabaseAvailabilityGroupServer
    Remove-MailboxDatabaseCopy ReplayLagTimes ReplayQueueLength ReplayService ReplicationType ReportingWebService
    RequireSSL RESMON_INVALID_STATE RESMON_ONLINE_FAILED RESOURCE_FAILED RESOURCE_NOT_AVAILABLE RESOURCE_NOT_FOUND
    RESOURCE_NOT_ONLINE RESOURCE_ONLINE RESOURCE_PROPERTIES_STORED RESOURCE_TYPE_NOT_FOUND ResultSize
    Resume-ClusterNode Resume-MailboxDatabaseCopy ReturnValue RootDirectory RPC_CALL_FAILED RPC_SEC_PKG_ERROR
    RPC_SERVER_UNAVAILABLE RpcClientAccess RSAT-Clustering-CmdInterface RunLevel RunspaceId SavRoam ScanMail
    SchedLgU SchemaUpdateRequired ScriptingAgentConfig SearchFoundation SecurityDescriptor SepMasterService
    SerializationData ServerName ServerRoles ServersInMaintenance ServerWideOfflineIsOffline SERVICE_DOES_NOT_EXIST
    SERVICE_NOT_ACTIVE ServicesActive ServicesAreMarkedForDeletion ServicesNotRunning Set-AuthConfig
    Set-DatabaseAvailabilityGroup Set-MailboxServer Set-OrganizationRelationship Set-PowerShellVirtualDirectory
    Set-ServerComponentState SetupAssist SharedWebConfig SharePoint SkipMoveSuppressionChecks SmcService
    SmtpRelayToConnectorSourceServers SmtpRelayToDag SmtpRelayToRemoteActiveDirectorySite SmtpRelayToRemoteAdSite
    SmtpRelayToServers SmtpRelayWithinAdSiteToEdge StartupMode STATUS_OBJECT_NAME_NOT_FOUND StatusCode
    StopIfGoingOnBatteries SubmissionQueueLength Suspend-MailboxDatabaseCopy SuspendComment SysmonLog SystemName
    TargetApplicationUri TargetDatabase TargetNode TaskName TaskScheduler TenantOrganizationConfig
    Test-ReplicationHealth Test-ServiceHealth TimeOut TopologyClientTcpEndpoint TopologyService TransportRoles
    TSAppCompat UnifiedMessagingRoleNotInstalled UNSUPPORTED_PROTOCOL Update-MailboxDatabaseCopy userCertificate
    UserId UserMailbox ValidateAndRenewAuthCertificate VirtualDirectoryIdParameter W3SVCDisabledOrNotInstalled
    WAIT_TIMEOUT Win32_PerfFormattedData_MSExchangeTransportQueues_MSExchangeTransportQueues
    WindowsInstallerServiceDisabledOrNotInstalled WinRMServiceDisabledOrNotInstalled WitnessServer WitnessShareInUse
  # Windows NT 4.0 and 2000, Exchange 5.5 and 2000: services and their programs, folders, values of the registry [V, the
  # product's queries or the lab's tables; services that only real servers have: R].
  - >-
    Alerter atsvc cisvc ClipSrv ClusterNetwork confmgmt continue_pending CustomSD DB DependOnGroup DependOnService
    Description dmadmin dmserver DSADATA dsamain EnableNetBIOS ErrorControl exchmem Exchsync Exscfg EXSSRV
    FailureActions Generic helpsvc HTTPFilter ImagePath IMCDATA InstallationType InstalledBy kmserver LanmanNT
    LicenseService Mbmngr Messenger msexcimc MSFTPSVC NetDDE NetDDEdsdm NtmsSvc NWCWorkstation PackageVersion
    pause_pending perfmon perfmon4 perfopt perfwiz priv pub PWatch RegisteredOrganization RegisteredOwner RSVP
    SCardDrv SeparateMonitor ServiceName ShareName start_pending StartupParameters stop_pending SubnetMask t120mcu
    TlntSvr TrkSvr UseNetworkName UtilMan WINNT WINS Wmi
  # Windows Installer's mark and program, and the doctor's readings.
  - a-z CommandLine fonts ini inprogressinstallinfo ipi msiexec Passed Unlimited win
  # Owners of files, and results of tasks [V, Microsoft's descriptions of these classes].
  - ExecutablePath GetInfoByName GetOwnerSid GetSecurityDescriptor Win32_LogicalFileSecuritySetting
  # Notes and jobs of this collection on a server.
  - >-
    about addon-interorg_replication addon-mailbox_manager balancing busy by-hand connector err exchange-services
    in-use line
    cmdlets hooks optimizer optimizer-by-hand out output prepared proof reported ServerComponentStates started unwell
    answers unpacked
    restart_marks superseded whole
  # Accounts and groups that Windows creates.
  - >-
    Administratoren Admins Amministratori Authenticated AUTHORITY Autorität Benutzer Builtin Computers Everyone
    Guest LocalService NetworkService Subsystem Trusted Utenti
  # Identifiers that this collection reads: UCMA's products, classes of the directory's schema [V, the code that reads
  # them].
  - >-
    0296c120-40da-11d1-a9c0-0000f80367c1 902f4f35-d5dc-4363-8671-d5ef0d26c21d bf967a7f-0de6-11d0-a285-00aa003049e2
    bf967a86-0de6-11d0-a285-00aa003049e2

# Names chosen by Exchange and Windows that may contain a site's own name by chance: a server may be called exchange.
phrases:
  - Microsoft Exchange
  - Microsoft Exchange Server
  - Microsoft\Exchange
  - Microsoft\Exchange Server
  - Windows Server
  - Exchange Server
  - Exchange Servers
  - Exchange Administrative Group
  - Exchange Install Domain Servers
  - Exchange Trusted Subsystem
  - Microsoft Exchange System Objects
  - Program Files
  - ExSetup.exe
  - store.exe
  - Simple Mail Transfer Protocol
  - Internet Mail Service
  - File Share
  - Gateway In Threads
  - Gateway Out Threads
  - Send Threads
  - Max Threads
  - Mailbox Database
  - First Organization
  - First Administrative Group
  - Default-First-Site-Name

# Entries that every directory has. Their names are not names of the site.
entries:
  - Administrative Groups
  - Active Directory Connections
  - Builtin
  - Computers
  - Configuration
  - Databases
  - Database Availability Groups
  - Default-First-Site-Name
  - Deleted Objects
  - Domain Controllers
  - ForeignSecurityPrincipals
  - Global Settings
  - InformationStore
  - Message Delivery
  - Microsoft Exchange
  - Microsoft Exchange System Objects
  - Microsoft Exchange Security Groups
  - ms-Exch-Schema-Version-Pt
  - ms-Exch-Exchange-Server
  - NTDS Settings
  - Partitions
  - Protocols
  - Schema
  - Servers
  - Services
  - Sites
  - SMTP
  - System
  - Users
  - Exchange Administrative Group (FYDIBOHF23SPDLT)
  - UCE Content Filter

# Properties whose text is a word of an enumeration. It stays, even if a server has the same name.
states:
  - >-
    ActivationPolicy AutoActivationPolicy AutoDatabaseMountDial Category Component ComponentName ContentIndexState
    CurrentConfig
    DatabaseCopyAutoActivationPolicy DatacenterActivationMode DataMoveReplicationConstraint DeliveryType Edition
    ExchangeVersion HotFixID Kind LastRequester LocalStates LogicalSeed MailboxRelease msExchCurrentServerRoles
    objectCategory ObjectClass ObjectState PreferenceMoveFrequency RemoteStates ReplicationType Requester Role
    RootCAType ServerRole serverRole Services Severity StartMode State States Status Type WorkerProcess

# Properties of Exchange's objects that contain a name of the site. It counts as a name, even if it is an ordinary word.
naming:
  - >-
    ActiveDatabaseCopy ActiveServer CertificateDomains ComputerName DatabaseAvailabilityGroup DatabaseCopies
    DatabaseName Domain DomainController Fqdn HomeServer HostServer Identity MailboxServer
    MasterServerOrAvailabilityGroup MountedOnServer Name NetBiosName NextHopDomain OperationalServers
    OriginatingServer PrimaryActiveManager Server ServerName Servers ServersInMaintenance Site StartedMailboxServers
    StoppedMailboxServers WitnessServer
