# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
#
# Functions with the names and parameters of Exchange's cmdlets [V: Microsoft's documentation of each], for two servers with
# one database. What they put out are .NET objects, so that PowerShell itself says how such are sent. Get-Received and
# Test-Behaviour are the tests' own.

enum ServiceState { Inactive; Active; Draining = 3 }
enum ServerRole { Mailbox = 2; ClientAccess = 4 }
enum Policy { Unrestricted; IntrasiteOnly; Blocked }
enum Replication { None; Remote }
enum CopyStatus { Healthy = 5; Mounted = 12 }
enum Witness { None; Primary }
enum Delivery { Undefined; SmtpDeliveryToMailbox = 12 }
enum Ready { Active = 1; Ready }
enum Alert { Healthy = 1; Unhealthy }
enum Check { Undefined; Passed; Failed }

# An object that has properties and reads like a text, as most of Exchange's own types.
class Entry { [string]$Name; [string]$DistinguishedName
    Entry([string]$name) { $this.Name = $name; $this.DistinguishedName = "CN=$name,DC=contoso,DC=example" }
    [string] ToString() { return $this.Name } }
class ServerVersion { [int]$Major = 15; [int]$Minor = 2; [int]$Build = 2562; [int]$Revision = 17
    [string] ToString() { return "Version $($this.Major).$($this.Minor) (Build $($this.Build).$($this.Revision))" } }
class Size { [long]$Bytes
    Size([long]$bytes) { $this.Bytes = $bytes }
    [string] ToString() { return "$([math]::Round($this.Bytes / 1GB, 2)) GB ($($this.Bytes.ToString('N0')) bytes)" } }
class Requester { [string]$Requester; [ServiceState]$State; [datetime]$Timestamp = [datetime]::UtcNow
    [string] ToString() { return "Requestor:$($this.Requester); State:$($this.State); Timestamp:$($this.Timestamp)" } }
class CheckResult { [Check]$Value = 'Passed'
    [string] ToString() { return $this.Value } }
class ManagementObjectNotFoundException : Exception {
    ManagementObjectNotFoundException([string]$text) : base($text) { } }

$Servers = 'EX1', 'EX2'
# All sessions of the process see the same servers.
$Asked = [AppDomain]::CurrentDomain.GetData('Exchange')
if ($null -eq $Asked) {
    $Asked = [hashtable]::Synchronized(@{})
    [AppDomain]::CurrentDomain.SetData('Exchange', $Asked)
}

function Missing([string]$Name) {
    $problem = [ManagementObjectNotFoundException]::new("The operation couldn't be performed because object '$Name' couldn't be found.")
    [System.Management.Automation.ErrorRecord]::new($problem, '[Server=EX1] 4D8C5D5D', 'NotSpecified', $null)
}
function Chosen([string]$Name) { if ($Name) { $Servers -eq $Name.Split('.')[0] } else { $Servers } }
function Entries([string[]]$Names) { , [Collections.Generic.List[Entry]]@($Names | ForEach-Object { [Entry]::new($_) }) }

function Get-ExchangeServer {
    [CmdletBinding()] param([Parameter(Position = 0)][string]$Identity, [switch]$Status, [string]$DomainController)
    $found = Chosen $Identity
    if (-not $found) { $PSCmdlet.WriteError((Missing $Identity)) }
    foreach ($name in $found) {
        [pscustomobject]@{ Name = $name; Fqdn = "$name.contoso.example"; AdminDisplayVersion = [ServerVersion]::new(); Edition = 'Standard'
            ServerRole = [ServerRole]::Mailbox; Site = [Entry]::new('contoso.example/Configuration/Sites/Rome') }
    }
}
function Get-MailboxServer {
    [CmdletBinding()] param([Parameter(Position = 0)][string]$Identity, [switch]$Status, [string]$DomainController)
    foreach ($name in Chosen $Identity) {
        [pscustomobject]@{ Name = $name; DatabaseAvailabilityGroup = [Entry]::new('DAG1'); DatabaseCopyAutoActivationPolicy = [Policy]::Unrestricted
            DatabaseCopyActivationDisabledAndMoveNow = $false; MaximumActiveDatabases = $null; MaximumPreferredActiveDatabases = 20 }
    }
}
function Get-DatabaseAvailabilityGroup {
    [CmdletBinding()] param([Parameter(Position = 0)][string]$Identity, [switch]$Status, [string]$DomainController)
    [pscustomobject]@{ Name = 'DAG1'; Servers = Entries $Servers; OperationalServers = Entries $Servers; ServersInMaintenance = Entries @()
        PrimaryActiveManager = [Entry]::new('EX1'); WitnessServer = 'fs1.contoso.example'; WitnessShareInUse = [Witness]::Primary
        PreferenceMoveFrequency = [timespan]::FromHours(1) }
}
function Get-MailboxDatabase {
    [CmdletBinding(DefaultParameterSetName = 'Identity')]
    param([Parameter(Position = 0, ParameterSetName = 'Identity')][string]$Identity, [Parameter(ParameterSetName = 'Server')][string]$Server,
        [switch]$Status, [switch]$IncludePreExchange2013, [string]$DomainController)
    $first, $second = $Servers | ForEach-Object { [Entry]::new($_) }
    [pscustomobject]@{ Name = 'DB 01'; Server = $first; Mounted = if ($Status) { $true }; ReplicationType = [Replication]::Remote; Recovery = $false
        ActivationPreference = [Collections.Generic.KeyValuePair[Entry, int][]]@([Collections.Generic.KeyValuePair[Entry, int]]::new($first, 1),
            [Collections.Generic.KeyValuePair[Entry, int]]::new($second, 2))
        ReplayLagTimes = [Collections.Generic.KeyValuePair[Entry, timespan][]]@([Collections.Generic.KeyValuePair[Entry, timespan]]::new($second, '7.00:00:00'))
        DatabaseSize = if ($Status) { [Size]::new(54895443968) }; LastFullBackup = if ($Status) { [datetime]::Now.AddHours(-6) } }
}
function Get-MailboxDatabaseCopyStatus {
    [CmdletBinding()] param([Parameter(Position = 0)][string]$Identity, [string]$Server, [switch]$Active, [string]$DomainController)
    foreach ($name in Chosen $Server) {
        $here = $name -eq 'EX1'
        [pscustomobject]@{ DatabaseName = 'DB 01'; MailboxServer = $name; ActiveDatabaseCopy = 'ex1'; ActiveCopy = $here
            Status = if ($here) { [CopyStatus]::Mounted } else { [CopyStatus]::Healthy }; ActivationPreference = 1 + (-not $here)
            ActivationSuspended = $false; CopyQueueLength = 0L; ReplayQueueLength = 3L; ContentIndexState = 'NotApplicable'; SuspendComment = $null }
    }
}
function Get-ServerComponentState {
    [CmdletBinding()] param([Parameter(Mandatory, Position = 0)][string]$Identity, [string]$Component, [string]$DomainController)
    if (-not (Chosen $Identity)) { $PSCmdlet.ThrowTerminatingError((Missing $Identity)) }
    $wanted = if ($Component) { $Component } else { 'HubTransport', 'HighAvailability', 'ServerWideOffline' }
    foreach ($each in $wanted) {
        $states = [Collections.Generic.List[Requester]]::new()
        if ($Asked["$Identity $each"]) { $states.Add($Asked["$Identity $each"]) }
        [pscustomobject]@{ Component = $each; State = if ($states) { $states[0].State } else { [ServiceState]::Active }; LocalStates = $states
            RemoteStates = $states; ServerWideOfflineIsOffline = $false }
    }
}
function Set-ServerComponentState {
    [CmdletBinding(SupportsShouldProcess, ConfirmImpact = 'High')]
    param([Parameter(Mandatory, Position = 0)][string]$Identity, [Parameter(Mandatory)][string]$Component, [Parameter(Mandatory)][string]$Requester,
        [Parameter(Mandatory)][ServiceState]$State, [switch]$LocalOnly, [switch]$RemoteOnly, [string]$DomainController)
    if ($PSCmdlet.ShouldProcess($Identity)) { $Asked["$Identity $Component"] = [Requester]@{ Requester = $Requester; State = $State } }
}
# What arrives of the other changes stays readable.
function Note([string]$Cmdlet, $Given) {
    $Asked[$Cmdlet] = @($Given.GetEnumerator() | Where-Object Key -NotIn 'Confirm', 'WhatIf' | ForEach-Object { "$($_.Key)=$($_.Value)" } | Sort-Object)
}
function Get-Noted { [CmdletBinding()] param([Parameter(Mandatory)][string]$Name) [pscustomobject]@{ Name = $Name; Given = $Asked[$Name] } }
function Move-ActiveMailboxDatabase {
    [CmdletBinding(SupportsShouldProcess, ConfirmImpact = 'High', DefaultParameterSetName = 'Identity')]
    param([Parameter(Mandatory, Position = 0, ParameterSetName = 'Identity')][string]$Identity, [Parameter(Mandatory, ParameterSetName = 'Server')][string]$Server,
        [string]$ActivateOnServer, [string]$MoveComment, [switch]$SkipClientExperienceChecks, [string]$DomainController)
    if ($PSCmdlet.ShouldProcess("$Identity$Server")) { Note 'Move-ActiveMailboxDatabase' $PSBoundParameters }
}
function Set-MailboxServer {
    [CmdletBinding(SupportsShouldProcess)]
    param([Parameter(Mandatory, Position = 0)][string]$Identity, [Policy]$DatabaseCopyAutoActivationPolicy, [string]$DomainController)
    if ($PSCmdlet.ShouldProcess($Identity)) { Note 'Set-MailboxServer' $PSBoundParameters }
}
function Set-DatabaseAvailabilityGroup {
    [CmdletBinding(SupportsShouldProcess)]
    param([Parameter(Mandatory, Position = 0)][string]$Identity, [Nullable[timespan]]$PreferenceMoveFrequency, [switch]$SkipDagValidation, [string]$DomainController)
    if ($PSCmdlet.ShouldProcess($Identity)) { Note 'Set-DatabaseAvailabilityGroup' $PSBoundParameters }
}
function Mount-Database {
    [CmdletBinding(SupportsShouldProcess)]
    param([Parameter(Mandatory, Position = 0)][string]$Identity, [switch]$AcceptDataLoss, [switch]$Force, [string]$DomainController)
    if ($PSCmdlet.ShouldProcess($Identity)) { Note 'Mount-Database' $PSBoundParameters }
}
function Redirect-Message {
    [CmdletBinding(SupportsShouldProcess, ConfirmImpact = 'High')]
    param([Parameter(Mandatory, Position = 0)][string]$Server, [Parameter(Mandatory)][string]$Target)
    if ($PSCmdlet.ShouldProcess($Server)) { Note 'Redirect-Message' $PSBoundParameters }
}
function Get-Queue {
    [CmdletBinding()] param([Parameter(Position = 0)][string]$Identity, [string]$Server, [string]$Filter, $ResultSize)
    $name = if ($Server) { $Server } else { 'EX1' }
    [pscustomobject]@{ Identity = [Entry]::new("$name\Submission"); MessageCount = 4; DeliveryType = [Delivery]::Undefined; Status = [Ready]::Ready
        NextHopDomain = 'Submission'; LastError = $null }
}
function Test-ReplicationHealth {
    [CmdletBinding()] param([Parameter(Position = 0)][string]$Identity, [string]$DomainController)
    foreach ($each in 'ClusterService', 'ReplayService') { [pscustomobject]@{ Check = $each; Result = [CheckResult]::new(); Error = $null } }
}
function Test-ServiceHealth {
    [CmdletBinding()] param([Parameter(Position = 0)][string]$Server, [string]$DomainController)
    [pscustomobject]@{ Role = 'Mailbox Server Role'; RequiredServicesRunning = $true; ServicesNotRunning = [Collections.Generic.List[string]]::new()
        ServicesRunning = [Collections.Generic.List[string]]@('IISAdmin', 'MSExchangeIS') }
}
function Get-HealthReport {
    [CmdletBinding()] param([Parameter(Mandatory, Position = 0)][string]$Identity, [string]$HealthSet)
    [pscustomobject]@{ HealthSet = 'OWA'; AlertValue = [Alert]::Healthy; LastTransitionTime = [datetime]::Now }
}
function Get-ExchangeCertificate {
    [CmdletBinding()] param([string]$Server, [string]$Thumbprint, [string]$DomainController)
    $key = [Security.Cryptography.ECDsa]::Create()
    $request = [Security.Cryptography.X509Certificates.CertificateRequest]::new('CN=mail.contoso.example', $key, 'SHA256')
    $request.CreateSelfSigned([datetimeoffset]::Now, [datetimeoffset]::Now.AddDays(90))
}
function Get-TransportService {
    [CmdletBinding()] param([Parameter(Position = 0)][string]$Identity, [string]$DomainController)
    foreach ($name in Chosen $Identity) { [pscustomobject]@{ Name = $name; InternalTransportCertificateThumbprint = '8BFE'; MessageTrackingLogEnabled = $true } }
}
function Get-Mailbox {
    [CmdletBinding()] param([switch]$Monitoring, [string]$Database, [switch]$IgnoreDefaultScope)
    [pscustomobject]@{ Name = 'HealthMailbox01'; PrimarySmtpAddress = [Entry]::new('HealthMailbox01@contoso.example') }
}
function Get-MessageTrackingLog {
    [CmdletBinding()] param([string]$Server, [string]$MessageId, [datetime]$Start, [datetime]$End, $ResultSize)
    [pscustomobject]@{ EventId = 'DELIVER'; ServerHostname = 'EX1'; RecipientStatus = [string[]]@('250 2.1.5'); SourceContext = 'x'; Timestamp = $Start }
}
function Get-ReceiveConnector {
    [CmdletBinding()] param([string]$Identity, [string]$Server, [string]$DomainController)
    [pscustomobject]@{ Name = 'Default Frontend EX1'; TransportRole = 'FrontendTransport'; Bindings = [string[]]@('0.0.0.0:25') }
}
function Get-SettingOverride {
    [CmdletBinding()] param([string]$Identity, [string]$DomainController)
    [pscustomobject]@{ Name = 'EnableRouteThroughMSGraphFeature'; Parameters = [string[]]@('Enabled=true') }
}
function Get-AdSite {
    [CmdletBinding()] param([Parameter(Position = 0)][string]$Identity, [string]$DomainController)
    [pscustomobject]@{ Name = 'Rome'; HubSiteEnabled = $false }
}
function Get-SendConnector {
    [CmdletBinding()] param([Parameter(Position = 0)][string]$Identity, [string]$DomainController)
    [pscustomobject]@{ Name = 'Internet'; SourceTransportServers = Entries $Servers }
}
function Get-AuthConfig {
    [CmdletBinding()] param([string]$DomainController)
    [pscustomobject]@{ CurrentCertificateThumbprint = '8BFE' }
}

# What arrives of a parameter.
function Get-Received {
    [CmdletBinding()] param([string]$Text, [string[]]$Texts, [datetime]$When, [timespan]$Long, [long]$Number, [bool]$Truth, [switch]$Flag, [Policy]$Word)
    foreach ($each in $PSBoundParameters.GetEnumerator()) {
        $value = $each.Value
        $kind = $value.GetType().Name
        if ($value -is [switch]) { $value = [bool]$value }
        [pscustomobject]@{ Name = $each.Key; Kind = $kind; Value = $value }
    }
}

# A change that is done at once, while its cmdlet goes on.
function Start-Work {
    [CmdletBinding(SupportsShouldProcess)] param([Parameter(Mandatory)][string]$Name)
    $Asked[$Name] = $true
    'begun'
    Start-Sleep 60
}
function Test-Work { [CmdletBinding()] param([Parameter(Mandatory)][string]$Name) [bool]$Asked[$Name] }

# What a cmdlet may do besides putting objects out.
function Test-Behaviour {
    [CmdletBinding()] param([Parameter(Mandatory)][string]$What)
    switch ($What) {
        errors { 1..3 | ForEach-Object { Write-Error "wrong $_" }; 'done' }
        ending { 'before'; throw 'the end' }
        denied { $PSCmdlet.ThrowTerminatingError([System.Management.Automation.ErrorRecord]::new([UnauthorizedAccessException]::new('No.'), 'X', 'PermissionDenied', 'ex1')) }
        asking { $null = $Host.UI.PromptForChoice('Sure?', 'Really', @([System.Management.Automation.Host.ChoiceDescription]::new('&Yes')), 0) }
        noise { Write-Warning 'first'; Write-Warning "second`nline"; Write-Verbose 'x' -Verbose; Write-Host 'x'; Write-Progress 'x' -PercentComplete 5; 'done' }
        large { 'x' * 900KB }
        many { 1..500 | ForEach-Object { [pscustomobject]@{ Name = "DB$_" } } }
        others { $null = Start-Job { 1 } | Receive-Job -Wait -AutoRemoveJob; 'done' }
        odd {
            $itself = [ordered]@{ Name = 'a' }
            $itself.Self = $itself
            [pscustomobject]@{ Itself = $itself; Queue = [Collections.Queue]::new(@(1, 2)); First = [datetime]::SpecifyKind([datetime]::MinValue, 'Local')
                Last = [datetime]::SpecifyKind([datetime]::MaxValue, 'Local'); Text = "Umlaut äöü 😀`r`n<&> _x000D_"; Nothing = $null }
        }
    }
}

Export-ModuleMember -Function *-*
