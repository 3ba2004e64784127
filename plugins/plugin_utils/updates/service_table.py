# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What is known of the services of Exchange and Windows, with a row for each. No language changes their names.

The sources are Microsoft's overview of services, and exports of Exchange 2019 [V], unless a trait names another.
"""

from enum import Flag, auto
from functools import cache

from ..formats.host import CLUSTER_SERVICE

STORE = "MSExchangeIS"
TRANSPORT = "MSExchangeTransport"
FRONT_END_TRANSPORT = "MSExchangeFrontEndTransport"
WEB_SERVICE = "W3SVC"
DIRECTORY_55 = "MSExchangeDS"
"""Only Exchange 5.5 runs it."""


class Trait(Flag):
    """A fact about a service. It is for Exchange 2013 and later, unless its name has a version."""

    AUTOMATIC = auto()
    MANUAL = auto()
    """With the one above: its start type on an unchanged server."""
    OWN = auto()
    """It counts like the services whose names begin with MSExchange: Exchange needs it, and installers disable it."""
    FOREIGN = auto()
    """An installer stops it, but Exchange does not need it: Microsoft's monitoring, and what depends on Winmgmt [V,
    reports on CSS-Exchange]."""
    ON_DEMAND = auto()
    """Windows starts and stops it as needed."""
    UNNOTICED = auto()
    """It runs although it is manual. Exchange works without it, so a failed update can leave it disabled for years [V,
    reports on CSS-Exchange]."""
    MAIL = auto()
    """Without it no mail flows through a server, or none reaches its mailboxes. Each role has only some of these."""
    NEVER_DISABLED = auto()
    """No administrator disables it, so a disabled one shows a failed update [V, Microsoft's page on failed updates]."""
    OPTIONAL = auto()
    """A site may disable it [V, the overview's column "Required or optional"]."""
    MAILBOX = auto()
    CLIENT_ACCESS = auto()
    EDGE = auto()
    """With the two above: it is automatic on every healthy server of that role."""
    MAIL_IN_5_5 = auto()
    MAIL_IN_2003 = auto()
    """With the one above: System Attendant, directory, store and transport. Exchange 2000 counts as 2003."""
    NEEDED_IN_2003 = auto()
    """Web clients or the other services depend on it, on a front-end as on a back-end."""


# The services of mail are in the order in which they start.
_TRAITS = {
    "MSExchangeSA": Trait.MAIL_IN_5_5 | Trait.MAIL_IN_2003 | Trait.NEEDED_IN_2003,
    DIRECTORY_55: Trait.MAIL_IN_5_5,
    "MSExchangeADTopology": Trait.AUTOMATIC | Trait.MAIL | Trait.NEVER_DISABLED | Trait.MAILBOX | Trait.CLIENT_ACCESS,
    "MSExchangeServiceHost": Trait.AUTOMATIC | Trait.NEVER_DISABLED | Trait.MAILBOX | Trait.CLIENT_ACCESS | Trait.EDGE,
    TRANSPORT: Trait.AUTOMATIC | Trait.MAIL | Trait.NEVER_DISABLED | Trait.MAILBOX | Trait.EDGE,
    STORE: Trait.AUTOMATIC | Trait.MAIL | Trait.NEVER_DISABLED | Trait.MAILBOX | Trait.MAIL_IN_5_5 | Trait.MAIL_IN_2003,
    "MSExchangeMTA": Trait.MAIL_IN_5_5,
    "MSExchangeIMC": Trait.MAIL_IN_5_5,
    "SMTPSVC": Trait.MAIL_IN_2003,
    FRONT_END_TRANSPORT: Trait.AUTOMATIC | Trait.MAIL,
    "MSExchangeDelivery": Trait.AUTOMATIC | Trait.MAIL | Trait.NEVER_DISABLED,
    "MSExchangeSubmission": Trait.AUTOMATIC | Trait.MAIL | Trait.NEVER_DISABLED,
    "ADAM_MSExchange": Trait.AUTOMATIC | Trait.OWN | Trait.MAIL | Trait.NEVER_DISABLED,
    "MSExchangeRepl": Trait.AUTOMATIC | Trait.NEVER_DISABLED,
    "MSExchangeRPC": Trait.AUTOMATIC | Trait.NEVER_DISABLED,
    WEB_SERVICE: Trait.AUTOMATIC
    | Trait.OWN
    | Trait.NEVER_DISABLED
    | Trait.MAILBOX
    | Trait.CLIENT_ACCESS
    | Trait.NEEDED_IN_2003,
    "IISADMIN": Trait.AUTOMATIC | Trait.OWN | Trait.NEEDED_IN_2003,
    CLUSTER_SERVICE: Trait.OWN | Trait.NEEDED_IN_2003,
    "MSExchangeAntispamUpdate": Trait.AUTOMATIC | Trait.OPTIONAL,
    "MSComplianceAudit": Trait.AUTOMATIC | Trait.OWN,
    "MSExchangeCompliance": Trait.AUTOMATIC,
    "MSExchangeDagMgmt": Trait.AUTOMATIC,
    "MSExchangeDiagnostics": Trait.AUTOMATIC,
    "MSExchangeEdgeCredential": Trait.AUTOMATIC,
    "MSExchangeEdgeSync": Trait.AUTOMATIC | Trait.OPTIONAL,
    "MSExchangeFastSearch": Trait.AUTOMATIC,
    "MSExchangeHM": Trait.AUTOMATIC,
    "MSExchangeHMRecovery": Trait.AUTOMATIC,
    "MSExchangeMailboxAssistants": Trait.AUTOMATIC,
    "MSExchangeMailboxReplication": Trait.AUTOMATIC,
    "MSExchangeMitigation": Trait.AUTOMATIC,
    "MSExchangeThrottling": Trait.AUTOMATIC,
    # Microsoft calls it optional, but the mail test searches the tracking logs through it.
    "MSExchangeTransportLogSearch": Trait.AUTOMATIC,
    "MSExchangeUM": Trait.AUTOMATIC | Trait.OPTIONAL,
    "MSExchangeUMCR": Trait.AUTOMATIC | Trait.OPTIONAL,
    "HostControllerService": Trait.AUTOMATIC | Trait.OWN,
    "SearchExchangeTracing": Trait.AUTOMATIC | Trait.OWN,
    "FMS": Trait.AUTOMATIC | Trait.OWN,
    "Winmgmt": Trait.AUTOMATIC | Trait.OWN,
    "MpsSvc": Trait.AUTOMATIC | Trait.OWN,
    "RemoteRegistry": Trait.AUTOMATIC | Trait.OWN | Trait.ON_DEMAND,
    "HealthService": Trait.AUTOMATIC | Trait.FOREIGN,
    "MSExchangePop3": Trait.MANUAL | Trait.OPTIONAL,
    "MSExchangePOP3BE": Trait.MANUAL | Trait.OPTIONAL,
    "MSExchangeImap4": Trait.MANUAL | Trait.OPTIONAL,
    "MSExchangeIMAP4BE": Trait.MANUAL | Trait.OPTIONAL,
    "wsbexchange": Trait.MANUAL | Trait.OWN | Trait.ON_DEMAND | Trait.OPTIONAL,
    "pla": Trait.MANUAL | Trait.OWN | Trait.UNNOTICED,
    "OMCFG": Trait.FOREIGN,
    "MOM": Trait.FOREIGN,
    "OnePoint": Trait.FOREIGN,
    "iphlpsvc": Trait.FOREIGN,
    "UALSVC": Trait.FOREIGN,
    "MSExchangeNotificationsBroker": Trait.ON_DEMAND,
}


@cache
def services_with(traits: Trait) -> tuple[str, ...]:
    """Return the services that have any of these traits. A server has only some of them."""
    return tuple(name for name, own_traits in _TRAITS.items() if own_traits & traits)


MAIL_SERVICES = services_with(Trait.MAIL)
MAIL_SERVICES_IN_5_5 = services_with(Trait.MAIL_IN_5_5)
MAIL_SERVICES_IN_2000_AND_2003 = services_with(Trait.MAIL_IN_2003)
