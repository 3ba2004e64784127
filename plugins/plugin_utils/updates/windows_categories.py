# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The classifications of Windows Update, which a server reports in its own language.

That it does: [V, ICategory::get_Name]. win_updates returns no category's GUID [V, its source]. The English names: [V,
its documentation]. The French ones: [V, a public script for a French WSUS], except for drivers. The others: [R]. A name
that is missing here fails ``verify``, unless ``may_be_selected`` rules it out.
"""

from collections.abc import Iterable

SECURITY = "Security Updates"
CRITICAL = "Critical Updates"
ROLLUPS = "Update Rollups"
DEFINITIONS = "Definition Updates"
UPGRADES = "Upgrades"

# In the order German, French, Spanish, Italian, Portuguese, Dutch, Polish, Russian, Japanese, Chinese, Korean.
_TRANSLATIONS = {
    SECURITY: """Sicherheitsupdates, Mise à jour de la sécurité, Mises à jour de sécurité, Actualizaciones de seguridad,
        Aggiornamenti della protezione, Aggiornamenti della sicurezza, Atualizações de Segurança, Beveiligingsupdates,
        Aktualizacje zabezpieczeń, Обновления системы безопасности, セキュリティ問題の修正プログラム,
        セキュリティ更新プログラム, 安全更新程序, 安全更新, 安全性更新, 보안 업데이트""",
    CRITICAL: """Wichtige Updates, Mise à jour critique, Mises à jour critiques, Actualizaciones críticas,
        Aggiornamenti critici, Atualizações Críticas, Essentiële updates, Aktualizacje krytyczne,
        Критические обновления, 重要な更新, 关键更新程序, 关键更新, 重大更新, 중요 업데이트""",
    ROLLUPS: """Updaterollups, Ensemble de mises à jour, Paquetes acumulativos de actualizaciones,
        Aggiornamenti cumulativi, Pacotes cumulativos de atualizações, Updatepakketten, Pakiety zbiorcze aktualizacji,
        Накопительные пакеты обновления, 修正プログラム集, 更新程序集, 更新汇总, 更新彙總套件, 업데이트 롤업""",
    DEFINITIONS: """Definitionsupdates, Mises à jour de définitions, Actualizaciones de definiciones,
        Aggiornamenti delle definizioni, Atualizações de Definições, Definitie-updates, Aktualizacje definicji,
        Обновления определений, 定義更新プログラム, 定义更新, 定義更新, 정의 업데이트""",
    "Updates": """Mise à jour, Mises à jour, Actualizaciones, Aggiornamenti, Atualizações, Aktualizacje, Обновления,
        更新, 更新程序, 업데이트""",
    "Drivers": """Treiber, Pilote, Pilotes, Controladores, Driver, Stuurprogramma's, Sterowniki, Драйверы, ドライバ,
        驱动程序, 驅動程式, 드라이버""",
    UPGRADES: "Mises à niveau, アップグレード, 升级, 업그레이드",
    **dict.fromkeys(("Application", "Applications", "Connectors", "Developer Kits", "Driver Sets", "Guidance"), ""),
    "Feature Packs": "Feature Pack",
    "Service Packs": "Service Pack",
    "Tools": "Outil, Outils, Herramientas, Strumenti, Ferramentas, Hulpprogramma's, Narzędzia, ツール, 工具, 도구",
}


def comparable_name(name: str) -> str:
    """Return a name without its blanks and capitals, so that SecurityUpdates equals Security Updates."""
    return "".join(name.split()).casefold()


_ENGLISH_BY_NAME = {
    comparable_name(name): english
    for english, translations in _TRANSLATIONS.items()
    for name in (english, *translations.split(","))
    if name
}
_ENGLISH_OR_FRENCH = frozenset(
    map(comparable_name, (SECURITY, CRITICAL, "Mise à jour de la sécurité", "Mise à jour critique"))
)
"""Names by which a server shows that it uses English or French, whose names here are not from memory."""


def classification(name: str) -> str | None:
    """Return the English name of a classification in any known language, or None, as for the name of a product."""
    return _ENGLISH_BY_NAME.get(comparable_name(name))


def may_be_selected(selected: Iterable[str], on_server: Iterable[str]) -> bool:
    """Return whether a name that cannot be translated may be one of the ``selected`` categories.

    ``on_server``: the categories of all updates that the server is offered. A selected one that is among them has
    another name there. In English and French, the names of all that can be selected are known.
    """
    names = list(on_server)
    if any(comparable_name(name) in _ENGLISH_OR_FRENCH for name in names):
        return False
    selected_classifications = {classification(name) for name in selected} - {None}
    recognized_classifications = {classification(name) for name in names}
    return bool(selected_classifications - recognized_classifications)
