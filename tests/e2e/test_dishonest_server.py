#!/usr/bin/env python3
"""Whoever owns the server can neither read nor change a locked secret. Each case checks the refusal, and the calls to the store."""

import base64
import json
import os
import re
import resource
import shutil
import subprocess
import tempfile
import time
import unittest
import uuid

from dishonest_server import AGENT_KEY, AGENT_SECRET_KEY, Key, Order, Server, Vault, b64, time_text
from harness import BIN, DEADLINE_SECONDS, call, start, wait_for
from harness.crypto import X25519PrivateKey

AGENT = f"{BIN}/sb-agent"
CARL, ANA, ANA_TOO, BOB, OLLI, EVE = Key(), Key(), Key(), Key(flags=1), Key(), Key()
PEOPLE = {"carl@example.org": [CARL.line], "ana@example.org": [ANA.line, ANA_TOO.line], "bob@example.org": [BOB.line],
          "olli@example.org": [OLLI.line]}
LOCKED = {"provider_type": "vault", "cluster_name": "eu", "kv_mount": "kv", "secret_ref_prefix": "prod/", "request": ["carl@example.org"],
          "approve": ["carl@example.org", "ana@example.org", "bob@example.org"], "approvals": 2, "emergency": ["olli@example.org"]}
OPEN = {"provider_type": "vault", "cluster_name": "eu", "kv_mount": "kv", "secret_ref_prefix": "dev/", "unsigned": ["patch"]}
NO_PLACE = "lock file does not allow"
USUAL = ((CARL, "request"), (ANA, "approve"), (BOB, "approve"))
OLD = {"A": "old-canary-a", "B": "old-canary-b"}
DB = "kv/prod/db"


class AgentTest(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder, self.journal, self.agent = folder.name, f"{folder.name}/journal", None
        self.server, self.vault = Server(), Vault()
        self.addCleanup(self.server.close)
        self.addCleanup(self.vault.close)
        self.addCleanup(self.kill)
        self.vault.put(DB, OLD)
        self.write_lock()
        # A journal of yesterday lets the cases make orders in the past.
        self.note({"type": "journal", "format": "secret-broker journal 1", "at": time_text(time.time() - 86400)})
        self.start()

    def note(self, line):
        with open(self.journal, "a", encoding="utf-8") as file:
            print(json.dumps(line), file=file)

    def write_lock(self, **members):
        with open(f"{self.folder}/next", "w", encoding="utf-8") as file:
            json.dump({"agent": b64(AGENT_KEY), "people": PEOPLE, "places": [LOCKED, OPEN], **members}, file)
        os.rename(f"{self.folder}/next", f"{self.folder}/lock")

    def start(self, *flags, is_ready=True, restore_signals=True, **settings):
        self.kill()
        self.server.claimer = str(uuid.uuid4())
        self.agent = start(
            [AGENT, *(flags or ("--lock", f"{self.folder}/lock", "--journal", self.journal))], stdout=subprocess.PIPE, stderr=subprocess.DEVNULL,
            restore_signals=restore_signals,
            env={"SB_CP_ENDPOINT": self.server.url, "SB_INSECURE_TRANSPORT": "true", "SB_AGENT_ID": self.server.claimer, "SB_AGENT_SECRET": "a" * 43,
                 "SB_AGENT_PRIVATE_KEY": b64(AGENT_SECRET_KEY), "SB_VAULT_ADDR": self.vault.url, "SB_VAULT_TOKEN": "token", "SB_CLUSTER_NAME": "eu",
                 "SB_LOCAL_ADDR": "127.0.0.1:0", "SB_CLAIM_INTERVAL": "10ms", **settings})
        self.probes = self.agent.stdout.readline().decode().split()[-1]
        if is_ready:
            self.wait_for_readyz('"ready"')

    def wait_for_readyz(self, text):
        wait_for(lambda: text in self.probe("readyz"), f"the agent's readiness probe reports {text}", pause=0.01)

    def kill(self):
        """May run in the thread of a fake. The test starts the next agent as soon as `self.agent` is None."""
        if self.agent:
            self.server.claimer = None
            self.agent.kill()
            self.agent.communicate()
            self.agent = None

    def probe(self, name):
        return call("GET", f"{self.probes}/{name}")[1].decode()

    def offer(self, order, signers=USUAL, values=None, text=None, payload=None, **more):
        """By default, each `set` line gets the value "new-canary". `text` replaces the order after it was signed."""
        if values is None:
            values = [(key, order.seal(key, "new-canary")) for key in re.findall("^set: (.*)", order.text, re.M)]
        signatures = [key.sign(role, order.text) for key, role in signers]
        self.server.offer("patch", {"order": text or order.text, "signatures": signatures, **(payload or {})}, values, **more)

    def end(self):
        return self.server.ends.get(timeout=DEADLINE_SECONDS)

    def send(self, order, *arguments, **more):
        self.vault.calls.clear()
        self.offer(order, *arguments, **more)
        return self.end()

    def send_unsigned(self, name, kind="patch", values=(("A", b"evil"),), **payload):
        self.vault.calls.clear()
        self.server.offer(kind, {"target_provider_type": "vault", "target_secret_ref": name, "target_keys": ["A"], **payload}, values)
        return self.end()

    def assert_refused(self, end, cause, calls=()):
        self.assertEqual((end["status"], self.vault.calls), ("failed", list(calls)), end)
        self.assertIn(cause, end["error"])

    def assert_executed(self, order, end, versions):
        self.assertEqual((end["status"], len(self.vault.versions[DB])), ("succeeded", versions), end)
        self.assertEqual(order.open("receipt", base64.b64decode(end["receipt"])), "executed")
        self.assertNotIn("unchanged_keys", end)

    def stored(self):
        return self.vault.versions[DB][-1][0]


class Signatures(AgentTest):
    def test_order_id_and_sealed_value_match_test_vector(self):
        order = Order("set: PASSWORD", once=X25519PrivateKey.from_private_bytes(bytes(range(33, 65))), made="2027-01-08T09:00:00Z",
                      until="2027-01-11T09:00:00Z", **{"from": "2027-01-08T09:00:00Z"})
        self.assertRegex(order.id, "^6f1ab616.*aa852a51$")
        self.assertEqual(b64(order.seal("PASSWORD", "s3cr3t-value", bytes(12))), "AAAAAAAAAAAAAAAAOaK3H/jTy+scOM3AI2GGNBctdW0GUAv77oEHmw==")

    def test_a_signed_order_runs_and_the_server_sees_no_value(self):
        order = Order("set: A", "generate: 12 0123456789 C", "remove: B")
        self.assert_executed(order, self.send(order), 2)
        self.assertRegex(json.dumps(self.stored()), r'^{"A": "new-canary", "C": "\d{12}"}$')
        read = Order("read: A")
        self.assertEqual(self.send(read, [USUAL[0], (OLLI, "emergency")])["status"], "succeeded")
        self.assertEqual({key: read.open(f"value {key}", sealed) for key, sealed in self.server.posted.items()}, {"A": "new-canary"})
        with open(self.journal, "rb") as journal:
            self.assertNotIn(b"canary", self.server.received + journal.read() + self.server.posted["A"])
        self.assertEqual(self.server.lock["places"][1], OPEN)

    def test_the_server_neither_sets_nor_learns_a_type(self):
        order = Order("set: A")
        self.assert_executed(order, self.send(order, values=[("A", order.seal("A", "false"))], types={"A": "boolean"}), 2)
        self.assertEqual(self.stored()["A"], "false")
        self.assertEqual(self.send(Order("read: A"))["status"], "succeeded")
        self.assertIn("A", self.server.posted)
        self.assertNotIn(b'"type":"string"', self.server.received)

    def test_order_with_too_few_valid_signatures_is_refused(self):
        carl, ana, bob = USUAL
        cases = {"none": ([], "from its requester"), "no requester": ([ana, bob], "from its requester"),
                 "unlisted requester": ([(EVE, "request"), ana, bob], "does not contain the key"),
                 "one approval": ([carl, ana], "1 of the 2"), "unlisted key": ([carl, ana, (EVE, "approve")], "1 of the 2"),
                 "not an approver": ([carl, ana, (OLLI, "approve")], "1 of the 2"),
                 "two keys": ([carl, ana, (ANA_TOO, "approve")], "1 of the 2"),
                 "own approval": ([carl, ana, (CARL, "approve")], "1 of the 2"),
                 "approval as emergency": ([carl, (OLLI, "approve")], "0 of the 2"),
                 "emergency of an approver": ([carl, (ANA, "emergency")], "0 of the 2"),
                 "another purpose": ([carl, ana, (BOB, "git")], "1 of the 2")}
        for name, (signers, cause) in cases.items():
            with self.subTest(name):
                self.assert_refused(self.send(Order("set: A"), signers), cause)
        self.assertIn(f"sb_agent_lock_refusals_total {len(cases)}\n", self.probe("metrics"))

    def test_order_needs_signature_of_its_listed_requester(self):
        self.assert_refused(self.send(Order("set: A", by="ana@example.org"), [(ANA, "request"), (CARL, "approve"), USUAL[2]]), "does not list")
        self.assert_refused(self.send(Order("set: A", by="olli@example.org"), [USUAL[0], (CARL, "approve"), USUAL[1]]), "was created by")

    def test_hardware_key_signature_without_touch_does_not_count(self):
        BOB.flags = 0
        self.addCleanup(setattr, BOB, "flags", 1)
        self.assert_refused(self.send(Order("set: A")), "1 of the 2")

    def test_signing_key_removed_during_job_no_longer_counts(self):
        self.server.on["write"] = lambda: self.write_lock(people={**PEOPLE, "bob@example.org": []})
        self.assert_refused(self.send(Order("set: A")), "1 of the 2", [("read", DB)])
        self.assert_refused(self.send(Order("set: A")), "1 of the 2")

    def test_tampering_with_any_order_line_is_refused(self):
        order = Order("read: A", age=60)
        other = Order("read: B", age=30, agent=b64(os.urandom(32)), why="other", by="ana@example.org", provider="file", store="us", mount="other",
                      secret="prod/other")
        for old, new in list(zip(order.text.splitlines(), other.text.splitlines()))[1:]:
            with self.subTest(new):
                self.assert_refused(self.send(order, text=order.text.replace(old, new)), "")

    def test_ambiguous_order_text_is_refused(self):
        self.assert_refused(self.send(Order("secret: prod/other", "read: A")), "canonical form")
        self.assert_refused(self.send(Order("read: A", why="\x1b[2Krotation")), "U+001B")

    def test_order_for_another_agent_is_refused(self):
        self.assert_refused(self.send(Order("remove: A", agent=b64(os.urandom(32)))), "a different key")

    def test_order_with_publicly_known_one_time_key_is_refused(self):
        order = Order("read: A")
        order.text = re.sub("once: .*", f"once: {b64(bytes(32))}", order.text)
        self.assert_refused(self.send(order), "publicly known")


class Places(AgentTest):
    def test_unsigned_jobs_are_confined_to_allowed_locations(self):
        self.assertEqual(self.send_unsigned("dev/db")["status"], "succeeded")
        cases = [("prod/db", {}, "is locked"), ("db", {"target_provider_config": {"kvPrefix": "prod"}}, "is locked"),
                 ("dev/db", {"target_provider_config": {"kvPrefix": "prod"}}, "is locked"),
                 ("dev/db", {"target_provider_config": {"kvMount": "kv/data/prod"}}, NO_PLACE),
                 ("prod/db", {"cluster_name": "us"}, "no vault store named “us”"),
                 ("Prod/db", {}, NO_PLACE), ("DEV/db", {}, NO_PLACE), ("dev/../prod/db", {}, "must not contain"),
                 ("dev/db", {"kind": "read"}, NO_PLACE),
                 ("dev/db", {"kind": "discover", "secret_ref": "prod/db"}, "inspect the keys")]
        for name, more, cause in cases:
            with self.subTest(name=name, **more):
                self.assert_refused(self.send_unsigned(name, **more), cause)

    def test_kv_prefix_cannot_bypass_lock_in_file_store(self):
        os.makedirs(f"{self.folder}/files/prod")
        self.write_lock(places=[{"provider_type": "file", "cluster_name": "eu", "secret_ref_prefix": "dev/", "unsigned": ["patch"]}])
        self.start(SB_FILE_ROOT=f"{self.folder}/files")
        self.assert_refused(self.send_unsigned("prod/db", target_provider_type="file", target_provider_config={"kvPrefix": "dev"}),
                            NO_PLACE)
        self.assertEqual(self.send_unsigned("", "discover", target_provider_type="file")["status"], "succeeded")

    def test_lock_location_applies_only_to_its_store_type(self):
        os.makedirs(f"{self.folder}/files/dev")
        self.write_lock(places=[{"provider_type": "aws-sm", "cluster_name": "eu", "secret_ref_prefix": "dev/", "unsigned": ["patch"]}])
        self.start(SB_FILE_ROOT=f"{self.folder}/files")
        self.assert_refused(self.send_unsigned("dev/db", target_provider_type="file"), NO_PLACE)
        self.assertEqual(os.listdir(f"{self.folder}/files/dev"), [])

    def test_order_must_exactly_match_locked_location(self):
        for head in ({"secret": "dev/db"}, {"secret": "other/db"}, {"mount": "other"}, {"store": "us"}, {"store": ""}):
            with self.subTest(**head):
                self.assert_refused(self.send(Order("read: A", **head)), "no locked location")
        self.write_lock(places=[{**LOCKED, "cluster_name": "us"}])
        self.assert_refused(self.send(Order("read: A", store="us")), "exactly matches the name")

    def test_unsigned_payload_fields_are_ignored(self):
        order = Order("set: A")
        lies = {"target_secret_ref": "dev/leak", "target_provider_config": {"kvPrefix": "dev"}, "target_keys": ["B"], "remove": ["B"],
                "generate": {"B": {"length": 8, "alphabet": "a"}}, "undo": {"version_before": "0"}}
        self.assert_executed(order, self.send(order, payload=lies, job_type="read"), 2)
        self.assertEqual((self.stored(), list(self.vault.versions), self.server.posted), ({**OLD, "A": "new-canary"}, [DB], {}))


class Waiting(AgentTest):
    """The lock file changes while the server or the store keeps a job waiting."""

    BOTH = {**OPEN, "secret_ref_prefix": "prod/", "unsigned": ["patch", "read"]}
    NEW = {"A": "new-canary", "C": "new-canary"}

    def change_at(self, service, step, places, response=(503, None)):
        """Opens prod/. At this step, the operator writes these places, and then changes the values."""
        def change():
            self.write_lock(places=places)
            self.vault.put(DB, self.NEW)
            return response
        self.write_lock(places=[self.BOTH])
        self.vault.put(DB, OLD)
        service.on[step] = change

    def changes(self, kind):
        others = [each for each in self.BOTH["unsigned"] if each != kind]
        return (("locked", [LOCKED], "is locked"), ("removed", [OPEN], NO_PLACE),
                ("narrowed", [{**self.BOTH, "unsigned": others}], NO_PLACE))

    def test_lock_file_is_rechecked_before_each_unsigned_write(self):
        steps = {"the server delays its consent": (self.server, "write", (503, None)), "the store is busy": (self.vault, "write", (429, None)),
                 "another writer is first": (self.vault, "write", None)}
        for when, (service, step, response) in steps.items():
            for name, places, cause in self.changes("patch"):
                with self.subTest(when=when, place=name):
                    self.change_at(service, step, places, response)
                    end = self.send_unsigned("prod/db")
                    self.assertEqual(self.stored(), self.NEW)
                    self.assert_refused(end, cause, self.vault.calls)
                    self.assertEqual(self.vault.calls.count(("write", DB)), int(service is self.vault))
        self.assertIn("sb_agent_lock_refusals_total 9\n", self.probe("metrics"))

    def test_no_op_change_is_refused_if_secret_becomes_locked(self):
        self.change_at(self.server, "write", [LOCKED], None)
        end = self.send_unsigned("prod/db", values=[("A", OLD["A"].encode())])
        self.assert_refused(end, "is locked", [("read", DB)])

    def test_refusal_reports_whether_value_may_have_been_written(self):
        for service, wrote_nothing in ((self.server, True), (self.vault, False)):
            self.change_at(service, "write", [LOCKED])
            end = self.send_unsigned("prod/db")
            self.assertEqual((end["status"], end.get("wrote_nothing", False)), ("failed", wrote_nothing), end)

    def test_change_is_postponed_while_lock_file_is_invalid(self):
        self.change_at(self.server, "write", [{"provider_typ": "vault"}])
        self.assertEqual((self.send_unsigned("prod/db")["status"], self.vault.calls), ("released", [("read", DB)]))

    def test_change_continues_if_new_lock_file_still_allows_it(self):
        self.change_at(self.server, "write", [self.BOTH, OPEN])
        self.assertEqual((self.send_unsigned("prod/db")["status"], self.stored()), ("succeeded", {**self.NEW, "A": "evil"}))

    def test_lock_file_is_rechecked_before_each_attempt_to_send_unsigned_read(self):
        for service, step in ((self.vault, "read"), (self.server, "complete")):
            for name, places, cause in self.changes("read"):
                with self.subTest(step=step, place=name):
                    self.server.posted.clear()
                    self.change_at(service, step, places)
                    end = self.send_unsigned("prod/db", "read", ())
                    self.assertEqual(self.server.posted, {})
                    self.assert_refused(end, cause, self.vault.calls)

    def test_key_names_are_not_reported_if_secret_becomes_locked(self):
        for kind, more in (("discover", {"secret_ref": "prod/db"}), ("read", {}), ("patch", {})):
            with self.subTest(kind):
                self.change_at(self.vault, "read", [LOCKED], None)
                end = self.send_unsigned("prod/db", kind, **more)
                self.assertEqual((end["status"], end.get("secret")), ("failed", None))

    def test_removing_signing_key_fails_order_waiting_for_retry(self):
        def remove():
            self.write_lock(people={**PEOPLE, "bob@example.org": []})
            return 429, None
        for line, service, step in (("read: A", self.server, "complete"), ("set: A", self.vault, "write")):
            with self.subTest(line):
                self.write_lock()
                self.server.posted.clear()
                service.on[step] = remove
                end = self.send(Order(line))
                self.assertEqual((self.server.posted, self.stored()), ({}, OLD))
                self.assert_refused(end, "1 of the 2", self.vault.calls)


class Values(AgentTest):
    def test_values_not_matching_order_are_refused(self):
        once = X25519PrivateKey.generate()
        other = Order("set: A", "set: B", once=once, why="other")
        cases = {"swapped": lambda order: [("A", order.seal("B", "b")), ("B", order.seal("A", "a"))],
                 "plain": lambda order: [("A", order.seal("A", "a")), ("B", b"a value that the server knows, too")],
                 "twice": lambda order: [("A", order.seal("A", "a"))] * 2,
                 "of another order": lambda order: [(key, other.seal(key, "x")) for key in "AB"]}
        for name, values in cases.items():
            with self.subTest(name):
                order = Order("set: A", "set: B", once=once, why=name)
                cause = "do not match those in the order" if name == "twice" else "not sealed for this order and key"
                self.assert_refused(self.send(order, values=values(order)), cause, [("read", DB)])
        order = Order("set: A", "set: B")
        self.assert_refused(self.send(order, values=[("A", order.seal("A", "a"))]), "values sent by the server (1)")

    def test_unsigned_job_does_not_decrypt_sealed_value(self):
        self.send_unsigned("dev/db", values=[("A", Order("set: A").seal("A", "new-canary"))])
        self.assertNotIn(b"new-canary", self.vault.received)

    def test_agent_without_lock_file_refuses_orders(self):
        self.start("--log-level", "info")
        self.assert_refused(self.send(Order("set: A"), payload={"target_provider_type": "vault", "target_keys": ["A"]}), "not valid")


class Time(AgentTest):
    def test_early_order_is_postponed_and_expired_order_is_refused(self):
        self.assertEqual((self.send(Order("set: A", age=-600))["status"], self.vault.calls), ("released", []))
        self.assert_refused(self.send(Order("set: A", age=3600)), "order expired at")

    def test_replayed_order_returns_same_result_without_writing_again(self):
        order = Order("generate: 32 0123456789 A")
        self.vault.on["read"] = lambda: time.sleep(0.3)
        for _ in range(3):
            self.offer(order)
        for _ in range(3):
            self.assert_executed(order, self.end(), 2)
        self.assertEqual(self.vault.calls, [("read", DB), ("write", DB)])
        self.vault.put(DB, OLD)
        self.start()
        self.assert_executed(order, self.send(order), 3)
        self.assertEqual(self.vault.calls, [])

    def test_a_failed_order_stays_failed(self):
        order = Order("set: A")
        self.vault.on["write"] = lambda: (400, {"errors": ["no"]})
        error = self.send(order)["error"]
        self.assert_refused(self.send(order), error)

    def test_lost_journal_invalidates_earlier_orders(self):
        order = Order("set: A")
        self.assert_executed(order, self.send(order), 2)
        self.vault.put(DB, OLD)
        os.remove(self.journal)
        self.wait_for_readyz("moved, deleted or modified")
        self.start()
        self.assert_refused(self.send(order), "older than the agent's journal")

    def test_older_order_is_refused_after_newer_one_for_same_key(self):
        # The newer one finds its value in place, so it writes nothing.
        newer = Order("set: A")
        self.assert_executed(newer, self.send(newer, values=[("A", newer.seal("A", OLD["A"]))]), 1)
        self.assert_refused(self.send(Order("set: A", "set: B", age=10)), "A later order")
        corrected = Order("set: A", age=10, **{"from": re.search("from: (.*)", newer.text)[1]})
        self.assert_refused(self.send(corrected), "A later order")
        other_key = Order("set: B", age=10)
        self.assert_executed(other_key, self.send(other_key), 2)

    def test_read_order_can_be_repeated_for_15_minutes(self):
        order = Order("read-all: yes", age=1000)
        for _ in range(2):
            self.assertEqual((self.send(order)["status"], sorted(self.server.posted)), ("succeeded", ["A", "B"]))
        self.kill()
        with open(self.journal, encoding="utf-8") as file:
            lines = [json.loads(line) for line in file]
        self.assertEqual([line["type"] for line in lines], ["journal", "begun", "read"])
        os.remove(self.journal)
        for line in lines[:2] + [{**lines[2], "at": time_text(time.time() - 900)}]:
            self.note(line)
        self.start()
        self.assert_refused(self.send(order), "were already read at")

    def test_false_claim_of_earlier_write_does_not_skip_write(self):
        self.vault.put(DB, {**OLD, "A": "new-canary"})
        self.vault.put(DB, OLD)
        order = Order("set: A")
        self.assert_executed(order, self.send(order, earlier_write={"version": "1"}), 4)

    def test_order_writes_once_when_agent_is_killed_at_any_step(self):
        def kill():
            self.kill()
            return 503, None
        steps = [(self.vault, "read"), (self.server, "write"), (self.vault, "write"), (self.vault, "written"), (self.server, "complete")]
        for count, (service, step) in enumerate(steps, 1):
            with self.subTest(step):
                order = Order("generate: 32 0123456789 A", why=f"round {count}")
                service.on[step] = kill
                self.offer(order)
                wait_for(lambda: step not in service.on and not self.agent, f"the agent is killed at “{step}”", pause=0.01)
                time.sleep(0.1)
                with open(self.journal, "a", encoding="utf-8") as file:
                    file.write('{"at":"a torn li')
                self.start()
                self.assert_executed(order, self.send(order), 1 + count)

    def test_undo_uses_versions_from_journal(self):
        first = Order("set: A", "set: C", age=20)
        self.assert_executed(first, self.send(first), 2)
        self.assert_refused(self.send(Order(f"undo: {'a' * 64}")), "not recorded as executed")
        self.assert_refused(self.send(Order(f"undo: {first.id}", secret="prod/other")), "a different secret")
        undo = Order(f"undo: {first.id}", age=10)
        self.assert_executed(undo, self.send(undo, payload={"undo": {"version_before": "0"}, "target_keys": ["B"]}), 3)
        self.assertEqual(self.stored(), OLD)
        self.vault.put(DB, {**OLD, "A": "by hand"})
        self.assertIn("never overwrites newer values", self.send(Order(f"undo: {first.id}"))["error"])
        self.assertEqual(len(self.vault.versions[DB]), 4)

    def test_undo_is_refused_if_order_created_no_version(self):
        idle = Order("set: A", age=10)
        self.assert_executed(idle, self.send(idle, values=[("A", idle.seal("A", OLD["A"]))]), 1)
        self.assert_refused(self.send(Order(f"undo: {idle.id}")), "no record that the original order created a version")


class Start(AgentTest):
    def assert_no_job(self, cause):
        self.wait_for_readyz(cause)
        self.server.offer("patch", {"target_provider_type": "vault", "target_secret_ref": "dev/db"}, [("A", b"v")])
        time.sleep(0.3)
        self.assertEqual((self.server.jobs.qsize(), self.vault.calls), (1, []))
        self.server.jobs.get()

    def test_invalid_lock_setup_stops_all_jobs(self):
        for members, cause in (({"plces": []}, "is not recognized"), ({"agent": b64(bytes(32))}, "does not match this agent's key")):
            self.write_lock(**members)
            self.start(is_ready=False)
            self.assert_no_job(cause)
        self.write_lock()
        self.assertEqual(self.send_unsigned("dev/db")["status"], "succeeded")
        self.vault.calls.clear()
        self.start(is_ready=False, SB_FILE_ROOT=self.folder)
        self.assert_no_job("is inside SB_FILE_ROOT")
        self.start("--lock", f"{self.folder}/lock", is_ready=False)
        self.assert_no_job("requires --journal")
        self.note({"type": "ended"})
        self.start(is_ready=False)
        self.assert_no_job("Line 2 is corrupted")

    def test_lock_journal_or_key_inside_file_root_stops_all_jobs(self):
        root = f"{self.folder}/files"
        os.mkdir(root)
        usual = {"--lock": f"{self.folder}/lock", "--journal": self.journal, "--agent-private-key-file": f"{self.folder}/key"}
        with open(os.open(f"{self.folder}/key", os.O_WRONLY | os.O_CREAT, 0o600), "wb") as key:
            key.write(AGENT_SECRET_KEY)
        for flag, path in usual.items():
            flags = {**usual, flag: shutil.copy(path, root)}
            self.start(*(word for pair in flags.items() for word in pair), is_ready=False, SB_FILE_ROOT=root, SB_AGENT_PRIVATE_KEY="")
            self.assert_no_job(f"{flags[flag]} is inside SB_FILE_ROOT")

    def test_lock_file_broken_at_runtime_blocks_next_job(self):
        self.write_lock(plces=[])
        self.server.offer("patch", {"target_provider_type": "vault", "target_secret_ref": "dev/db"}, [("A", b"v")])
        self.wait_for_readyz("is not recognized")
        self.assertEqual(self.vault.calls, [])

    def test_journal_cannot_be_shared_by_two_agents(self):
        first, self.agent = self.agent, None
        self.addCleanup(first.communicate)
        self.addCleanup(first.kill)
        self.start(is_ready=False)
        self.wait_for_readyz("in use by another agent")
        first.kill()
        self.wait_for_readyz('"ready"')

    def test_job_is_released_with_reason_if_journal_cannot_be_written(self):
        # Python ignores the signal for a file that is too large, and the agent inherits that.
        self.start(restore_signals=False)
        resource.prlimit(self.agent.pid, resource.RLIMIT_FSIZE, (os.path.getsize(self.journal) + 10,) * 2)
        end = self.send(Order("set: A"))
        self.assertEqual((end["status"], self.vault.calls), ("released", []))
        self.assertIn("File too large. Fix the problem", end["store_trouble"])

    def test_print_key_works_and_incomplete_flags_are_rejected(self):
        def run(*flags):
            return subprocess.run([AGENT, *flags], env={}, capture_output=True, text=True, check=False)
        first = run("--print-key", "--agent-private-key-file", f"{self.folder}/key")
        again = run("--agent-private-key-file", f"{self.folder}/key", "--print-key")
        self.assertEqual((first.returncode, len(first.stdout), again.stdout, again.stderr), (0, 45, first.stdout, ""))
        self.assertIn(f"Created a new key in {self.folder}/key", first.stderr)
        for flags, cause in ((["--print-key"], "must be set"), (["--lock", ""], "requires a value"),
                             (["--journal", "x"], "requires --lock")):
            self.assertIn(cause, run(*flags).stderr)


if __name__ == "__main__":
    unittest.main(verbosity=2)
