# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Custom settings in `web.config` and similar files, and their replacement by setup (data/configuration.yml)."""

from typing import Any
from xml.sax.saxutils import quoteattr

from ..tables import table
lazy from ..windows.host import Host

_ROUTING = "Microsoft.Exchange.Data.Transport.Routing.RoutingAgent"


def files_of(role: str) -> list[str]:
    """Return the configuration files of a server with that role."""
    data = table("configuration")
    return list(data["only"].get(role, data["files"]))


def place_files(host: Host) -> None:
    """Write the files with their custom settings."""
    for name in files_of(host.role):
        path = f"{host.exchange_root}\\{name}"
        host.files.make_dirs(path.rpartition("\\")[0])
        host.files.write(path, _text(host, name).encode("utf-8-sig"))


def replace_files(host: Host) -> None:
    """Replace the files by those of the new version, as setup does; later versions keep some of the custom settings."""
    kept = table("configuration")["preserved"]
    later = [int(part) for part in host.exchange_build.split(".")[:3]] >= kept["since"]
    host.more.site_settings = {
        name: {
            section: {key: value for key, value in settings.items() if key in (kept["settings"][section] or [key])}
            for section, settings in sections.items()
        }
        for name, sections in host.more.site_settings.items()
        if later
    }
    place_files(host)


def _text(host: Host, name: str) -> str:
    changes = host.more.site_settings.get(name) or {}
    sections = table("configuration")["files"][name]
    settings: dict[str, dict[str, Any]] = {key: {**own, **changes.get(key, {})} for key, own in sections.items()}
    if "agents" in settings:
        return _agents(host, settings["agents"])

    rows = [
        f"    <add key={quoteattr(key)} value={quoteattr(str(value))} />"
        for key, value in settings["appSettings"].items()
    ]
    lines = [
        f"<!-- Exchange {host.exchange_build} -->",
        "<configuration>",
        "  <appSettings>",
        *rows,
        "  </appSettings>",
    ]
    if "httpRuntime" in settings:
        attributes = " ".join(f"{key}={quoteattr(str(value))}" for key, value in settings["httpRuntime"].items())
        lines += ["  <system.web>", f"    <httpRuntime {attributes} />", "  </system.web>"]

    return "\r\n".join(['<?xml version="1.0" encoding="utf-8"?>', *lines, "</configuration>", ""])


def _agents(host: Host, agents: dict[str, str]) -> str:
    """Return the file of transport agents [V, Microsoft's pages on its elements]."""
    rows = [
        f"      <agent name={quoteattr(name)} baseType={quoteattr(_ROUTING)} classFactory={quoteattr(f'{name}Factory')}"
        f' assemblyPath={quoteattr(path if ":" in path else f"{host.exchange_root}{chr(92)}{path}")} enabled="true" />'
        for name, path in agents.items()
    ]
    lines = ["<configuration>", "  <mexRuntime>", "    <agentList>", *rows, "    </agentList>", "  </mexRuntime>"]
    return "\r\n".join(['<?xml version="1.0" encoding="utf-8"?>', *lines, "</configuration>", ""])
