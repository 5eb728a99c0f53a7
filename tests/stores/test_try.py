#!/usr/bin/env python3
"""The promises of scripts/try, in each type of store. OpenBao, Kubernetes and their command lines are real. All others are imitated."""

import base64
import concurrent.futures
import json
import os
import re
import shlex
import shutil
import socket
import ssl
import subprocess
import sys
import tempfile
import time
import unittest
import urllib.request
from pathlib import Path

from aws import Aws, AwsParameters
from cluster import Kubernetes, programs
from google_secrets import FakeClouds, Google
from harness import BUILD, DEADLINE_SECONDS, SOURCE, start, wait_for
from openbao import OpenBao, program
from trial import TRY, Recorder, Trial, fact_of

# None of it exists, so a program fails if it gets any.
FOREIGN = {"DATABASE_URL": "postgresql:///shop?host=/foreign", "SB_STORES_FILE": "/foreign", "SB_TOKEN_FILE": "/foreign", "SB_PUBLIC_URL": "/foreign",
           "GOOGLE_APPLICATION_CREDENTIALS": "/foreign", "AZURE_FEDERATED_TOKEN_FILE": "/foreign", "ANYTHING": "/foreign",
           "any.thing": "/foreign", "BASH_FUNC_anything%%": "() { echo /foreign; }"}
QUESTION = r"Use this login\? \[y/N\] "


class Promises:
    """A store has `arguments` for the script, a `credential`, one secret, and patterns for the calls that read or write a value."""

    calls_of_a_write = 1
    # Matches the secret that the trial creates.
    content = "PASSWORD"
    # Variables that must reach the agent.
    inherited = {}

    def setUp(self):
        self.directory = tempfile.mkdtemp(prefix="try-")
        self.addCleanup(shutil.rmtree, self.directory)
        for name in ("bin", "home", "tmp"):
            os.mkdir(f"{self.directory}/{name}")
        self.shell = {"PATH": f"{self.directory}/bin:/usr/bin:/bin", "HOME": f"{self.directory}/home", "TMPDIR": f"{self.directory}/tmp",
                      "LC_ALL": "C.UTF-8", "SB_DEMO_PRESET": os.path.relpath(BUILD, f"{SOURCE}/build"), **FOREIGN}
        # A real build would replace the programs that other tests are using.
        self.imitate_build("true")
        self.imitate("g++", {"--version": f"{shutil.which('g++')} --version"})
        os.symlink(sys.executable, f"{self.directory}/bin/python3")
        self.imitate("apt-cache", {"*": "true"})
        self.prepare()
        self.earlier_calls = len(self.all_calls())

    def imitate(self, name, commands):
        """Writes a program that runs a command for each pattern of arguments, and notes its calls."""
        path = Path(f"{self.directory}/bin/{name}")
        cases = "".join(pattern.replace(" ", r"\ ") + f") {command} ;;\n" for pattern, command in commands.items())
        path.write_text(f'#!/bin/sh\necho "$*" >>{self.directory}/commands\ncase "$*" in\n{cases}*) exit 1 ;;\nesac\n', encoding="utf-8")
        path.chmod(0o755)

    def imitate_build(self, command):
        self.imitate("cmake", {"--version": f"{shutil.which('cmake')} --version", "*": command})

    def record(self, *target):
        self.recorder = Recorder(*target)
        self.addCleanup(self.recorder.stop)
        return self.recorder.url

    def all_calls(self):
        return self.recorder.calls

    def calls(self, pattern=""):
        return [call for call in self.all_calls()[self.earlier_calls:] if re.search(pattern, call)]

    def start(self, *arguments):
        trial = Trial(self.directory, self.shell, arguments or self.arguments)
        self.addCleanup(trial.stop)
        return trial

    def ends_with(self, message, *arguments):
        trial = self.start("--yes", *(arguments or self.arguments))
        self.assertEqual(trial.end(), 1, trial.output)
        self.assertRegex(trial.output, rf"(?s){message}.*Nothing was changed\.\n$")
        self.assertNotIn(self.credential, trial.output)
        self.assertEqual(trial.files() + self.calls(self.writes), [])
        print(trial.output)

    def switch_login(self):
        """Changes the login of the command line while a trial runs."""

    def check_limits(self, trial):
        """Tries to leave the place that the trial has shown."""

    def check_ada_is_refused(self, trial, *secret):
        trial.sbctl("ada", "grant", "add", "ada@example.org", "developer")
        trial.sbctl("ada", "grant", "add", "ben@example.org", "approver")
        for words in (["patch", *secret, "--generate", "K"], ["read", *secret]):
            request = trial.sbctl("ada", "request", *words, "--reason", "a test")["id"]
            trial.sbctl("ben", "approve", request)
            self.assertIn("_REFUSE_OTHER_", trial.sbctl("ada", "request", "watch", request))

    def test_after_declining_the_prompt_no_credentials_or_store_are_accessed(self):
        trial = self.start()
        trial.wait_for_output(QUESTION)
        trial.type("\n")
        self.assertEqual(trial.end(), 1)
        piped = subprocess.run([TRY, "--port", "0", *self.arguments], env=self.shell, cwd=self.directory, input="y\n", capture_output=True, text=True,
                               check=False, timeout=DEADLINE_SECONDS)
        self.assertIn("Pass --yes", piped.stderr)
        self.assertEqual(self.calls() + trial.files(), [])
        commands = Path(f"{self.directory}/commands")
        commands.touch()
        self.assertNotRegex(commands.read_text(encoding="utf-8"), "token|credentials|flatten")

    def test_one_approval_makes_one_write(self):
        self.shell |= self.inherited
        trial = self.start()
        trial.wait_for_output(QUESTION)
        trial.type("y\n")
        began = time.monotonic()
        trial.await_request()
        print(f"the request waits after {time.monotonic() - began:.1f} s")
        self.assertRegex(trial.url, r"^http://127\.0\.0\.1:")
        (known,) = wait_for(lambda: trial.sbctl("dora", "secret", "list")["items"], "the secret is listed")
        # Other agents would look up the keys for this request.
        self.assertEqual(trial.sbctl("dora", "change", known["secret_ref"], "--generate", "K", "--reason", "a test")["status"], "pending")
        self.switch_login()
        self.check_limits(trial)
        running = trial.programs()
        ours = [environment for command, environment in running.values() if re.search("sb-(server|agent)", command)]
        self.assertEqual(len(ours), 2)
        self.assertNotIn("/foreign", "".join(ours))
        for name, value in self.inherited.items():
            self.assertIn(f"{name}={value}", "".join(ours).split("\0"))
        self.assertEqual([command for command, _ in running.values() if self.credential in command], [])
        self.assertEqual(self.calls(self.reads) + self.calls(self.writes), [])

        self.assertEqual(trial.sbctl("ben", "request", "show", trial.request)["status"], "pending")
        trial.sbctl("ben", "approve", trial.request)
        see = trial.wait_for_output(r"(?s)Secret written\. To view it, run: (.*?)\n.*Ctrl\+C")[1]
        trial.type("\x03")
        self.assertEqual(trial.end(), 130)
        print(trial.output)
        self.assertTrue(trial.output.endswith(f"remain in your store:\n    wrote {trial.secret}\n"))
        self.assertNotIn(self.credential, trial.output)
        self.assertEqual(len(self.calls(self.writes)), self.calls_of_a_write, self.calls())
        self.assertEqual([call for call in self.calls(self.reads) if "/db" in call], [])
        self.assertEqual(trial.files() + [process for process in running if fact_of(process, "cmdline")], [])
        self.assertRegex(self.stored(trial.secret, see), self.content)

    def test_the_suggested_commands_work(self):
        trial = self.start("--yes", *self.arguments)
        trial.await_request()
        trial.sbctl("ben", "approve", trial.request)
        advice = trial.wait_for_output(r"(?s)Now make your own requests.*“Next steps” in docs/try\.md")[0]
        _, read, change = (shlex.split(line)[1:] for line in advice.splitlines() if line.startswith("    "))

        with concurrent.futures.ThreadPoolExecutor() as background:
            trial.sbctl("dora", "whoami")
            revealed = background.submit(trial.sbctl, "dora", *read)
            (request,) = wait_for(lambda: trial.sbctl("ben", "request", "list", "--status", "pending"), "the read is pending")
            trial.sbctl("ben", "approve", request["id"])
            self.assertEqual(base64.b64decode(revealed.result()["K"]), b"old")

        change[change.index("--key")] = "--generate"
        request = trial.sbctl("dora", *change)
        self.assertEqual(request["secret_name"], trial.sbctl("dora", "request", "show", trial.request)["secret_name"])


class VaultPromises(Promises):
    arguments = "vault", "kv/shop"
    reads, writes = "GET .*/data/", "^(POST|PUT|PATCH|DELETE) (?!/v1/auth/token/renew-self)"

    def check_limits(self, trial):
        self.check_ada_is_refused(trial, "vault", "db", "--kv-mount", "team/other")
        discover = "job", "discover", "vault", "--store", "trial", "--wait"
        self.assertIn("_REFUSE_OTHER_", trial.sbctl("ada", *discover, "--config", "kvMount=team/other"))
        self.assertIn("must not contain a “..” segment", trial.sbctl("ada", *discover, "--scope", "../other/"))
        self.assertEqual(self.calls("other"), [])

    def test_a_wrong_mount_is_reported(self):
        self.ends_with("can't see KV mount “secret”. It can see: kv, old, team/other", "vault", "secret/shop")
        self.ends_with("“old” uses KV version 1", "vault", "old")

    def test_an_empty_folder_needs_second_confirmation(self):
        trial = self.start("vault", "/team/other/shop/")
        trial.wait_for_output(QUESTION)
        trial.type("Yes\n")
        trial.wait_for_output(r"No secrets found.*\nContinue\?")
        trial.type("n\n")
        self.assertEqual((trial.end(), trial.files()), (1, []))


class InFakeVault(VaultPromises, unittest.TestCase):
    def prepare(self):
        self.vault = start([f"{BUILD}/tests/sb_fake_vault"], stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True)
        self.addCleanup(self.vault.communicate)
        url, self.credential = json.loads(self.vault.stdout.readline())
        self.order("put", "kv/data/shop/db", '{"K": "old"}')
        self.shell["VAULT_ADDR"] = self.record(url)
        new = {"type": "kv", "options": {"version": "2"}}
        mounts = {"data": {"secret": {"kv/": new, "team/other/": new, "old/": {"type": "kv", "options": None}, "sys/": {"type": "system"}}}}
        self.imitate("vault", {"print token": f"echo {self.credential}", "read *": f"echo '{json.dumps(mounts)}'"})

    def order(self, *words):
        print(json.dumps(words), file=self.vault.stdin, flush=True)
        return json.loads(self.vault.stdout.readline())[0]

    def switch_login(self):
        self.imitate("vault", {})

    def stored(self, secret, _):
        return self.order("get", secret.replace("kv/", "kv/data/"))

    def test_a_missing_address_or_tool_is_reported(self):
        del self.shell["VAULT_ADDR"]
        self.ends_with("Export VAULT_ADDR")
        os.remove(f"{self.directory}/bin/vault")
        for name in ("apt-get", "cut", "dirname", "dpkg-query", "env", "grep", "jq", "od", "setsid", "sort", "tr"):
            if shutil.which(name):
                os.symlink(shutil.which(name), f"{self.directory}/bin/{name}")
        self.shell["PATH"] = f"{self.directory}/bin"
        self.ends_with("“vault” for your login, but it is not on your PATH")

    def test_the_agent_ca_setting_is_used_if_no_ca_bundle_is_set(self):
        for name in ("SB_VAULT_CA_FILE", "VAULT_CACERT"):
            self.shell[name] = f"{name}.pem"
            self.assertIn(f"CA {name}.pem", self.start().wait_for_output("Store .*\n")[0])

    def test_a_busy_port_is_reported(self):
        with socket.create_server(("127.0.0.1", 0)) as other:
            port = str(other.getsockname()[1])
            self.ends_with(f"{port}.*--port", *self.arguments, "--port", port)

    def test_a_killed_script_leaves_no_files_or_processes(self):
        trial = self.start("--yes", *self.arguments)
        trial.await_request()
        running = trial.programs()
        self.assertTrue(trial.files())
        trial.process.kill()
        wait_for(lambda: not trial.files() and not any(fact_of(process, "cmdline") for process in running), "all is gone")

    def test_a_script_killed_during_build_leaves_no_files(self):
        building = Path(f"{self.directory}/building")
        self.imitate_build(f"trap '' HUP; touch {building}; while [ -e {building} ]; do sleep 0.1; done")
        trial = self.start("--yes", *self.arguments)
        wait_for(building.exists, "the build runs")
        self.addCleanup(building.unlink)
        self.assertTrue(trial.files())
        trial.process.kill()
        wait_for(lambda: not trial.files(), "all is gone")

    def test_a_rejection_leaves_store_unchanged(self):
        trial = self.start("--yes", *self.arguments)
        trial.await_request()
        trial.sbctl("ben", "reject", trial.request, "--reason", "Not today")
        trial.wait_for_output(r"(?si)rejected.*Ctrl\+C")
        trial.type("\x03")
        trial.wait_for_output("Nothing in your store was changed")
        self.assertEqual(self.calls(self.reads) + self.calls(self.writes), [])


class InOpenBao(VaultPromises, unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        directory = tempfile.mkdtemp(prefix="bao-")
        cls.addClassCleanup(shutil.rmtree, directory)
        cls.bao = OpenBao(program(f"{BUILD}/tests"), directory)
        cls.addClassCleanup(cls.bao.stop)
        for mount, version in (("kv", "2"), ("team/other", "2"), ("old", "1")):
            cls.bao.must("POST", f"sys/mounts/{mount}", {"type": "kv", "options": {"version": version}})
        wait_for(lambda: cls.bao.call("POST", "kv/data/shop/db", {"data": {"K": "old"}})[0] == 200, "the mount is ready")
        cls.bao.policy("team", dict.fromkeys(("kv/data/shop/*", "kv/metadata/shop/*", "team/other/*", "old/*"), "create read update list"))
        cls.bao.policy("reader", {"kv/+/shop/*": "read list"})

    def prepare(self):
        self.credential = self.bao.new_token("team")
        self.shell |= {"BAO_ADDR": self.record(self.bao.url), "BAO_TOKEN": self.credential}
        self.imitate("bao", {"*": f'exec {program(f"{BUILD}/tests")} "$@"'})

    def stored(self, _, see):
        return subprocess.check_output(see, shell=True, env=self.shell, text=True)

    def test_an_expired_token_is_reported(self):
        self.bao.must("POST", "auth/token/revoke", {"token": self.credential})
        self.ends_with("bao login")

    def test_a_folder_without_list_permission_is_reported(self):
        self.ends_with(r"list capability on kv/metadata/billing/", "vault", "kv/billing")

    def test_a_missing_write_permission_is_reported(self):
        self.shell["BAO_TOKEN"] = self.bao.new_token("reader")
        trial = self.start("--yes", *self.arguments)
        trial.await_request()
        trial.sbctl("ben", "approve", trial.request)
        trial.wait_for_output(r"(?s)Vault policy.*Ctrl\+C")
        trial.type("\x03")
        trial.wait_for_output("Nothing in your store was changed")


class InKubernetes(Promises, unittest.TestCase):
    arguments = "kubernetes", "shop"
    reads, writes = "GET .*/secrets/", "^(?!GET)"
    # How PEM begins in base64.
    credential = "LS0tLS1CRUdJT"

    @classmethod
    def setUpClass(cls):
        directory = tempfile.mkdtemp(prefix="cluster-")
        cls.addClassCleanup(shutil.rmtree, directory)
        cls.cluster = Kubernetes(programs(f"{BUILD}/tests"), directory)
        cls.addClassCleanup(cls.cluster.stop)
        for namespace in ("shop", "other"):
            cls.cluster.kubectl("create", "namespace", namespace)
            cls.cluster.create(f"{namespace}/db", {"K": "old"})

    def prepare(self):
        place = self.cluster.directory
        front = ssl.create_default_context(ssl.Purpose.CLIENT_AUTH, cafile=f"{place}/ca.crt")
        front.load_cert_chain(f"{place}/server.crt", f"{place}/server.key")
        front.verify_mode = ssl.CERT_REQUIRED
        self.config = Path(f"{place}/visitor.kubeconfig")
        url = self.record(self.cluster.url, front, self.cluster.tls)
        self.config.write_text(Path(self.cluster.admin).read_text(encoding="utf-8").replace(self.cluster.url, url), encoding="utf-8")
        self.shell["KUBECONFIG"] = os.path.relpath(self.config, self.directory)
        self.imitate("kubectl", {"*": f'exec {self.cluster.bin}/kubectl "$@"'})

    def switch_login(self):
        self.config.write_text("{}", encoding="utf-8")

    def check_limits(self, trial):
        self.assertIn("permission", trial.sbctl("dora", "request", "read", "kubernetes", "other/db", "--reason", "a test"))
        self.check_ada_is_refused(trial, "kubernetes", "other/db")
        self.assertIn("_REFUSE_OTHER_", trial.sbctl("ada", "job", "discover", "kubernetes", "--store", "trial", "--wait", "--scope", "other/"))
        self.assertEqual(self.calls("other|/v1/secrets"), [])

    def stored(self, _, see):
        return self.cluster.kubectl(*see.split()[1:])


class InAws(Promises, unittest.TestCase):
    arguments = ("aws",)
    reads, writes = "GetSecretValue", r"\.(Create|Put|Delete)"
    credential = "the-secret-access-key"
    export = "configure export-credentials --format process"

    def prepare(self):
        self.aws = Aws(f"{BUILD}/tests", self.directory)
        self.addCleanup(self.aws.stop)
        self.aws.must("CreateSecret", Name="db", SecretString='{"K": "old"}')
        self.shell["AWS_ENDPOINT_URL"] = self.record(self.aws.url)
        keys = json.dumps({"Version": 1, "AccessKeyId": "AKIDEXAMPLE", "SecretAccessKey": self.credential})
        self.imitate("aws", {"configure get region": "echo eu-central-1",
                             "configure export-credentials --format process": f"[ $AWS_EC2_METADATA_DISABLED = true ] && echo '{keys}'"})

    def switch_login(self):
        self.imitate("aws", {})

    def stored(self, secret, _):
        return self.aws.value(secret)

    def log_in_temporarily(self, account="111122223333", condition="true", commands=None):
        """The keys have always expired, so the agent renews them for every call. The fake store still accepts them."""
        keys = json.dumps({"Version": 1, "AccessKeyId": "ASIAEXAMPLE", "SecretAccessKey": self.credential, "Expiration": "2020-01-01T00:00:00+00:00"})
        self.shell["AWS_PROFILE"] = "shop"
        has_settings = f"[ $AWS_PROFILE,$HOME,$AWS_EC2_METADATA_DISABLED = shop,{self.shell['HOME']},true ]"
        self.imitate("aws", {"configure get region": "echo eu-central-1", "sts get-caller-identity *": f"echo {account}", **(commands or {}),
                             self.export: f"{has_settings} && {condition} && echo '{keys}'"})

    def test_temporary_keys_are_renewed_for_the_same_account_only(self):
        self.log_in_temporarily()
        trial = self.start("--yes", "aws")
        trial.await_request()
        self.log_in_temporarily(account="444455556666")
        trial.sbctl("ben", "approve", trial.request)
        trial.wait_for_output("Secret written|Log in to account 111122223333 again")
        self.assertEqual(self.calls(self.writes), [])
        self.assertRegex(trial.output, "is working again.*\n.*No AWS credentials")
        self.log_in_temporarily()
        trial.wait_for_output("Secret written")
        self.assertNotIn(self.credential, trial.output)
        print(trial.output)

    def test_keys_that_cannot_be_renewed_are_copied(self):
        for login in ({"commands": {"configure get mfa_serial": "echo phone"}}, {"condition": '[ -n "$ANYTHING" ]'}):
            self.log_in_temporarily(**login)
            trial = self.start("--yes", "aws")
            trial.await_request()
            self.assertIn("cannot renew them", trial.output)

    def test_container_credentials_are_used_and_renewed(self):
        self.shell |= {"AWS_CONTAINER_CREDENTIALS_FULL_URI": f"{self.aws.url}/container", "AWS_CONTAINER_AUTHORIZATION_TOKEN": "canary"}
        self.log_in_temporarily(condition="[ $(env | grep -c ^AWS_CONTAINER_) = 2 ]")
        trial = self.start("--yes", "aws")
        trial.await_request()
        self.assertNotRegex(trial.output, "cannot renew|canary")

    def test_the_prompt_names_the_login_that_takes_precedence(self):
        self.shell |= {"AWS_CONTAINER_CREDENTIALS_FULL_URI": f"{self.aws.url}/container", "AWS_ROLE_ARN": "deploy"}
        for token_file, settings, expected in (("", "output", "this container"), ("", "sso_role_name", "the profile “shop”"),
                                               ("jwt", "sso_role_name", "the role deploy"), ("jwt", "role_arn source_profile", "the profile “shop”")):
            self.shell["AWS_WEB_IDENTITY_TOKEN_FILE"] = token_file
            self.log_in_temporarily(commands={f"configure get {name}": "echo set" for name in settings.split()})
            self.assertIn(expected, self.start().wait_for_output("Login .*\n")[0])

    def test_the_services_section_overrides_the_profile_endpoint(self):
        url = self.shell.pop("AWS_ENDPOINT_URL")
        self.shell["AWS_CONFIG_FILE"] = "~/../config"
        config = Path(f"{self.directory}/config")
        config.write_text(f"[services other]\nsecrets_manager =\n  endpoint_url = {url}/other\n"
                          f"[services  'local'] # note\ns3 =\n  endpoint_url = {url}/s3\nsecrets_manager = \n#old:\n\tendpoint_url={url}/right\n"
                          f"sts =\n  endpoint_url = {url}/sts\n[services empty]\n", encoding="utf-8", newline="\r\n")
        for section, expected in (("local", f"at {url}/right\nLogin"), ("empty", f"at {url}/profile\nLogin"), ("missing", "which is not in")):
            self.log_in_temporarily(commands={"configure get services": f"echo {section}", "configure get endpoint_url": f"echo {url}/profile"})
            trial = self.start()
            trial.wait_for_output(f"{QUESTION}|Nothing was changed")
            self.assertIn(expected, trial.output)
        self.shell["AWS_IGNORE_CONFIGURED_ENDPOINT_URLS"] = "True"
        self.start().wait_for_output("all of eu-central-1\nLogin")


class InAwsParams(Promises, unittest.TestCase):
    arguments = "aws-params", "eu-central-1"
    # The agent's probe is a GetParameter, too, so only the body shows whether a call reads a value.
    reads, writes = '"WithDecryption":true|GetParameters', r"\.(Put|Delete)"
    credential = "the-secret-access-key"
    content = r"\A[A-Za-z0-9]+\Z"

    def prepare(self):
        self.aws = AwsParameters(f"{BUILD}/tests", self.directory)
        self.addCleanup(self.aws.stop)
        self.aws.put("/db", '{"K": "old"}')
        self.shell["AWS_ENDPOINT_URL_SSM"] = self.record(self.aws.url)
        keys = json.dumps({"Version": 1, "AccessKeyId": "AKIDEXAMPLE", "SecretAccessKey": self.credential})
        self.imitate("aws", {"configure export-credentials --format process": f"echo '{keys}'"})
        # Never fall back to the real endpoint, even if the script ignores the variable above.
        self.shell["AWS_ENDPOINT_URL"] = f"{self.aws.url}/wrong"

    def stored(self, secret, _):
        return self.aws.value(secret)

    def test_a_larger_store_does_not_cause_a_pagination_hint(self):
        for name in ("/a", "/b"):
            self.aws.put(name, "old")
        trial = self.start("--yes", *self.arguments)
        trial.await_request()
        trial.sbctl("ben", "approve", trial.request)
        trial.wait_for_output(r"(?s)--key value .*Ctrl\+C")
        self.assertNotIn("--cursor", trial.output)

    def test_the_name_aws_ssm_fails_with_hint_to_use_aws_params(self):
        trial = self.start("aws-ssm")
        self.assertEqual(trial.end(), 2)
        self.assertIn("use aws-params", trial.output)


class CloudPromises(Promises):
    """The command line gives a token only for the account that it has shown, so a change of its default has no effect."""

    def prepare(self):
        self.clouds = FakeClouds()
        self.addCleanup(self.clouds.stop)
        self.clouds.order(self.cloud, "put", "db", '{"K": "old"}')
        self.log_in(self.clouds.facts[self.cloud])
        self.imitate(self.tool, self.commands | {self.token_command: f'[ -z "$ANYTHING" ] && echo {self.credential}'})

    def all_calls(self):
        return [f"{call['target']} {call['body']}" for call in self.clouds.calls(self.cloud)]

    def stored(self, secret, _):
        return self.clouds.order(self.cloud, "get", secret)[0]

    def test_an_expired_login_is_reported(self):
        self.imitate(self.tool, self.commands | {self.token_command: "echo Please log in again >&2; exit 1"})
        self.ends_with("Please log in again.*did not return a token")


class InAzure(CloudPromises, unittest.TestCase):
    cloud, tool = "azure", "az"
    inherited = {"SB_AZURE_NEW_SECRETS_VALID": "24h", "AZURE_CORE_COLLECT_TELEMETRY": "false"}
    reads, writes = r"/secrets/(?!secret-broker-probe)[\w-]+(?!/versions)[/?]", '"value"'
    token_command = "account get-access-token --subscription 4711 --resource https://vault.azure.net --query accessToken --output tsv"
    commands = {"account show *": """echo '{"id": "4711", "name": "Shop", "user": {"name": "me@example.org"}}'""",
                "cloud show *": """echo '{"suffixes": {"keyvaultDns": ".vault.azure.net"}}'"""}

    def log_in(self, facts):
        url = facts["settings"]["SB_AZURE_VAULT_URL"]
        self.arguments = "azure", url
        Path(f"{self.directory}/ca.pem").write_text(facts["certificate"], encoding="ascii")
        self.shell["REQUESTS_CA_BUNDLE"] = "ca.pem"
        login = urllib.request.Request(f"{url}/identity?api-version=2019-08-01&resource=https://vault.azure.net",
                                       headers={"X-Identity-Header": "header"})
        tls = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
        tls.load_verify_locations(cadata=facts["certificate"])
        with urllib.request.urlopen(login, timeout=DEADLINE_SECONDS, context=tls) as response:
            self.credential = json.load(response)["access_token"]

    def test_the_agent_ca_setting_is_used_if_no_ca_bundle_is_set(self):
        self.shell["SB_AZURE_CA_FILE"] = self.shell.pop("REQUESTS_CA_BUNDLE")
        self.assertIn("CA ca.pem", self.start().wait_for_output("Store .*\n")[0])

    def test_a_key_vault_name_is_expanded_to_url(self):
        self.start("azure", "shop").wait_for_output(r"Store +https://shop\.vault\.azure\.net,")


class InGoogle(CloudPromises, unittest.TestCase):
    cloud, tool = "google", "gcloud"
    inherited = {"SB_GCP_REPLICAS": "europe-west3", "CLOUDSDK_CORE_DISABLE_USAGE_REPORTING": "true"}
    arguments = "google", "shop-prod"
    reads, writes = ":access", ":addVersion|secretId="
    # Google refuses the first version, because the secret must be created first.
    calls_of_a_write = 3
    token_command = "auth print-access-token --account me@example.org"

    def log_in(self, facts):
        self.credential = Google(facts["settings"]).token
        config = {"core": {"account": "me@example.org"}, "api_endpoint_overrides": {"secretmanager": f"{facts['settings']['SB_GCP_ENDPOINT']}/"}}
        self.commands = {"config list *": f"echo '{json.dumps(config)}'"}


if __name__ == "__main__":
    unittest.main(verbosity=2)
