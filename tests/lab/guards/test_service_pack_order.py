# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""In a user's own tasks, the modules keep the order of service packs that KB 328839 gives."""

from pathlib import Path
from typing import Any

import pytest

from ansible_collections.mailops.exchange.tests.support.playbooks.user_tasks import Played, Site, site, task

PRODUCTS: dict[str, tuple[str, int, dict[str, Any]]] = {
    "2003": ("exchange2003-sp2", 2, {"hotfixes": ["KB831464"]}),
    "2000": ("exchange2000-sp3", 3, {"os": "2000"}),
    "5.5": ("exchange55-sp4", 4, {"os": "nt4"}),
}
"""The update, its service pack, and the keys of a host."""
SP2 = PRODUCTS["2003"][0]
TO_N1 = task("cluster_group", name="EVS1", node="n1")


def half_updated(product: str = "2003", **n1: Any) -> dict[str, Any]:
    """Return a cluster whose virtual server runs on n2, which alone has the service pack."""
    update, level, keys = PRODUCTS[product]
    server = {"owner": "n2", "service_pack": level, "possible_owners": ["n1", "n2"]}
    return {
        "update": update,
        "hosts": {
            "n1": {"cluster": "mail", "service_pack": level - 1, **keys, **n1},
            "n2": {"cluster": "mail", "service_pack": level, **keys},
        },
        "clusters": {
            "mail": {"quorum": {"group": "Cluster Group", "owner": "n2"}, "virtual_servers": {"EVS1": server}}
        },
    }


def with_front_end(product: str = "2003") -> dict[str, Any]:
    update, _level, keys = PRODUCTS[product]
    return {"update": update, "hosts": {"fe": {"role": "front_end", **keys}, "be": dict(keys)}}


def install(update: str = SP2, **options: Any) -> list[dict[str, Any]]:
    return [task("update_package", update=update), task("update_install", update=update, **options)]


def is_refused(played: Played) -> bool:
    return bool(played.status) and "force: true" in played.last["remedy"]


def installed(here: Site) -> list[str]:
    return sorted(host for host, times in here.lab.world.referee.report()["installations"].items() if times)


@pytest.mark.explore(ci=["2003"], release=["2000", "5.5"])
@pytest.mark.parametrize("product", PRODUCTS)
def test_a_running_virtual_server_is_not_moved_to_an_older_node(tmp_path: Path, product: str) -> None:
    with site(half_updated(product), tmp_path) as here:
        for host in ("n1", "n2"):
            assert is_refused(here.run(host, [TO_N1], check=True))
            assert is_refused(here.run(host, [TO_N1]))
        assert here.lab.world.clusters["mail"].groups["EVS1"].owner == "N2"


def test_ordinary_moves_to_an_older_node_go_on(tmp_path: Path) -> None:
    with site(half_updated(), tmp_path) as here:
        here.run("n2", [task("cluster_group", name="EVS1", node="n1", force=True)], check=True).succeeded()
        assert here.run("n2", [task("cluster_group", name="Cluster Group", node="n1")]).succeeded().last["changed"]
        assert not here.run("n1", [task("cluster_group", name="EVS1", node="n2")]).succeeded().last["changed"]


def test_check_mode_counts_the_node_that_it_would_have_updated(tmp_path: Path) -> None:
    tasks = [task("cluster_service", state="stopped"), *install(), task("cluster_service", state="started"), TO_N1]
    with site(half_updated(), tmp_path) as here:
        here.run("n1", tasks, check=True).succeeded()
        assert "warnings" not in here.run("n1", tasks).succeeded().last


def test_check_mode_knows_that_setup_of_exchange_55_updates_the_group_in_place(tmp_path: Path) -> None:
    estate = half_updated("5.5")
    estate["hosts"]["n2"]["service_pack"] = estate["clusters"]["mail"]["virtual_servers"]["EVS1"]["service_pack"] = 3
    observe = {
        **task("update_install", update="exchange55-sp4", state="observed"),
        "delegate_to": "n1",
        "register": "n1",
    }
    with site(estate, tmp_path) as here:
        here.run("n2", [TO_N1], check=True).succeeded()
        assert is_refused(
            here.run("n2", [observe, *install("exchange55-sp4", peers=["{{ n1.node }}"]), TO_N1], check=True)
        )


def test_a_node_that_the_inventory_does_not_show_gets_a_warning(tmp_path: Path) -> None:
    with site(half_updated(inventory_name="other"), tmp_path) as here:
        played = here.run("n2", [TO_N1], check=True).succeeded()
        assert "were not compared" in str(played.last["warnings"])


@pytest.mark.explore(ci=["2003"], release=["2000"])
@pytest.mark.parametrize("product", ["2003", "2000"])
def test_a_back_end_waits_for_its_front_end(tmp_path: Path, product: str) -> None:
    tasks = install(PRODUCTS[product][0])
    with site(with_front_end(product), tmp_path) as here:
        assert is_refused(here.run("be", tasks, check=True))
        assert is_refused(here.run("be", tasks))
        assert installed(here) == []

        here.run("fe,be", tasks, check=True, serial=1).succeeded()
        here.run("fe,be", tasks, serial=1).succeeded()
        assert installed(here) == ["be", "fe"]


def test_force_gets_past_the_front_end_and_a_begun_setup_is_not_refused(tmp_path: Path) -> None:
    with site(with_front_end(), tmp_path) as here:
        here.bench.may_break(1, because="the playbook forces the back-end's service pack")
        gives_up = here.run("be", install(force=True, timeout=30))
        assert gives_up.status
        assert here.lab.world.hosts["be"].installing

        here.run("be", install()).succeeded()
        assert installed(here) == ["be"]


@pytest.mark.parametrize(("change", "warns"), [(None, False), ({"user": "nobody@contoso.example"}, True)])
def test_without_the_directory_nothing_is_refused(tmp_path: Path, change: dict[str, str] | None, warns: bool) -> None:
    with site(with_front_end(), tmp_path) as here:
        directory = f"{{{{ mailops_exchange_directory | combine({change}) }}}}" if change else {}
        tasks = [{"ansible.builtin.set_fact": {"mailops_exchange_directory": directory}}, *install()]
        played = here.run("be", tasks, check=True).succeeded()
        assert ("front-ends were not checked" in str(played.last.get("warnings"))) is warns
