# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Queries to WMI over WS-Management, as XML."""

from xml.etree.ElementTree import Element, SubElement

WMI = "http://schemas.microsoft.com/wbem/wsman/1/wmi/root/cimv2/"
NAMESPACES = {
    "n": "http://schemas.xmlsoap.org/ws/2004/09/enumeration",
    "w": "http://schemas.dmtf.org/wbem/wsman/1/wsman.xsd",
    "p": f"{WMI}Win32_Service",
}


def question(query: str | None = None, at_once: int | None = None) -> Element:
    body = Element(f"{{{NAMESPACES['n']}}}Enumerate")
    if at_once:
        SubElement(body, f"{{{NAMESPACES['w']}}}OptimizeEnumeration")
        SubElement(body, f"{{{NAMESPACES['w']}}}MaxElements").text = str(at_once)
    if query:
        dialect = "http://schemas.microsoft.com/wbem/wsman/1/WQL"
        SubElement(body, f"{{{NAMESPACES['w']}}}Filter", Dialect=dialect).text = query
    return body
