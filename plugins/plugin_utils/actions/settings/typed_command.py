# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read the operator's command line by the options of Ansible's own parser, which accepts many spellings of each."""

import argparse
import re
from collections.abc import Sequence
from typing import Any, NoReturn


class _Parser(argparse.ArgumentParser):
    def error(self, message: str) -> NoReturn:
        raise ValueError(message)


class _AddWords(argparse.Action):
    """Adds an option and its value to ``words``, in the order of the command line."""

    def __call__(self, parser: Any, namespace: Any, values: Any, option_string: str | None = None) -> None:
        words = namespace.words
        if option_string is None:
            words += values
        elif option_string == "-v" and re.fullmatch("-v+", words[-1]):
            words[-1] += "v"
        elif not isinstance(values, str):
            words.append(option_string)
        elif values.startswith("-"):
            words.append(f"{max(self.option_strings, key=len)}={values}")
        else:
            words += [option_string, values]


def spell_out(arguments: Sequence[str]) -> list[str]:
    """Return a command line with each option apart and unabridged: ``-ve x`` as ``-v -e x``.

    It is empty if ansible-playbook would not accept it, because nothing tells then which words are secret.
    """
    # Its import checks the standard streams and the locale, and may end a program that is not Ansible's.
    from ansible.cli.playbook import PlaybookCLI

    cli: Any = PlaybookCLI(list(arguments))
    cli.init_parser()
    parser = _Parser(add_help=False)
    for action in cli.parser._actions:
        parser.add_argument(*action.option_strings or [action.dest], nargs=action.nargs, action=_AddWords)
    # `python -m ansible playbook`
    program_length = 2 if arguments[0].endswith("__main__.py") else 1
    words = list(arguments[:program_length])
    try:
        parser.parse_args(arguments[program_length:], argparse.Namespace(words=words))
    except ValueError:
        return []
    return words
