"""Times everyday sbctl jobs on a slow network, and fails if they need too many round trips.

The real server, agent and sbctl work with OpenBao, and with Parameter Store as moto imitates it. A proxy in front of each adds 40 ms to every
call, or 100 ms for Parameter Store, and twice that to every new connection. No request needs approval. Each job runs with and without these
delays, and the difference between the two medians is the time that it spends waiting for the network.

Every run starts cold: sbctl is a new process, and the agent has been idle for --idle-seconds.
"""

import argparse
import contextlib
import json
import math
import os
import platform
import statistics
import subprocess
import tempfile
import time
from collections.abc import Callable, Iterator
from dataclasses import dataclass
from pathlib import Path

from aws import AwsParameters
from harness import SOURCE, Server, home, run, sbctl, start, stop, wait_for
from openbao import OpenBao, program
from slow_network import SlowNetwork

NEAR_SECONDS, AWS_SECONDS = 0.04, 0.1
SET_SIZE = 50
STORES = {"vault": "bao", "aws-params": "aws"}
KEY_COUNTS, PARAMETER_COUNTS = (1, 7, 50, 100), (1, 7, 50, 300)
CACHE = f"{SOURCE}/build/benchmark-packages"


def settings_of(count: int) -> dict[str, str]:
    return {f"SETTING_{number}": os.urandom(12).hex() for number in range(count)}


def env_text(settings: dict[str, str]) -> str:
    return "".join(f"{key}={value}\n" for key, value in settings.items())


class Site:
    """The programs and stores, with a slow network between them."""

    def __init__(self, programs: str, cleanup: contextlib.ExitStack) -> None:
        self.programs, self.folder = programs, cleanup.enter_context(tempfile.TemporaryDirectory(prefix="waits-"))
        self.bao_program = program(CACHE)
        self.bao = OpenBao(self.bao_program, self.folder)
        cleanup.callback(self.bao.stop)
        self.bao.must("POST", "sys/mounts/kv", {"type": "kv", "options": {"version": "2"}})
        self.aws = AwsParameters(CACHE, self.folder)
        cleanup.callback(self.aws.stop)
        self.server = Server(self.folder, programs=programs).dev({})
        cleanup.callback(self.server.stop)
        self.from_user, self.from_agent = SlowNetwork(self.server.url), SlowNetwork(self.server.url)
        self.to_vault, self.to_aws = SlowNetwork(self.bao.url), SlowNetwork(self.aws.url)
        for role in ("admin", "developer"):
            user = self.server.users[role]
            self.sbctl(role, "login", user["email"], "--password-stdin", typed=user["password"])
        self.sbctl("admin", "workflow", "create", "no-approval", "--min-approvers", "0")
        self.sbctl("admin", "policy", "create", "everything", "--workflow", "no-approval", "--yes")
        cleanup.callback(stop, self.start_agent())
        wait_for(lambda: len(self.items("store", "list")) == len(STORES), "the agent has reported its stores")

    def start_agent(self) -> subprocess.Popen:
        """One agent serves both stores, so that their jobs compete for its workers."""
        identity, stores = f"{self.folder}/agent.json", Path(self.folder, "stores.yaml")
        self.sbctl("admin", "agent", "create", "agent", *(f"--store={name}" for name in STORES.values()), "--identity-file", identity)
        stores.touch(0o600)
        vault = {"cluster_name": STORES["vault"], **self.bao.settings(), "SB_VAULT_ADDR": self.to_vault.url}
        stores.write_text(json.dumps({"stores": [vault]}), encoding="utf-8")
        return start([f"{self.programs}/sb-agent"], {
            **self.aws.settings(), "SB_AWS_PARAMS_ENDPOINT": self.to_aws.url, "SB_CLUSTER_NAME": STORES["aws-params"], "SB_STORES_FILE": str(stores),
            "SB_CP_ENDPOINT": self.from_agent.url, "SB_INSECURE_TRANSPORT": "true", "SB_IDENTITY_FILE": identity, "SB_LOCAL_ADDR": "127.0.0.1:0"},
            f"{self.folder}/agent.log")

    def sbctl(self, role: str, *arguments: str, typed: str | None = None) -> str:
        """Only the developer's calls are delayed and counted."""
        url = self.from_user.url if role == "developer" else self.server.url
        return sbctl(*arguments, env=home(f"{self.folder}/{role}", SB_SERVER=url), programs=self.programs, typed=typed, timeout=600).stdout

    def items(self, *arguments: str) -> list[object]:
        return json.loads(self.sbctl("admin", "-o", "json", *arguments))

    def discover(self, provider: str) -> None:
        self.sbctl("admin", "job", "discover", provider, "--store", STORES[provider], "--wait")

    def add_secret(self, name: str, count: int) -> dict[str, str]:
        settings = settings_of(count)
        self.bao.must("POST", f"kv/data/{name}", {"data": settings})
        self.discover("vault")
        return settings

    def add_parameters(self, folder: str, count: int) -> dict[str, str]:
        settings = settings_of(count)
        for key, value in settings.items():
            self.aws.put(folder + key, value)
        self.discover("aws-params")
        return settings

    def wait_until_idle(self) -> None:
        wait_for(lambda: not self.items("request", "list", "--status", "approved"), "the agent has finished", 600, pause=0.5)

    def set_delays(self, is_slow: bool) -> None:
        for network in (self.from_user, self.from_agent, self.to_vault, self.to_aws):
            network.delay = is_slow * (AWS_SECONDS if network is self.to_aws else NEAR_SECONDS)


def check_output(output: str, settings: dict[str, str]) -> None:
    if missing := [key for key, value in settings.items() if value not in output]:
        raise SystemExit(f"The values of {', '.join(missing)} did not arrive.")


# A job prepares its data, and then yields one action for each run. Only the action is timed. The job checks the result when it resumes.
type Actions = Iterator[Callable[[], object]]


def printing(settings: dict[str, str], command: Callable[[], str]) -> Actions:
    while True:
        yield lambda: check_output(command(), settings)


def bao_get(site: Site, count: int) -> Actions:
    environment = home(site.folder, BAO_ADDR=site.to_vault.url, BAO_TOKEN=site.bao.token)
    return printing(site.add_secret(f"bao/{count}", count), lambda: run([site.bao_program, "kv", "get", f"kv/bao/{count}"], environment).stdout)


def read_keys(site: Site, count: int) -> Actions:
    return printing(site.add_secret(f"read/{count}", count), lambda: site.sbctl("developer", "read", f"read/{count}", "--reason", "r", "-o", "env"))


def run_with(site: Site, secret: str) -> str:
    return site.sbctl("developer", "run", "--secret", secret, "--all", "--reason", "r", "--", "env")


def run_keys(site: Site, count: int) -> Actions:
    return printing(site.add_secret(f"run/{count}", count), lambda: run_with(site, f"run/{count}"))


def run_parameters(site: Site, count: int) -> Actions:
    return printing(site.add_parameters(f"/run/{count}/", count), lambda: run_with(site, f"/run/{count}/"))


def change_keys(site: Site, count: int) -> Actions:
    name, file = f"change/{count}", Path(site.folder, "change.env")
    site.add_secret(name, count)
    while True:
        settings = settings_of(count)
        file.write_text(env_text(settings), encoding="utf-8")
        yield lambda: site.sbctl("developer", "change", name, "--env-file", str(file), "--reason", "r", "--yes", "--wait")
        check_output(json.dumps(site.bao.secret(name)), settings)


def copy_parameters(site: Site, count: int) -> Actions:
    source, destination = f"/copy/{count}/from/", f"/copy/{count}/to/"
    site.add_parameters(destination, count)
    while True:
        settings = site.add_parameters(source, count)
        yield lambda: site.sbctl("developer", "copy", source, destination, "--all", "--reason", "r", "--yes", "--anyway")
        site.wait_until_idle()
        check_output(" ".join(site.aws.value(destination + key) for key in settings), settings)


def read_during_writes(site: Site, count: int) -> Actions:
    folder, file = f"/busy/{count}/", Path(site.folder, "busy.env")
    site.add_parameters(folder, count)
    for action in printing(site.add_secret("busy", 1), lambda: run_with(site, "busy")):
        file.write_text(env_text(settings_of(count)), encoding="utf-8")
        site.sbctl("developer", "change", folder, "--env-file", str(file), "--reason", "r", "--yes")
        yield action
        site.wait_until_idle()


@dataclass(frozen=True)
class Job:
    name: str
    title: str
    actions: Callable[[Site, int], Actions]
    counts: tuple[int, ...]
    # For 50 keys or parameters.
    goal_seconds: float | None = None
    # The limit for the client, whatever the count. Each set after the first may add `trips_per_set`.
    max_trips: int = 0
    trips_per_set: int = 0
    starts_cold: bool = True


JOBS = [Job("bao", "`bao kv get`", bao_get, (50,), max_trips=4),
        Job("read", "`read`, keys of one secret", read_keys, KEY_COUNTS, 0.5, 12),
        Job("run", "`run --all`, keys of one secret", run_keys, KEY_COUNTS, 0.5, 12),
        Job("change", "`change --wait`, keys of one secret", change_keys, KEY_COUNTS, 0.8, 12),
        Job("run-parameters", "`run --all`, parameters", run_parameters, PARAMETER_COUNTS, 1.5, 16, 4),
        Job("copy", "`copy --all`, parameters, until submitted", copy_parameters, PARAMETER_COUNTS, 4, 35, 10),
        Job("busy", "`run` of one Vault key, while parameters are written", read_during_writes, (50,), 1, 12, starts_cold=False)]


def measure(site: Site, job: Job, count: int, options: argparse.Namespace) -> bool:
    """Prints one row of the table. Returns False if the job took too many round trips."""
    site.set_delays(False)
    client = site.to_vault if job.actions is bao_get else site.from_user
    actions = job.actions(site, count)
    action = next(actions)
    seconds: dict[bool, list[float]] = {True: [], False: []}
    trips, agent_calls, calls = 0, 0, []
    for is_slow in [True, False] * options.rounds:
        site.set_delays(is_slow)
        time.sleep(options.idle_seconds if job.starts_cold else 0)
        for network in (client, site.from_agent):
            network.reset_counts()
        began = time.monotonic()
        action()
        seconds[is_slow].append(time.monotonic() - began)
        if is_slow and client.round_trips >= trips:
            trips, agent_calls, calls = client.round_trips, len(site.from_agent.calls), list(client.calls)
        site.set_delays(False)
        action = next(actions)
    total = statistics.median(seconds[True])
    waiting = total - statistics.median(seconds[False])
    limit = job.max_trips + job.trips_per_set * (math.ceil(count / SET_SIZE) - 1)
    goal = job.goal_seconds if count == 50 else None
    remarks = [f"**more than {limit} round trips**"] * (trips > limit) + [f"misses the goal of {goal} s"] * (waiting > (goal or math.inf))
    print(f"| {job.title} | {count} | {total:.2f} | {waiting:.2f} | {trips} | {agent_calls} | {', '.join(remarks)} |", flush=True)
    if trips > limit or options.calls:
        print(*(f"    {call[:120]}" for call in calls), sep="\n", flush=True)
    return trips <= limit


def main() -> None:
    parser = argparse.ArgumentParser()
    parser.add_argument("--programs", required=True)
    parser.add_argument("--only", type=lambda text: text.split(","), default=[job.name for job in JOBS])
    parser.add_argument("--counts", type=lambda text: [int(count) for count in text.split(",")])
    parser.add_argument("--rounds", type=int, default=3)
    parser.add_argument("--idle-seconds", type=float, default=3)
    parser.add_argument("--calls", action="store_true")
    options = parser.parse_args()
    if unknown := set(options.only) - {job.name for job in JOBS}:
        parser.error(f"unknown jobs: {', '.join(sorted(unknown))}")
    with contextlib.ExitStack() as cleanup:
        site = Site(options.programs, cleanup)
        print(f"{os.cpu_count()} cores, {platform.platform()}\n\n"
              "| job | count | seconds | of which waiting | round trips | the agent's calls | |\n|---|---|---|---|---|---|---|", flush=True)
        results = [measure(site, job, count, options) for job in JOBS if job.name in options.only for count in options.counts or job.counts]
    if not all(results):
        raise SystemExit("\nA job took too many round trips.")


if __name__ == "__main__":
    main()
