# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Base classes of every action: arguments, session, check mode, results, errors and secrets."""

import gc
import multiprocessing
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from contextlib import AbstractContextManager, closing, contextmanager, nullcontext, suppress
from functools import cache, partial
from typing import Any, ClassVar, cast

from ansible.constants import LOCALHOST
from ansible.errors import AnsibleError
from ansible.plugins.action import ActionBase
from ansible.utils.display import Display
from ansible.utils.vars import load_extra_vars

from ...ansible_internals import forget_source
from ...exchange.state_files import lock_file
from ...formats import run_clock
from ...formats.incoming import WrongForm
from ...hosts import recording
from ...hosts.accounts import domain_of
from ...hosts.caller import Caller, NothingToRead
from ...hosts.clock import Clock, RehearsalClock
from ...hosts.errors import (
    ConnectionLost,
    HostError,
    ReadOnlyViolation,
    Refused,
    Unreachable,
    Unreadable,
    sentence,
)
from ...hosts.lost_contact import is_silence
from ...hosts.session import Session
from ...reports.plan.upcoming_steps import STEP_INDENT, step_announcement
from ...rolling.data_format import Step, no_step, read_step
from ...run.progress import RUN, STATE
from ...run.run_state import HostState, RunState
from ...settings import values
from ...settings.spec import PREFIX, settings
from ...wording.advice import advising
from ...wording.follow_up_tasks import follow_up_keys
from ...wording.repeated_parts import not_reachable
from ...wording.wrapping import DEFAULT_WIDTH, terminal_width, wrap_text
from ..awx import awx_variable
from ..awx_events import Page, split_output_into_events
from ..delegation import SettingSource, with_server_settings
from ..folders import with_ca_file
from ..logon.account_options import (
    NOBODY,
    Account,
    Logon,
    add_directory_reader,
    complete_account_options,
)
from ..logon.credential_hints import CONNECTION_PREFIX, foreign_connection, hints
from ..logon.kerberos import is_kerberos_chosen
from ..logon.lockout_guard import is_accepted
from ..lost_output import OUTPUT_GUARD
from ..operator_output import show
from ..own_connection import is_wanted, logs_on_alike, open_beside, open_to_other_host
from ..playbook_starts import is_custom_task, is_our_task
from ..run_identity import this_run
from ..run_window import set_clock
from ..saved_results import save_result
from ..settings.setting_defaults import apply_setting_defaults, apply_site_defaults, read_setting
from ..shell_defaults import shell_defaults, site_shell_defaults
from ..unmasked_results import store_unmasked_result
from ..waiting.absences import Absence
from ..waiting.reachability import read_when_reachable, remember_change, was_changed_recently
from ..waiting.repetition import Repetition
from ..warm_up import save_imports, warm_up
from .arguments import (
    ArgumentRules,
    drop_blanks,
    drop_empty_strings,
    find_mistakes,
    find_secrets,
    resolve_aliases,
    validate_arguments,
)
from .results import (
    EXPECTED_ERRORS,
    Times,
    failed_with,
    hide,
    plain,
    predict_task,
    recorded_step,
    unreachable,
    with_expectations,
    with_warnings,
)
from .specification import (
    OptionSpec,
    SiteDefault,
    changes_hosts,
    default_settings,
    is_public,
    option_aliases,
    site_defaults,
    specification,
)
from .timeout_options import named_timeouts
from .unused_options import describe_unused

IN_TURN = "exchange_roll_in_turn"
"""Variable of a task that counts as a part of a run, although that has not started. If the host of such a task becomes
unreachable, it fails like any other, so that the server returns to service: after UNREACHABLE no `rescue` runs."""

display = Display()
split_output_into_events(display)
OUTPUT_GUARD.watch()
WIDTH = terminal_width()
"""Width of the terminal of ansible-playbook, which loads this module, or 0. Its workers have no terminal."""
_KEYS_OF_ERRORS = (
    "remedy",
    "rule",
    "trouble",
    "exit_code",
    "output",
    "heading",
    "problems",
    "events",
    "exchange",
    "stranded",
)
"""The attributes and details of an error that are keys of the result."""


class ControlAction(ActionBase):
    """An action that runs on the control node and sends nothing to the task's host.

    Its documentation defines the arguments, and the settings that are their defaults. A subclass lists rules among the
    arguments in ``rules`` and does its work in ``perform_here``, which returns the keys to add to the result.
    """

    _supports_check_mode = True
    _supports_async = False
    _requires_connection = False

    spec: ClassVar[Mapping[str, OptionSpec]] = {}
    default_settings: ClassVar[Mapping[str, str]] = {}
    """Option -> the setting that is its default."""
    site_defaults: ClassVar[Sequence[SiteDefault]] = ()
    is_public: ClassVar[bool] = False
    aliases: ClassVar[Mapping[str, str]] = {}
    """Alias -> the option that it stands for."""
    rules: ClassVar[ArgumentRules] = {}
    accounts: ClassVar[tuple[Logon, ...]] = ()
    """Options that default to the account of the connection. It is also the default of ``directory``."""

    leads_to_changes: ClassVar[bool] = False
    """True if the action changes its host, or prepares that. Then it needs check mode while that is forced."""
    _own_connection: Any = None
    """The connection that this action has opened beside Ansible's, and has to close."""

    def __init_subclass__(cls, **keywords: Any) -> None:
        """Read the specification while ansible-playbook loads the action. The workers are forks, and inherit it."""
        super().__init_subclass__(**keywords)
        if ".plugins.action." in cls.__module__:
            warm_up()
            name = cls.__module__.rpartition(".")[2]
            cls.spec = specification(name)
            cls.default_settings = default_settings(name)
            cls.site_defaults = site_defaults(name)
            cls.is_public = is_public(name)
            cls.aliases = option_aliases(name)
            cls.leads_to_changes = cls.leads_to_changes or changes_hosts(name)

    def run(self, tmp: str | None = None, task_vars: dict[str, Any] | None = None) -> dict[str, Any]:
        """Validate the arguments, do the work and return the result."""
        if multiprocessing.parent_process():
            # This worker ends with its task. It need not search the inherited facts of all servers for garbage.
            gc.freeze()

        super().run(task_vars=task_vars)
        self._task_variables: Mapping[str, Any] = task_vars or {}
        inventory_name = (task_vars or {}).get("inventory_hostname") or "localhost"
        set_clock(self._task_variables)
        self._is_part_of_run = _is_in_run(self._task_variables)
        self._host_name = str(self._task.delegate_to or inventory_name)
        self._host_variables = self._variables_of_host(self._task_variables)
        self._own_connection = self._switch_to_own_connection(self._host_variables) or self._own_connection
        self._progress_lines: list[str] = []
        self._caller = Caller(
            is_custom=is_custom_task(self._task),
            is_ours=is_our_task(self._task),
            check_mode=bool(self._task.check_mode),
        )
        self._setting_source = self._find_setting_source()

        # Messages may ask for the secrets before the arguments are known.
        self._secrets: list[str] = []
        task_arguments, alias_warnings = resolve_aliases(self.aliases, self._task.args)
        arguments, setting_mistakes = self._complete_arguments(task_arguments)
        if setting_mistakes:
            return {"changed": False, **failed_with("Some settings are wrong", setting_mistakes)}

        validated, errors = validate_arguments(self.spec, arguments, self.rules)
        if errors:
            return self._argument_failure(arguments, errors)

        options = plain({name: validated.get(name) for name in self.spec})
        if self.default_settings or self.site_defaults:
            options |= named_timeouts(
                self._module,
                options,
                task_arguments,
                self._setting_source,
                default_settings=self.default_settings,
                site_defaults=self.site_defaults,
                is_ours=self._caller.is_ours,
            )

        self._keep_secret(self._known_secrets(options))
        self._options = options
        if self.is_public and not self._caller.is_ours:
            self._caller.warnings += describe_unused(
                self._module, task_arguments, options, self._task.module_defaults or ()
            )

        try:
            self._read_only = self._decide_read_only()
            with advising(in_awx=bool(awx_variable(self._task_variables, "job_id"))):
                result = self._attempt(with_ca_file(self._with_accounts(options)))
        except (Refused, WrongForm) as error:
            result = self._failure(error, changed=False)

        result = with_expectations(result, self._caller.expected, self._host_name)
        result = with_warnings(result, [*alias_warnings, *self._caller.warnings])
        result.setdefault("changed", False)
        result.setdefault("failed", False)
        result.setdefault("msg", "")
        if result.get("due"):
            result |= follow_up_keys(result["due"])
        # A task that only calls an operator is repeated, and has done no step yet.
        if options.get("step") and not result.get("call"):
            result["step"] = recorded_step(options["step"])
        if self._task.diff and "before" in result and "after" in result and "diff" not in result:
            result["diff"] = {"before": result["before"] or {}, "after": result["after"] or {}}

        public_result = cast("dict[str, Any]", hide(plain(result), self._secrets))
        if getattr(self._task, "no_log", False):
            return public_result
        save_result(self._module, self._task, public_result, self._task_variables)
        return store_unmasked_result(public_result, task_vars or {}, self._templar, self._task.delegate_to or "")

    @property
    def _module(self) -> str:
        """The short name of the module."""
        return type(self).__module__.rpartition(".")[2]

    def _find_setting_source(self) -> SettingSource:
        """Return where the task's settings are. The collection's own tasks work for the play's host, even elsewhere."""
        of_play = SettingSource(self._task_variables, self._templar)
        delegate = self._task.delegate_to
        is_server = str(getattr(self._connection, "transport", "")).startswith(CONNECTION_PREFIX)
        if delegate and delegate not in LOCALHOST and is_server and not self._caller.is_ours:
            return with_server_settings(of_play, delegate, self._loader, self._caller.warnings.append)
        return of_play

    def _complete_arguments(self, task_arguments: Mapping[str, Any]) -> tuple[dict[str, Any], list[dict[str, str]]]:
        """Return the task's arguments with those that come from settings, and the mistakes in these settings."""
        scope = self._setting_source
        of_role = shell_defaults(self._module, task_arguments, self._task_variables, self._templar)
        arguments = drop_empty_strings(self.spec, {**of_role, **task_arguments})
        defaults, mistakes = apply_setting_defaults(self.default_settings, arguments, *scope)
        arguments |= defaults
        if not self.is_public:
            return arguments, mistakes
        # The collection's roles hand these settings over themselves, where they are meant.
        if not self._caller.is_ours:
            defaults, site_mistakes = apply_site_defaults(self.site_defaults, self.spec, arguments, *scope)
            shell, shell_mistakes = site_shell_defaults(self._module, arguments, *scope)
            arguments |= defaults | shell
            mistakes += site_mistakes + shell_mistakes
        return drop_blanks(self.spec, arguments), mistakes

    def _keep_secret(self, secrets: Iterable[str]) -> None:
        """Hide these texts, too, in the task's output and in captures."""
        self._secrets = sorted({*self._secrets, *secrets}, key=len, reverse=True)
        recording.exclude_secrets(self._secrets)

    def _decide_read_only(self) -> bool:
        """Return whether the task must not change its host. Raises Refused if it is meant to, but check mode is forced.

        Such a task is not just simulated, because the other tasks of its playbook would really run, and rely on it.
        """
        if self._task.check_mode:
            return True
        forced, mistakes = read_setting("rehearsal", self._task_variables, self._templar)
        if self._task.delegate_to and not (forced or mistakes):
            forced, mistakes = read_setting("rehearsal", *self._setting_source)
        if mistakes and self.leads_to_changes:
            raise Refused(mistakes[0].what, remedy=mistakes[0].remedy)
        if forced and self.leads_to_changes:
            raise Refused(
                "mailops_exchange_rehearsal is true, but this playbook needs --check for check mode. "
                "Nothing was changed",
                remedy="Add --check, or -e mailops_exchange_rehearsal=false to change the server",
            )
        return bool(forced or mistakes)

    def cleanup(self, force: bool = False) -> None:
        """Close the action's own connection, and keep Ansible from showing the task's source next to a failure.

        It may contain a password. Ansible shows the arguments of an ad-hoc command, and the lines around a task.
        """
        super().cleanup(force)
        forget_source(self._task)
        if multiprocessing.parent_process():
            save_imports()
        if self._own_connection:
            self._own_connection.close()

    def _variables_of_host(self, variables: Mapping[str, Any]) -> Mapping[str, Any]:
        """Return the variables of the host to which the task is delegated, or else the task's own."""
        return (variables.get("ansible_delegated_vars") or {}).get(self._task.delegate_to) or variables

    def _switch_to_own_connection(self, variables: Mapping[str, Any]) -> Any:
        """Change to the collection's connection if the host has winrm, psrp or ssh. Return it, or else None."""
        if not is_wanted(self._connection, contacts_host=self._requires_connection):
            return None
        self._connection = open_beside(self._connection, self._play_context, variables, self._templar)
        return self._connection

    def perform_here(self, options: dict[str, Any]) -> dict[str, Any]:
        """Do the work. Every subclass implements this."""
        raise NotImplementedError

    def _argument_failure(self, arguments: Mapping[str, Any], errors: Sequence[str]) -> dict[str, Any]:
        """Return the result of a task with invalid arguments. ``errors``: Ansible's sentences about them."""
        connection_secrets = filter(None, map(self._connection_option, ("password", "certificate_key_password")))
        secrets = sorted({*connection_secrets, *find_secrets(self.spec, arguments)}, key=len, reverse=True)
        mistakes = [
            {"what": mistake.what, "remedy": mistake.remedy} for mistake in find_mistakes(self.spec, arguments, secrets)
        ]
        if not mistakes:
            # Each option is valid, but not their combination.
            remedy = f"See which options go together: ansible-doc {self._task.action}"
            mistakes = [{"what": str(hide(error, secrets)), "remedy": remedy} for error in errors]
        place = self._task.get_path()
        task = f"{self._task.action} ({place})" if place else self._task.action
        return {"changed": False, **failed_with(f"{task} cannot run as written", mistakes)}

    def _known_secrets(self, options: dict[str, Any]) -> Iterator[str]:
        yield from find_secrets(self.spec, options)
        if self.accounts or self._has_directory_option():
            yield from filter(None, [self.own_account().password])

    def _has_directory_option(self) -> bool:
        return "uri" in self.spec.get("directory", {}).get("options", {})

    def own_account(self) -> Account:
        """Return the account that logs on to the host. It is empty if the host has no connection of this collection."""
        if not str(getattr(self._connection, "transport", "")).startswith(CONNECTION_PREFIX):
            return NOBODY
        user = self._connection_option("remote_user")
        domain = self._connection_option("domain")
        if user and domain and not domain_of(user):
            user = f"{domain}\\{user}"
        return Account(user, self._connection_option("password"))

    def _with_accounts(self, options: dict[str, Any]) -> dict[str, Any]:
        """Return the options with the connection's account where none is named. Raises Refused."""
        own = self.own_account()
        completed = dict(options)
        for logon in self.accounts:
            complete_account_options(completed, logon, own)
        if completed.get("directory") and self._has_directory_option():
            completed["directory"] = self.directory_options(completed["directory"])
        return completed

    def directory_options(self, given: Mapping[str, Any]) -> dict[str, Any]:
        """Return the options of a domain controller with the account and logon of the task's host. Raises Refused.

        NTLM is not used if Kerberos is chosen for any host of the run.
        """
        completed = add_directory_reader(given, self.own_account())
        if not completed.get("uri"):
            return completed
        own_readers = [partial(self._variable, variables) for variables in (self._host_variables, self._task_variables)]
        return {
            **completed,
            "kerberos_only": is_kerberos_chosen(*own_readers, *map(self._variable_reader, self._hosts_of_run())),
        }

    def _hosts_of_run(self) -> list[str]:
        """Return the hosts of the play, the Exchange servers and the domain controllers.

        A play on the control node alone does not show which hosts the run is for, so any host may be one.
        """
        play_hosts = [
            host for host in self._task_variables.get("ansible_play_hosts_all") or () if host not in LOCALHOST
        ]
        if not play_hosts:
            return list(dict.fromkeys(host for hosts in self._groups().values() for host in hosts))
        return list(dict.fromkeys([*play_hosts, *self._hosts_of_group("hosts"), *self._hosts_of_group("controllers")]))

    def _groups(self) -> Mapping[str, Sequence[str]]:
        return self._task_variables.get("groups") or {}

    def _hosts_of_group(self, setting: str) -> Sequence[str]:
        """Return the hosts of the group that a setting specifies."""
        return self._groups().get(str(self._setting(self._task_variables, setting))) or ()

    def _setting(self, variables: Mapping[str, Any], name: str) -> Any:
        """Return the value of a setting. Its mistakes are reported where it is used."""
        return values.read(settings()[PREFIX + name], self._variable(variables, PREFIX + name))[0]

    def _variable_reader(self, host: str) -> Callable[[str], Any]:
        """Return a function that reads a variable of another host."""
        variables = cache(lambda: self._task_variables["hostvars"][host])
        return lambda name: self._variable(variables(), name)

    def _variable(self, variables: Mapping[str, Any], name: str) -> Any:
        """Return the value of a variable, or None if it is not set or its template has no value."""
        with suppress(AnsibleError):
            value = variables.get(name)
            return value and self._templar.template(value)
        return None

    def _connection_option(self, name: str) -> str | None:
        """Return an option of the connection, or None if it is blank or the connection has no option of that name."""
        with suppress(KeyError):
            return str(self._connection.get_option(name) or "") or None
        return None

    def _attempt(self, options: dict[str, Any]) -> dict[str, Any]:
        clock = Clock()
        times = Times(clock)
        if options.get("step") and not self._task.check_mode:
            self._announce(read_step(options["step"], "step"), clock)
        try:
            result = self.perform_here(options)
        except EXPECTED_ERRORS as error:
            result = self._failure(error, changed=False)
        return {**result, **times.end()}

    def _announce(self, step: Step, clock: Clock) -> None:
        """Show that a step of the plan begins. The change record dates the step by the same ``clock``."""
        time = f"{run_clock.at(clock.now()):%H:%M}" if clock.is_set else ""
        if line := step_announcement(step, time, self._task_variables.get("ansible_play_batch") or ()):
            host = step["host"] or ""
            show(display, Page.of([(host, wrap_text(str(hide(line, self._secrets)), WIDTH, hang=STEP_INDENT))]))

    def _say(self, text: str) -> None:
        """Show a line of progress while the task still runs."""
        line = str(hide(text, self._secrets))
        self._progress_lines.append(line)
        # Messages of a session already begin with the name of its host.
        message = (
            line
            if self._concerns_all_hosts or line.startswith(f"{self._host_name}: ")
            else f"{self._host_name}: {line}"
        )
        show(display, Page.of([(self._host_name, wrap_text(message, WIDTH))]))

    @property
    def _concerns_all_hosts(self) -> bool:
        """True if the task concerns all hosts of its play, though Ansible runs it for the first one only."""
        return bool(getattr(self._task, "run_once", False)) and not self._requires_connection

    @property
    def _is_awx_job(self) -> bool:
        return bool(awx_variable(load_extra_vars(self._loader), "job_id"))

    @property
    def _shows_everything(self) -> bool:
        """True with -v, and in a job of AWX, whose readers cannot rerun it with -v or open the HTML pages."""
        return bool(display.verbosity or self._is_awx_job)

    def _page_width(self, wanted: int = DEFAULT_WIDTH) -> int:
        """Return the wanted width of a page, or the width of the terminal if that is smaller."""
        return min(wanted, WIDTH or wanted)

    def _show(self, *pieces: str | tuple[str, str]) -> None:
        """Show a whole page, such as a table, which is easier to read on the terminal than in a result.

        A piece that concerns one host is given together with the host's name.
        """
        with_hosts = [("", piece) if isinstance(piece, str) else piece for piece in pieces]
        public_pieces = [(host, str(hide(text, self._secrets))) for host, text in with_hosts]
        public_pieces[-1] = public_pieces[-1][0], public_pieces[-1][1].rstrip()
        show(display, Page.of([(public_pieces[0][0], f"\n{public_pieces[0][1]}"), *public_pieces[1:]]))

    def _show_wrapped(self, *lines: str, width: int = DEFAULT_WIDTH, hang: int = 2) -> None:
        """Show a page of lines, and wrap the long ones. ``hang``: see ``wrap_text``."""
        self._show(wrap_text("\n".join(lines), self._page_width(width), hang))

    def _failure(self, error: Exception, *, changed: bool) -> dict[str, Any]:
        """Return the result of a task that failed for a known reason."""
        details = dict(getattr(error, "details", None) or {})
        message = str(getattr(error, "message", "") or error)
        result: dict[str, Any] = {"failed": True, "changed": changed, "msg": sentence(message)}
        for key in _KEYS_OF_ERRORS:
            detail = details.pop(key, None)
            value = getattr(error, key, None)
            value = detail if value is None else value
            if value not in (None, ""):
                result[key] = sentence(value, capital=True) if key == "remedy" else value
        if details:
            result["details"] = details
        if changed and self._progress_lines:
            result["progress"] = self._progress_lines
        return result


class HostAction(ControlAction):
    """An action on one host through a session of one of the collection's connections.

    A subclass does its work in ``perform``. In check mode the session is read-only: ``perform`` reads and checks, and
    the first call that would change the host ends it. The result then has the state that ``observe`` reads, and the one
    that ``expected_state`` returns. If the task has a planned step, check mode contacts no host and returns what the
    plan predicts. ``session.caller.assumes`` takes for granted what earlier tasks would have established.
    """

    _requires_connection = True

    repeatable = True
    """True if the action may be performed again after a change whose response was lost."""
    moves_virtual_server = False
    """True if each task of the action belongs to the move of a virtual server, whatever its step is."""

    def perform(self, session: Session, options: dict[str, Any]) -> Mapping[str, Any]:
        """Observe, act and return the keys to add to the result. Every subclass implements this."""
        raise NotImplementedError

    def resolve_options(self, session: Session, options: dict[str, Any]) -> None:
        """Replace in ``options`` what only the host can tell. This is called before anything else is read or done."""

    def observe(self, session: Session, options: dict[str, Any]) -> Mapping[str, Any]:
        """Return the state that the action is about, in the keywords of a step. Nothing on the host is changed."""
        return {}

    def may_wait_after_loss(self, options: dict[str, Any]) -> bool:
        """Return False if the task must fail at once when it has lost its host or a domain controller."""
        return True

    def is_still_prepared(self, session: Session, absence: Absence) -> bool:
        """Return whether the work of the earlier steps, on which the task relies, has outlasted its host's absence."""
        return True

    def file_copy_session(self, session: Session) -> AbstractContextManager[Session]:
        """Return a session to the same host that can copy files of the control node to it."""
        if session.copies_files:
            return nullcontext(session)
        return cast("AbstractContextManager[Session]", cast("Any", self._connection).open_files(session))

    def step_session(self, session: Session) -> Session | None:
        """Return the session if the task is a part of a run that changes servers, for ``Directory.step_session``."""
        return session if not session.read_only and (self._is_part_of_run or self._options.get("step")) else None

    @property
    def has_run_around(self) -> bool:
        """True for the collection's own tasks, and for custom tasks within a run. The roles then do what follows."""
        return self._caller.is_ours or self._is_part_of_run

    def job_account(self) -> str | None:
        """Return the user of the connection, or None without a password: a job cannot log on with a ticket."""
        own = self.own_account()
        return own.user if own.password else None

    def read_with_retries[T](
        self, session: Session, read: Callable[[], T], seconds: float, *, starting: bool | None = None
    ) -> T:
        """Return what ``read`` returns. While the host does not respond, retry for so many seconds.

        Only a host that a run has changed recently is retried, unless ``starting`` says whether it may be
        starting. ``read`` must ask the host, because its answer counts as a response. Raises Unreachable with the last
        error.
        """
        if starting is not None:
            return read_when_reachable(session, read, seconds, starting=starting)
        starting = session.mutated or was_changed_recently(self._address)
        accepted = partial(self._is_accepted, session)
        answer = read_when_reachable(session, read, seconds, starting=starting, accepted=accepted)
        Absence(session).remember_response()
        return answer

    def _is_accepted(self, session: Session) -> bool:
        """Return whether the connection's password has worked in this run, or there is none that could be mistyped."""
        user, password = self.own_account()
        return (
            self._is_part_of_run
            or session.mutated
            or not (user and password)
            or is_accepted(user, password, session.host)
        )

    def preview(self, session: Session, options: dict[str, Any]) -> Mapping[str, Any]:
        """Return ``before`` and ``after`` of a change that check mode does not make."""
        before = self.observe(session, options)
        return {"before": before, "after": {**before, **self.expected_state(options, no_step())}}

    def expected_state(self, options: dict[str, Any], step: Step) -> Mapping[str, Any]:
        """Return what of the step's ``after`` follows from the arguments; a plan that says otherwise is refused."""
        return {}

    def predict(self, options: dict[str, Any], step: Step) -> dict[str, Any]:
        """Return the result that the plan predicts. In check mode the host has not really changed, and cannot tell."""
        return predict_task(step, self.expected_state(options, step))

    def _known_secrets(self, options: dict[str, Any]) -> Iterator[str]:
        yield from super()._known_secrets(options)
        yield from filter(None, map(self._connection_option, ("password", "certificate_key_password")))

    def _attempt(self, options: dict[str, Any]) -> dict[str, Any]:
        transport = str(getattr(self._connection, "transport", ""))
        if not transport.startswith(CONNECTION_PREFIX):
            return unreachable(foreign_connection(transport), self.hints)
        step = options.get("step")
        if self._task.check_mode and step:
            times = Times(Clock())
            return {**self.predict(options, read_step(step, "step")), **times.end()}
        return self._attempt_on_host(options)

    def _attempt_on_host(self, options: dict[str, Any]) -> dict[str, Any]:
        try:
            session: Session = cast("Any", self._connection).open_session(self._read_only, self._say)
        except HostError as error:
            return unreachable(error, self.hints)

        session.caller = self._caller
        session.before_change = partial(self._remember_change, session)
        # Messages name the host as the inventory does, because that says more than an address.
        session.host = self._host_name
        if not self._read_only and session.run_facts.knows(lock_file.lock_key(session)):
            session.heartbeat = lock_file.Heartbeat(session, self.own_run(session).run)

        with session:
            times = Times(session.clock)
            if options.get("step"):
                self._announce_when_due(read_step(options["step"], "step"), session)
            self._repetition = self._prepare_repetition(session, options)
            self._repetition.limit_waits()
            try:
                self.resolve_options(session, options)
                result = self._repetition.perform(self._perform_or_preview)
            except EXPECTED_ERRORS as error:
                self._repetition.remember_failure(error)
                result = self._host_failure(error, session)
            if self._repetition.follow_up_tasks:
                result["due"] = [*(result.get("due") or ()), *self._repetition.follow_up_tasks]
            if isinstance(session.clock, RehearsalClock):
                result["simulated"] = True
            return {**result, **times.end()}

    @property
    def _is_own_task_of_run(self) -> bool:
        """True for a task of the collection's roles in a run that changes servers."""
        return self._caller.is_ours and self._is_part_of_run and not self._read_only

    def _prepare_repetition(self, session: Session, options: dict[str, Any]) -> Repetition:
        return Repetition(
            action=self,
            session=session,
            options=options,
            address=self._address,
            given_step=self._options.get("step"),
            has_own_timeout="reach_timeout" in self._task.args,
            is_part_of_run=self._is_part_of_run,
            is_own_task_of_run=self._is_own_task_of_run,
            variables=self._task_variables,
            read_variable=partial(self._variable, self._task_variables),
            read_setting=partial(self._setting, self._task_variables),
            say=self._say,
            open_session_to=self._open_session_to,
        )

    @contextmanager
    def _open_session_to(self, host: str) -> Iterator[Session]:
        """Return a read-only session to another host of the inventory. Raises HostError."""
        user, password = self.own_account()
        connection = open_to_other_host(
            self._variable(self._host_variables, "ansible_connection") or self._connection.transport,
            self._play_context,
            self._task_variables["hostvars"][host],
            {"ansible_user": user, "ansible_password": password},
            self._templar,
        )
        if connection is None:
            raise Refused(f"{host} has no connection that the collection can use")
        with closing(connection):
            self._keep_secret(filter(None, [connection.get_option("password")]))
            if not logs_on_alike(self._connection, connection):
                # A play's own variables may ask for more protection than the inventory shows for that host.
                raise Refused(f"{host} would get another kind of logon than {self._host_name}")
            yield connection.open_session(read_only=True)

    def _announce_when_due(self, step: Step, session: Session) -> None:
        """Announce a step now. One that may have nothing to do is announced with its first change."""
        if step.get("unpredictable"):
            session.before_change = partial(self._remember_change, session, step)
        else:
            self._announce(step, session.clock)

    def _remember_change(self, session: Session, unannounced: Step | None = None) -> None:
        if unannounced:
            self._announce(unannounced, session.clock)
        remember_change(self._address)
        Absence(session).remember_change()

    def own_run(self, session: Session) -> lock_file.Run:
        """Return the identity of this run."""
        return this_run(session.run_facts.run, self._task_variables)

    def _perform_or_preview(self, session: Session, options: dict[str, Any]) -> dict[str, Any]:
        try:
            return self._repetition.perform_across_lost_responses()
        except Unreadable as error:
            return self._repetition.repeat_after_wmi_recovery(error)
        except NothingToRead:
            return {"before": {}, "after": self.expected_state(options, no_step())}
        except ReadOnlyViolation:
            # Check mode: all reads and checks have passed, and the next call would have changed the host.
            return {"changed": True, "msg": "This would be changed.", **self.preview(session, options)}

    @property
    def _address(self) -> str:
        """Address of the host. Two names in the inventory may be the same host."""
        return self._connection_option("remote_addr") or self._host_name

    def hints(self) -> list[str]:
        """Return likely mistakes in how the inventory writes user and password."""
        return hints(
            self._host_variables,
            self._host_name,
            self._connection_option("remote_user"),
            self._connection_option("password"),
        )

    def _host_failure(self, error: Exception, session: Session) -> dict[str, Any]:
        """Return a failed result, or that of an unreachable host if the connection was lost before any change.

        After a change the task has to fail, because Ansible's UNREACHABLE would skip ``rescue`` and ``always``.
        """
        if self._is_part_of_run and isinstance(error, HostError) and is_silence(error):
            error.typed_details["silent"] = True
        if isinstance(error, Unreachable) and not session.mutated:
            unreachable_result = unreachable(error, self.hints)
            if not self._is_part_of_run:
                return unreachable_result
            result = {**self._failure(error, changed=False), "remedy": unreachable_result["remedy"]}
            return {**result, "msg": not_reachable(result["msg"]), "cause": result["msg"]}
        result = self._failure(error, changed=session.mutated or self._repetition.follows_change)
        if isinstance(error, Unreachable | ConnectionLost):
            result["msg"] += " The connection was lost after this task started making changes."
            result.setdefault("remedy", "Check the host.")
        return result


def _is_in_run(variables: Mapping[str, Any]) -> bool:
    """Return whether a task is a part of a run, from which its host must not drop out."""
    return bool(
        variables.get(IN_TURN) or RunState.of(variables.get(RUN)).started or HostState.of(variables.get(STATE)).has_turn
    )


__all__ = ["ControlAction", "HostAction", "Session"]
