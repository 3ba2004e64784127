#!/usr/bin/env bash
# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
#
# control_node.sh [FOLDER] [legacy]: install or upgrade everything that the playbooks need on the control node. It creates
# FOLDER/venv with Python 3.15, whatever `python3` is, and installs this checkout or unpacked tarball as the user's
# collection. With an empty FOLDER, it upgrades the account's installations, which all use that one collection.
# legacy: also what Exchange 5.5, 2000 and 2003 need. Later calls keep it up to date.
#
# Environment and collection are built beside the old ones, and replace them only when they work.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."
given_folder=${1:-}
wants_legacy=${2:-}
list=$HOME/.ansible/mailops.exchange/folders
collection=$HOME/.ansible/collections/ansible_collections/mailops/exchange
staging=$HOME/.ansible/mailops.exchange/being-installed
# The name of a new environment until it replaces venv.
NEW=venv-being-installed
# By folder: what the site had added to an environment that is replaced.
declare -A added_libraries
# The path of make leads to this checkout itself.
unset ANSIBLE_COLLECTIONS_PATH

say() { printf '%s\n' "$@" >&2; }
stop() { say "$@" && exit 1; }

# --- Before anything is changed ------------------------------------------------------------------------------------

has_working_environment() { (cd / && LC_ALL=C.UTF-8 "$1/venv/bin/ansible-config" --version </dev/null >/dev/null 2>&1); }
has_kerberos() { "$1/bin/python" -c 'import gssapi, krb5' 2>/dev/null; }

# Print the Python of a folder's environment, or fail if that is not usable.
own_python() { PYTHON=$1/venv/bin/python scripts/install.sh python 2>/dev/null; }

# Print the Python for a folder: the one that PYTHON names, that of its environment, or else any usable one.
python_for() {
  if [ -z "${PYTHON:-}" ] && own_python "$1"; then return; fi
  scripts/install.sh python
}

can_keep_environment() { # FOLDER PYTHON
  [ "$(own_python "$1")" -ef "$2" ] && has_working_environment "$1"
}

wants_kerberos() {
  if [ -n "${KERBEROS:-}" ]; then [ "$KERBEROS" != no ]; else [ ! -e "$1/venv/without-kerberos" ]; fi
}

require_compiler() { # PYTHON
  local lacking
  lacking=$("$1" -c '
import runpy
said = runpy.run_path("plugins/plugin_utils/hosts/kerberos_packages.py")["prerequisites_command"]()
print("Install gcc and the headers of Python and Kerberos" if said is None else said)
')
  [ -z "$lacking" ] || stop "The libraries for Kerberos are missing. The cmdlets of Exchange 2013 and later need them. Choose one:
  $lacking
    Then run make install again. It compiles the libraries, which takes some minutes.
  make install KERBEROS=no
    For Exchange 2003 and earlier, or if Exchange's remote shell accepts another logon."
}

# A run reads the collection's files as it needs them, and would mix two releases while a server is out of service.
refuse_during_run() {
  local file words
  for file in /proc/[0-9]*/cmdline; do
    mapfile -d '' -t words 2>/dev/null <"$file" || continue
    if [[ ${words[1]:-} == */ansible-playbook && ${words[0]%/*} -ef $1/venv/bin ]]; then
      stop "ansible-playbook of $1 is running (process ${file//[^0-9]/}). Run make install when it has ended."
    fi
  done
}

check_folder() {
  local python
  python=$(python_for "$1")
  if [ -e "$1/venv" ] && [ ! -e "$1/venv/pyvenv.cfg" ]; then
    stop "$1/venv exists, and is not a virtual environment. Choose another folder (FOLDER=...)."
  fi
  refuse_during_run "$1"
  wants_kerberos "$1" || return 0
  # What was compiled for another Python does not count.
  { can_keep_environment "$1" "$python" && has_kerberos "$1/venv"; } || require_compiler "$python"
}

# All installations of the account use the one collection, which an older Python cannot run.
refuse_to_break_others() {
  local other
  while IFS= read -r other; do
    if [ ! "$other" -ef "$given_folder" ] && has_working_environment "$other" && ! own_python "$other" >/dev/null; then
      stop "$other has an older Python, and would stop working with this release. Nothing was changed." \
        "First upgrade all your installations: run make install without FOLDER."
    fi
  done < <(scripts/find_folders.sh "$list" 2>/dev/null)
}

# --- The new environment and collection ----------------------------------------------------------------------------

# PyPI has the libraries for Kerberos only as sources.
add_kerberos() { # FOLDER PYTHON
  rm -f "$1/$NEW/without-kerberos"
  ! has_kerberos "$1/$NEW" || return 0
  say "Compiling the libraries for Kerberos. This takes a while, about two minutes, and prints nothing ..."
  PYTHON=$2 scripts/install.sh node "$1/$NEW" kerberos
}

build_environment() {
  local folder=$1 python sets=(run) windows='lib/python*/site-packages/ansible_collections/ansible/windows'
  python=$(python_for "$folder")
  [ -z "$wants_legacy" ] && [ ! -e "$folder/venv/legacy.ready" ] || sets+=(legacy)
  rm -rf "${folder:?}/$NEW"
  if can_keep_environment "$folder" "$python"; then
    say "Upgrading $folder/venv ..."
    # The copy has the libraries that the operator has added, and those that were compiled.
    cp -a "$folder/venv/." "$folder/$NEW"
  else
    say "Setting up $folder/venv with $python ..."
    PYTHON=$python scripts/install.sh node "$folder/$NEW"
    [ ! -e "$folder/venv/pip.conf" ] || cp -p "$folder/venv/pip.conf" "$folder/$NEW"
  fi
  PYTHON=$python scripts/install.sh node "$folder/$NEW" "${sets[@]}"
  scripts/install.sh windows "$folder/$NEW"
  if (cd "$folder" && compgen -G "venv/$windows" && ! compgen -G "$NEW/$windows") >/dev/null; then
    stop "The old environment has ansible.windows, and the new one would lack it."
  fi
  if wants_kerberos "$folder"; then add_kerberos "$folder" "$python"; else touch "$folder/$NEW/without-kerberos"; fi
  added_libraries[$folder]=$("$folder/$NEW/bin/python" -I scripts/added_libraries.py "$folder/venv" "$folder/$NEW")
}

# Run a program of a folder's new environment with the new collection, and without the site's ansible.cfg and its vault.
run_new() { # FOLDER PROGRAM ARGUMENT...
  local bin=$1/$NEW/bin program=$2 said
  shift 2
  said=$(cd "$staging" && LC_ALL=C.UTF-8 ANSIBLE_CONFIG=$staging/ansible.cfg ANSIBLE_COLLECTIONS_PATH=$staging \
    "$bin/python" "$bin/$program" "$@" </dev/null 2>&1) || stop "$said"
}

build_collection() {
  local sources=$staging/sources
  mkdir -p "$staging"
  touch "$staging/ansible.cfg"
  "$1/$NEW/bin/python" scripts/own_files.py "$sources"
  run_new "$1" ansible-galaxy collection install --force --collections-path "$staging" "$sources"
}

# An environment has its own path in the first line of each script, and in `activate`.
write_final_path() {
  { grep -rlIZ -F "$NEW" "$1/$NEW/bin" "$1/$NEW/pyvenv.cfg" || true; } | xargs -0 -r sed -i "s/$NEW/venv/g"
}

# --- The change-over -----------------------------------------------------------------------------------------------

previous() { printf '%s\n' "${1%/*}/.${1##*/}-previous"; }

replace() { # NEW OLD
  rm -rf "$(previous "$2")"
  [ ! -e "$2" ] || mv "$2" "$(previous "$2")"
  mv "$1" "$2"
}

# Also after a kill in the middle of the change-over.
restore() {
  [ -e "$(previous "$1")" ] || return 0
  rm -rf "$1"
  mv "$(previous "$1")" "$1"
}

restore_all() {
  local folder
  [ -e "$staging/changing-over" ] || return 0
  while IFS= read -r folder; do restore "$folder/venv"; done <"$staging/changing-over"
  restore "$collection"
}

remove_leftovers() {
  local folder
  rm -rf "$staging"
  for folder in "${folders[@]}"; do rm -rf "${folder:?}/$NEW" "$(previous "$folder/venv")"; done
  rm -rf "$(previous "$collection")"
}

give_up() {
  restore_all
  remove_leftovers
  say "make install has failed. An earlier installation is as it was."
}

# --- The procedure -------------------------------------------------------------------------------------------------

if [ -n "$given_folder" ]; then
  # Not every shell replaces the ~ in `make install FOLDER=~/exchange`.
  [ "${given_folder#\~/}" = "$given_folder" ] || given_folder=$HOME/${given_folder#\~/}
  folders=("$given_folder")
else
  found=$(scripts/find_folders.sh "$list")
  mapfile -t folders <<<"$found"
fi
for folder in "${folders[@]}"; do check_folder "$folder"; done
[ -z "$given_folder" ] || refuse_to_break_others

mkdir -p "${list%/*}" "${collection%/*}" "${folders[@]}"
for index in "${!folders[@]}"; do folders[index]=$(cd "${folders[index]}" && pwd); done
exec 9>>"$list"
if command -v flock >/dev/null && ! flock --nonblock 9; then stop "Another make install is running for this account."; fi
restore_all
remove_leftovers
trap give_up EXIT

for folder in "${folders[@]}"; do build_environment "$folder"; done
build_collection "${folders[0]}"
for folder in "${folders[@]}"; do
  run_new "$folder" ansible-playbook --syntax-check mailops.exchange.apply
  write_final_path "$folder"
  refuse_during_run "$folder"
done

printf '%s\n' "${folders[@]}" >"$staging/changing-over"
for folder in "${folders[@]}"; do replace "$folder/$NEW" "$folder/venv"; done
replace "$staging/ansible_collections/mailops/exchange" "$collection"
for folder in "${folders[@]}"; do has_working_environment "$folder" || stop "Ansible does not start in $folder/venv."; done
rm "$staging/changing-over"
trap - EXIT
remove_leftovers

for folder in "${folders[@]}"; do
  grep -qxF "$folder" "$list" || printf '%s\n' "$folder" >&9
  # For the output of the first command, `begin`, which replaces the file.
  [ -e "$folder/ansible.cfg" ] || PYTHONPATH=$HOME/.ansible/collections "$folder/venv/bin/python" -c '
from ansible_collections.mailops.exchange.plugins.plugin_utils.settings.first_inventory import CONFIGURATION_WITHOUT_INVENTORY
print(CONFIGURATION_WITHOUT_INVENTORY, end="")
' >"$folder/ansible.cfg"
  printf 'Ready. Next:\n  cd %q && . venv/bin/activate\n' "$folder"
  [ -z "${added_libraries[$folder]}" ] ||
    printf 'The old environment had libraries that the new one lacks. If you still need them:\n  pip install %s\n' "${added_libraries[$folder]}"
done
if [ -n "$given_folder" ] && [ "$(scripts/find_folders.sh "$list" 2>/dev/null | wc -l)" -gt 1 ]; then
  say "Your other installations ($list) now have this collection, too. To upgrade their libraries, run make install without FOLDER."
fi
