#!/usr/bin/env bash
# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
#
# control_node.sh FOLDER [legacy]: install everything that the playbooks need on the control node. It creates FOLDER/venv with
# the newest usable Python, whatever `python3` is, and installs this checkout or unpacked tarball as the user's collection.
# legacy: also what Exchange 5.5, 2000 and 2003 need. Later calls keep it up to date.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."
root=$PWD
folder=$1
# Not every shell replaces the ~ in `make install FOLDER=~/exchange`.
[ "${folder#\~/}" = "$folder" ] || folder=$HOME/${folder#\~/}

PYTHON=$(requirements/install.sh python)
export PYTHON
lacking=$("$PYTHON" -c '
import runpy
said = runpy.run_path("plugins/plugin_utils/hosts/kerberos_packages.py")["lacking"]()
print("Install gcc and the headers of Python and Kerberos" if said is None else said)
')
conda=$(command -v micromamba || command -v mamba || command -v conda || true)
choose() {
  cat >&2 <<END
The libraries for Kerberos are missing. The cmdlets of Exchange 2013 and later need them. Choose one:
  $lacking
    Then run make install again. It compiles the libraries, which takes some minutes.
  Install micromamba (https://mamba.readthedocs.io)
    Then run make install again. It gets compiled libraries from conda-forge.
  make install KERBEROS=no
    For Exchange 2003 and earlier, or if Exchange's remote shell accepts another logon.
END
  exit 1
}
[ "${KERBEROS:-}" = no ] || [ -n "$conda" ] || [ -z "$lacking" ] || choose
if [ -e "$folder/venv" ] && [ ! -e "$folder/venv/pyvenv.cfg" ]; then
  echo "$folder/venv exists, and is not a virtual environment. Choose another folder (FOLDER=...)." >&2
  exit 1
fi

mkdir -p "$folder"
folder=$(cd "$folder" && pwd)
legacy=${2:-}
[ ! -e "$folder/venv/legacy.ready" ] || legacy=legacy
requirements/install.sh run "$folder/venv"
[ -z "$legacy" ] || requirements/install.sh legacy "$folder/venv"
requirements/install.sh windows "$folder/venv"

# PyPI has the libraries for Kerberos only as sources. conda-forge has compiled ones. They come with a Python that is not used,
# because they work with any Python of the same version.
from_conda_forge() {
  local version prefix=$folder/venv/kerberos
  version=$("$folder/venv/bin/python" -c 'import sys; print("%d.%d" % sys.version_info[:2])')
  echo "Getting the libraries for Kerberos from conda-forge ..." >&2
  rm -rf "$prefix"
  if ! "$conda" create --yes --quiet --prefix "$prefix" --channel conda-forge --override-channels \
    "python=$version" python-gssapi pykrb5 >/dev/null; then
    echo "conda-forge does not have them for Python $version, or cannot be reached. They have to be compiled." >&2
    return 1
  fi
  echo "$prefix/lib/python$version/site-packages" >"$folder/venv/lib/python$version/site-packages/kerberos.pth"
}
has_kerberos() { "$folder/venv/bin/python" -c 'import gssapi, krb5' 2>/dev/null; }
if [ "${KERBEROS:-}" != no ] && ! has_kerberos && ! { [ -n "$conda" ] && from_conda_forge && has_kerberos; }; then
  [ -z "$lacking" ] || choose
  echo "Compiling the libraries for Kerberos, which takes some minutes ..." >&2
  requirements/install.sh kerberos "$folder/venv"
fi
# An unpacked tarball has no galaxy.yml, whose build_ignore keeps the environments and caches out of the installed collection.
sources=$root
if [ ! -e galaxy.yml ]; then
  sources=$(mktemp -d)
  trap 'rm -rf "$sources"' EXIT
  tar -c --exclude=./.cache --exclude=./.venv --exclude=./build . | tar -x -C "$sources"
fi
# The path of make leads to this checkout itself, which the installation would replace.
unset ANSIBLE_COLLECTIONS_PATH
(cd "$folder" && PATH="$folder/venv/bin:$PATH" \
  ansible-galaxy collection install --force --collections-path ~/.ansible/collections "$sources" >/dev/null)
# For the output of the first command, `begin`, which replaces the file.
[ -e "$folder/ansible.cfg" ] || PYTHONPATH=$HOME/.ansible/collections "$folder/venv/bin/python" -c '
from ansible_collections.mailops.exchange.plugins.plugin_utils.settings.first_inventory import CONFIGURATION_WITHOUT_INVENTORY
print(CONFIGURATION_WITHOUT_INVENTORY, end="")
' >"$folder/ansible.cfg"
printf 'Ready. Next:\n  cd %q && . venv/bin/activate\n' "$folder"
