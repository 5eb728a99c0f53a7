#!/usr/bin/env python3
"""Scripts keep working, as docs/compatibility.md promises: the last release and today's programs play released/commands.txt alike."""

import collections
import json
import os
import pathlib
import re
import socket
import subprocess
import unittest

from harness import PASSWORD, SOURCE, home, run, wait_for
from released_server import NEW, DatabaseTest, built_release

# What differs from the last release on purpose, and why. The changelog names each. A release empties this list.
INTENDED = {
    ("sbctl change shop/db --value-stdin PASSWORD --reason x <<<changeme >/dev/null", "exit code 0 is now 6"): "A value problem needs --yes.",
    ('sbctl request show "" >/dev/null', "exit code 0 is now 2"): "An empty ID no longer means the most recent request.",
    ("sbctl workflow update standard --min-approvers 0 >/dev/null", "exit code 0 is now 6"): "A weaker rule needs --yes.",
    **{(command, f"“{path}.second_factor{kind}” is gone"): "A user has only has_second_factor."
       for command, path in (('user add ada@example.org --password-stdin <<<"$PASSWORD"', ""), ("user add ci@example.org --service", ""),
                             ("user list", "[]"))
       for kind in ("", " as bool")},
    **{(command, f"“{path}.{request}.depends_on_environment{kind}” is gone"): "A request can't choose its environment."
       for command, path in (("coverage", ".rows[].rules"),
                             *((command, f".effect.rows[].{side}") for side in ("before", "after") for command in (
                                 "policy create open --workflow free --match secret_ref_prefix=open/ --priority 200 --yes",
                                 "unprotect spare/ --weaken --yes", "workflow update standard --max-access 1h --emergency-role admin --yes")))
       for request in ("read", "change") for kind in ("", " as bool")},
}

Step = collections.namedtuple("Step", "person mark command")
STEPS = [Step(*line.split(None, 2)) for line in pathlib.Path(f"{SOURCE}/tests/e2e/released/commands.txt").read_text("utf-8").splitlines()
         if line and not line.startswith("#")]


def members_of(value, path=""):
    """Yields the path of each member, and its type unless it is null."""
    yield path
    if value is not None:
        yield f"{path} as {type(value).__name__.replace('float', 'int')}"
    if isinstance(value, dict):
        for name, member in value.items():
            yield from members_of(member, f"{path}.{name}")
    elif isinstance(value, list):
        for element in value:
            yield from members_of(element, f"{path}[]")


def json_in(output):
    """Returns the values of one JSON text, or of one in each line."""
    for texts in ([output], output.splitlines()):
        try:
            return [json.loads(text) for text in texts]
        except json.JSONDecodeError:
            continue
    return []


def differences(old, new):
    """A release may add JSON members, and reword any other output."""
    if old.returncode != new.returncode:
        yield f"exit code {old.returncode} is now {new.returncode}"
    old_members, new_members = ({member for value in json_in(ended.stdout) for member in members_of(value)} for ended in (old, new))
    for member in sorted(old_members - new_members):
        yield f"“{member}” is gone"


class Installation(DatabaseTest):
    """A server and an agent of one version."""

    def play(self, programs, options):
        """Returns the ended process of each step."""
        try:
            self.setUp()
            self.install(programs)
            self.start(programs, SB_GITOPS_ENABLED="true")
            self.log_in("admin")
            for name in ("shop/db", "shop/old", "open/db"):
                file = pathlib.Path(f"{self.folder}/secrets/{name}.json")
                file.parent.mkdir(parents=True, exist_ok=True)
                file.write_text('{"USER": "shop", "PASSWORD": "first"}', "utf-8")
            self.start_agent(programs, self.create_agent("file"))
            # This job has other members once a step has named the store.
            wait_for(lambda: self.ask(200, "admin", "GET /jobs"), "the store has its first discovery")
            with socket.socket() as closed:
                closed.bind(("127.0.0.1", 0))
                settings = {"PATH": f"{os.path.abspath(programs)}:{os.environ['PATH']}", "LANG": "C.UTF-8", "PASSWORD": PASSWORD,
                            "SB_SERVER": f"http://127.0.0.1:{self.port}", "CLOSED": f"https://127.0.0.1:{closed.getsockname()[1]}"}
                return [self.run_step(step, options, settings) for step in STEPS]
        finally:
            self.doCleanups()

    def run_step(self, step, options, settings):
        # What a command shows must not depend on the agent's speed.
        wait_for(lambda: not self.sql("SELECT id FROM sync_jobs WHERE status IN ('queued', 'claimed')"), "the agent is idle")
        newest = {name: self.sql(f"SELECT id FROM {table} ORDER BY created_at DESC LIMIT 1")
                  for name, table in (("REQUEST", "access_requests"), ("JOB", "sync_jobs")) if f"${name}" in step.command}
        line = step.command if step.mark == "$" else f"sbctl {'' if ' -o ' in step.command else options} {step.command}"
        return run(["bash", "-c", line], home(f"{self.folder}/{step.person}", **settings, **newest), code=None, cwd=self.folder,
                   start_new_session=True)


class ScriptCompatibility(unittest.TestCase):
    maxDiff = None

    def test_every_released_command_is_covered(self):
        commands = re.findall(r"(?m)^#+ sbctl (?!commands$)(.+)", subprocess.check_output([f"{RELEASED}/sbctl", "help", "--markdown"], text=True))
        self.assertIn("request list", commands)
        self.assertEqual([name for name in commands if not any(f"{step.command} ".startswith(f"{name} ") for step in STEPS)], [])

    def test_comparison_allows_only_new_json_members_and_reworded_text(self):
        for old, new, is_same in (('{"a": [{"b": 1}]}', '{"a": [{"b": 2, "c": 3}]}', True), ('{"a": [{"b": 1}]}', '{"a": [{"c": 1}]}', False),
                                  ('{"a": 1}\n{"b": 1}', '{"a": 1}\n{"b": "1"}', False), ("Done.", "Saved.", True)):
            ended = (subprocess.CompletedProcess([], 0, output) for output in (old, new))
            self.assertEqual(not list(differences(*ended)), is_same, new)

    def test_released_and_current_sbctl_behave_alike(self):
        found = set()
        for options in ("", "-o json"):
            before = Installation().play(RELEASED, options)
            # Two versions would also agree on a step with a typing error.
            self.assertEqual([(step, old.stderr) for step, old in zip(STEPS, before) if bool(old.returncode) != (step.mark == "!")], [])
            for step, old, new in zip(STEPS, before, Installation().play(NEW, options)):
                found |= {(step.command, difference) for difference in differences(old, new)}
        self.assertEqual(found, set(INTENDED))


if __name__ == "__main__":
    RELEASED = built_release()
    unittest.main()
