"""Plays the steps in a small company, and lets a test send variants of each call first. Their changes are reverted."""

import contextlib
from collections import namedtuple

# The steps are played in the order of these modules.
import request_steps, rule_steps, people_steps, store_steps  # noqa: E401, F401
from access.provider import Provider
from excuses import NOT_PLAYED
from harness import BIN, ProgramError
from large_company import large_company
from places import Description, Request
from stage import SETTINGS, STEPS, Stage
from undo_log import UndoLog

# `seconds` is the CPU time of the server and PostgreSQL.
Outcome = namedtuple("Outcome", "status body seconds")


class ReusableCodes(dict):
    """Lets the identity provider accept any code, any number of times."""

    def pop(self, _):
        return self["code"]


class Sweep(Stage):
    description = None

    def __init__(self, company, provider):
        super().__init__(company, provider, crowd=30)
        # Maps each place to whether the step's own call included it. If so, variants are more likely to be valid.
        self.tried = {}
        self.failures = []
        self.directory = people_steps.Directory(self)
        description = Description(self.document, self.directory("GET Schemas")["Resources"])
        self.sql("ALTER SYSTEM SET fsync = off; SELECT pg_reload_conf()")
        self.undo = UndoLog(self.server.owner)
        self.description = description
        self.is_sweeping = False

    def sweep(self, operation, request, reads_body):
        """Tries variants of a valid request."""
        raise NotImplementedError

    def summary(self):
        return f"Tried {len(self.tried)} places."

    def exchange(self, call, reads_body=True):
        if self.description:
            request = Request.parse(call.replace(b"Prefer: wait=", b"Prefer: other="))
            self.is_sweeping = False
            self.sweep(self.operation_of(request.method, request.path), request, reads_body)
        return super().exchange(call, reads_body)

    def is_new(self, name, is_sent):
        """Returns whether to try this place now."""
        if is_sent <= self.tried.get(name, -1):
            return False
        self.tried[name] = is_sent
        if not self.is_sweeping:
            self.is_sweeping = True
            self.begin()
            self.undo.forget()
        return True

    def measure(self, name, request, reads_body=True):
        # Public routes limit attempts per client address.
        headers = {"X-Forwarded-For": f"192.0.2.{len(self.tried) % 256}"} | request.headers
        call, before = bytes(request._replace(headers=headers)), self.cpu()
        response, body = self.send(call, reads_body)
        seconds = sum(max(now - then, 0) for now, then in zip(self.cpu(), before))
        if response.status in (413, 414, 429, 431):
            raise ProgramError(f"{name}: the server responded with {response.status} before it read the input.")
        return Outcome(response.status, body, seconds)

    def measure_and_revert(self, name, request, reads_body=True):
        outcome = self.measure(name, request, reads_body)
        self.undo.revert()
        return outcome

    def fail(self, message):
        print("    " + message, flush=True)
        self.failures.append(message)


def run_sweep(create, chosen):
    """Plays the chosen steps, or all of them, with the sweep that `create(company, provider)` returns."""
    steps = {step.play.__name__: step.play for step in STEPS if not step.needs_large_company}
    provider = Provider()
    provider.tokens = ReusableCodes()
    # Under the systemd unit, MemoryDenyWriteExecute turns off the JIT for regular expressions.
    settings = SETTINGS | provider.settings | {"QT_ENABLE_REGEXP_JIT": "0", "SB_TRUSTED_PROXIES": "127.0.0.1/32"}
    with large_company(BIN, 0.03, requests_per_team=40, **settings) as company:
        sweep = create(company, provider)
        with contextlib.closing(sweep.undo):
            for name in chosen or steps:
                print(name, flush=True)
                try:
                    steps[name](sweep)
                except ProgramError as error:
                    sweep.fail(f"The step {name} failed: {error}")
    if not chosen:
        sweep.failures += [f"No step calls {each}." for each in sorted(sweep.unplayed() - set(NOT_PLAYED))]
    print(sweep.summary())
    if sweep.failures:
        raise SystemExit("\n".join(["Failures:", *sweep.failures]))
