#!/usr/bin/env python3
"""sbctl and locked secrets: with an honest server, and with one whose responses a proxy changes."""

import base64
import json
import os
import re
import shutil
import string
import subprocess
import unittest
import uuid
from concurrent.futures import ThreadPoolExecutor

from harness import wait_for
from locked_site import LockedSite, id_of

CANARY = "canary-7f3a9c1e5b"
CONFIRMED = "Executed and confirmed by the agent."
UNCONFIRMED = "The server reports this as executed, but the agent has not confirmed it. Check the secret."
# Its “о” is Cyrillic.
LOOKALIKE = "pr\u043ed/db"
LOOKALIKE_LINE = 'Not locked: file "pr\\u043ed/db".'
ALPHABET = string.ascii_uppercase + string.ascii_lowercase + string.digits
# From scripts/unpack-sk-dummy.
SK_DUMMY = os.path.abspath(f"{os.path.dirname(__file__)}/../../build/sk-dummy.so")
site = LockedSite()


def setUpModule():
    unittest.addModuleCleanup(site.doCleanups)
    site.open()


class LockedTest(unittest.TestCase):
    def setUp(self):
        site.proxy.calls.clear()
        self.addCleanup(site.proxy.lies.clear)
        self.addCleanup(site.proxy.failures.clear)

    def check(self, run, code, text):
        self.assertEqual(run.code, code, run)
        self.assertIn(text, run.out + run.error)

    def check_canary_is_unseen(self):
        # Base64 has three forms of a text, by its position.
        forms = [CANARY.encode()] + [base64.b64encode(CANARY[at:at + 12].encode()) for at in range(3)]
        self.assertEqual([call for call in site.proxy.calls if any(form in call.body + call.response for form in forms)], [])


def in_store(name, request):
    return request | {"cluster_name": name, "location": request["location"] | {"cluster_name": name}}


class Life(LockedTest):
    def check_signature(self, person, role, order, signature):
        email = site.email_of(person)
        for name, text in (("signers", f"{email} {site.keys[email][0]}\n"), ("signature", signature)):
            with open(f"{site.folder}/{name}", "w", encoding="utf-8") as file:
                file.write(text)
        subprocess.run(["ssh-keygen", "-q", "-Y", "verify", "-f", "signers", "-I", email, "-n", f"{role}@secret-broker", "-s", "signature"],
                       input=order, text=True, cwd=site.folder, check=True)

    def test_a_change_is_signed_sealed_and_confirmed(self):
        site.write_secret("prod/db", {"OLD": "1", "USER": "shop"})
        made = site.at_terminal("developer", "request patch file prod/db --key PASSWORD --generate TOKEN --remove OLD --reason rotation --yes",
                                ("Value for PASSWORD:", f"{CANARY}\n"), ("again:", f"{CANARY}\n"))
        self.check(made, 0, "Order (as you signed it)")
        self.assertLess(made.out.index("Locked: file prod/db"), made.out.index("Value for"))
        request = site.sbctl_json("developer", "request", "show")
        short = request["id"][:8]
        self.check(site.attempt("approver", f"request show {short}"), 0, "Order (verified against your lock file)")
        self.check(site.attempt("admin", f"request show {short}"), 0, "Order (not verified)")
        self.check(site.attempt("admin", f"request approve {short}"), 1, "You don't have a lock file")
        self.check(site.attempt("approver", f"request approve {short} --yes"), 2, f"ID: {id_of(request['order'])}")
        self.check(site.attempt("approver", f"request approve {short} --order {id_of(request['order'])[:32]}"), 1, "Nothing was signed")
        self.check(site.at_terminal("approver", f"request approve {short}", ("Sign? [y/N]", "\n")), 1, "Nothing was signed")
        self.assertEqual(site.sent("/decisions"), [])
        self.check(site.at_terminal("approver", f"request approve {short}", ("Sign? [y/N]", "y\n")), 0,
                   "Change PASSWORD and TOKEN, and remove OLD from file prod/db for developer@")
        self.check(site.at_terminal("developer", f"request watch {short}"), 0, CONFIRMED)
        self.check(site.attempt("approver", f"request watch {short}"), 0, "Only the requester's machine can verify that.")
        stored = site.secret("prod/db")
        self.assertEqual((len(stored.pop("TOKEN")), stored), (32, {"PASSWORD": CANARY, "USER": "shop"}))
        self.check_canary_is_unseen()
        self.check_signature("developer", "request", request["order"], site.sent("/signed")[0]["signature"])
        self.check_signature("approver", "approve", request["order"], site.sent("/decisions")[0]["signature"])
        self.check(site.attempt("developer", f"secret show {request['secret_id']}"), 0, "Locked. The agent")
        self.check(site.attempt("admin", f"secret show {request['secret_id']}"), 0, "Locked, according to the server.")

    def test_a_read_is_revealed_once_and_its_key_deleted(self):
        site.write_secret("prod/read", {"A": CANARY, "B": "b"})
        request = site.execute("read file prod/read")

        def key_on_disk():
            with open(site.own_file("developer", f"orders/{request['id']}"), encoding="utf-8") as file:
                return json.load(file)["down"]
        self.assertEqual(site.sbctl("developer", "reveal", request["id"][:8], "--key", "A"), CANARY)
        self.assertTrue(key_on_disk())
        self.assertEqual(site.sbctl("developer", "reveal", request["id"], "--yes"), "B=b\n")
        self.assertFalse(key_on_disk())
        self.check(site.attempt("developer", f"reveal {request['id']}"), 6, "already been revealed")
        self.check_canary_is_unseen()

    def test_run_passes_value_and_stdin_to_command(self):
        site.write_secret("prod/run", {"A": CANARY})
        with ThreadPoolExecutor() as pool:
            run = pool.submit(site.sbctl, "developer", *"run file prod/run --key A --justification job --timeout 2m --".split(),
                              "sh", "-c", 'echo "$A"; cat', typed="input")
            site.approve(json.loads(wait_for(lambda: [call.response for call in site.proxy.calls if call.name.endswith("/signed")], "it asks")[0]))
            self.assertEqual(run.result(), f"{CANARY}\ninput")
        self.check_canary_is_unseen()

    def test_a_correction_of_locked_change_can_get_emergency_approval(self):
        site.sbctl("admin", "workflow", "update", site.sbctl_json("admin", "workflow", "list")[0]["id"], "--emergency-role", "approver", "--yes")
        first = site.request("patch file prod/fix --value-stdin A --generate B", "wrong")
        self.check(site.at_terminal("developer", f"request correct {first['id']} --key C"), 1, "Keeping the value of “A” is not supported")
        second = site.request(f"correct {first['id'][:8]} --value-stdin A", CANARY)
        self.check(site.attempt("approver", f"request approve {first['id']} --order {id_of(first['order'])}"), 6, "Nothing was signed")
        site.sbctl("approver", "request", "emergency", second["id"], "--reason", "down", "--order", id_of(second["order"]))
        self.check(site.attempt("developer", f"request watch {second['id']} -o json"), 0, CONFIRMED)
        self.assertEqual((site.secret("prod/fix")["A"], len(site.secret("prod/fix")["B"])), (CANARY, 32))
        self.check_signature("approver", "emergency", second["order"], site.sent("/decisions")[0]["signature"])
        self.check_canary_is_unseen()

    def test_a_signed_vote_is_sent_again_after_a_new_warning(self):
        request = site.request("patch file prod/raced --generate A")

        def compete_and_agree():
            site.request("patch file prod/raced --generate A")
            return "y\n"
        run = site.at_terminal("approver", f"request approve {request['id']}", ("Sign?", compete_and_agree), ("anyway?", "y\n"))
        self.check(run, 0, "New warning")
        refused, accepted = site.sent("/decisions")
        self.assertEqual(refused["signature"], accepted["signature"])
        self.assertNotEqual(refused["seen"], accepted["seen"])

    def test_a_comment_needs_confirmation_even_with_order_option(self):
        request = site.request("patch file prod/objected --generate A")
        site.sbctl("admin", "request", "comment", request["id"], "--text", "Wait")
        run = site.at_terminal("approver", f"request approve {request['id']} --order {id_of(request['order'])}", ("anyway?", "n\n"))
        self.check(run, 1, "| Wait")
        self.assertEqual(site.sent("/decisions"), [])

    def test_several_secrets_need_separate_orders_and_votes(self):
        rows = site.request("patch file prod/one --also prod/two --value-stdin A", CANARY)
        self.check(site.attempt("approver", f"request approve {rows[0]['id']} {rows[1]['id']} --yes"), 2,
                   "locked secrets must be reviewed individually")
        self.assertEqual(len(site.sent("/signed")), 2)
        self.check_canary_is_unseen()

    def test_a_bad_value_is_caught_before_it_is_sealed(self):
        run = site.at_terminal("developer", "request patch file prod/placeholder --key PASSWORD --reason rotation",
                               ("Submit the request anyway?", "y\n"), ("Value for PASSWORD:", "changeme\n"), ("again:", "changeme\n"),
                               ("anyway?", "n\n"))
        self.check(run, 1, "Check the value of PASSWORD: looks like a placeholder")
        self.assertNotIn("Order", run.out)

    def test_the_form_shows_lock_status_before_value_prompt(self):
        made = site.at_terminal("developer", "request", ("What do you want to do?", "2\n"), ("Secret:", "prod/form"),
                                ("Other secret: prod/form", "\n"),
                                ("Store type:", "fil\n"), ("Store name", "\n"), ("Key:", "A\n"),
                                ("Value for A:", f"{CANARY}\n"), ("again:", f"{CANARY}\n"), ("Another key", "\n"), ("Reason", "form\n"),
                                ("Submit the request?", "\n"))
        self.check(made, 0, "Order (as you signed it)")
        self.assertLess(made.out.index("Locked: file prod/form"), made.out.index("Value for"))
        self.check_canary_is_unseen()

    def test_the_form_needs_confirmation_if_path_is_locked_in_another_store(self):
        run = site.at_terminal("developer", "request", ("What do you want to do?", "2\n"), ("Secret:", "prod/twin"),
                               ("Other secret: prod/twin", "\n"),
                               ("Store type:", "fil\n"), ("Store name", "elsewhere\n"), ("Continue without a lock?", "\n"))
        self.check(run, 1, "Nothing was done")
        self.assertNotIn("Key:", run.out)

    def test_a_typed_secret_name_skips_unlocked_secret_confirmation(self):
        first = site.request("patch file dev/typed --also dev/second --value-stdin A", "one")[0]
        second = site.request(f"correct {first['id']} --secret dev/typed --value-stdin B", "two")
        self.assertCountEqual(second["target_keys"], ["A", "B"])
        # No value leaves with this correction.
        third = site.request(f"correct {second['id']} --ask C={site.email_of('approver')}")
        site.sbctl("approver", "value", "enter", third["id"], "--secret", "dev/typed", "--stdin", typed="three")

    def correction_of(self, person, earlier, options):
        """Returns what sbctl sends to correct a request of which the server says `earlier`."""
        first = site.sbctl_json(person, *"request patch file dev/db --generate A --justification first".split())
        site.proxy.lies[f"GET /requests/{first['id']}"] = lambda request: in_store(earlier.get("cluster_name", "default"), request) | earlier
        site.attempt(person, f"request correct {first['id']} {options}")
        return next(body for body in site.sent("POST /requests") if body.get("corrects_id") == first["id"])

    def test_a_correction_honors_secret_and_prefix_options(self):
        for person in ("developer", "admin"):
            for before, after in ((("", "dev/db"), ("dev", "db")), (("dev", "db"), ("", "dev/db"))):
                earlier = {"target_provider_type": "vault", "target_provider_config": {"kvPrefix": before[0]}, "target_secret_ref": before[1]}
                sent = self.correction_of(person, earlier, f"--secret {after[1]} --kv-prefix={after[0]}")
                self.assertEqual((sent["target_provider_config"].get("kvPrefix", ""), sent["target_secret_ref"]), after)

    def test_original_store_is_kept_in_correction_only_with_lock_and_same_name(self):
        place = {"cluster_name": "eu", "environment": "test", "project_id": str(uuid.uuid4())}
        for person, secret, kept in (("developer", "dev/db", {"cluster_name": "eu"}), ("developer", "dev/other", {}), ("admin", "dev/db", {})):
            sent = self.correction_of(person, place | {"target_scope": place}, f"--secret {secret}")
            self.assertEqual({name: sent[name] for name in place if sent.get(name)}, kept)

    def test_a_confirmed_correction_of_unlocked_secret_succeeds(self):
        first = site.request("patch file dev/confirmed --generate A")
        run = site.at_terminal("developer", f"request correct {first['id']} --key A",
                               ("Continue without a lock?", "y\n"), ("Value for A:", "new\n"), ("again:", "new\n"))
        self.check(run, 0, "Not locked: file default dev/confirmed. The server can see its values.")
        self.assertEqual(run.out.count("Not locked"), 1)

    def test_sbctl_notes_that_random_values_for_several_secrets_differ(self):
        line = "request patch file dev/left --generate A --justification new"
        self.check(site.attempt("developer", f"{line} --also dev/right"), 0, "Each secret will get a different random value.")
        self.assertNotIn("different", site.attempt("developer", line).error)


class Keys(LockedTest):
    def test_a_secret_outside_lock_file_is_refused_before_value_prompt(self):
        run = site.at_terminal("developer", "request patch file stage/db --key A --justification no")
        self.check(run, 4, "lock file does not allow you to change file stage/db")
        self.assertNotIn("Value for", run.out)

    def test_unsupported_requests_are_refused_before_value_prompt(self):
        for person, line, variables, text in (
                ("developer", "patch file prod/db --key A --ask-link B", {}, "not supported for locked secrets"),
                ("developer", "read file prod/db --for 1h", {}, "not supported for locked secrets"),
                ("developer", "patch file prod/db --key A --also dev/db", {}, "Only some of these secrets are locked"),
                ("developer", "patch file Prod/db --key A", {}, "similar to the locked location"),
                ("developer", "patch file prod/db --key A", {"SB_SIGNING_KEY": "/none"}, "sbctl key create"),
                ("developer", "patch file prod/db --key A", {"PATH": "/none"}, "require ssh-keygen"),
                ("approver", "patch file prod/db --key A", {}, "does not list"),
                ("admin", "patch file prod/db --key A", {}, "The server reports that this secret is locked")):
            with self.subTest(line=line, text=text):
                run = site.at_terminal(person, f"request {line} --justification no", **variables)
                self.check(run, 1, text)
                self.assertNotIn("Value for", run.out)

    def test_a_locked_secret_is_neither_copied_nor_deleted(self):
        for name in ("prod/old", "dev/old"):
            site.write_secret(name, {"A": "1"})
        site.sbctl("admin", "job", "discover", "file", "--wait")
        for person, line in (("developer", "copy prod/old dev/old"), ("developer", "copy dev/old prod/old"), ("admin", "copy prod/old dev/old"),
                             ("admin", "copy dev/old prod/old"), ("developer", "delete prod/old")):
            with self.subTest(person=person, line=line):
                self.check(site.attempt(person, f"{line} --reason no"), 1, "is locked")
        self.assertEqual(site.sent("/requests") + site.sent("/read") + site.sent("/signed"), [])

    def test_a_locked_secret_is_refused_by_run_all_and_in_a_set(self):
        for name in ("prod/all", "dev/all"):
            site.write_secret(name, {"A": "1"})
        site.sbctl("admin", "job", "discover", "file", "--wait")
        for person in ("developer", "admin"):
            with self.subTest(person=person):
                self.check(site.attempt(person, "run --secret prod/all --all --reason no -- true"), 125, "It's locked")
                run = site.attempt(person, "change dev/all --generate A --secret prod/all --value-stdin A --reason no", CANARY)
                self.check_canary_is_unseen()
                self.check(run, 1, "is locked")
        self.assertEqual(site.sent("/request-sets") + site.sent("/read") + site.sent("/signed"), [])

    def test_without_the_lock_file_a_script_sends_no_value(self):
        earlier = site.sbctl_json("admin", *"request patch file dev/db --generate A --justification no".split())
        for line in ("patch file prod/db", "patch file dev/db --also prod/db", f"correct {earlier['id']} --secret prod/db"):
            run = site.attempt("admin", f"request {line} --value-stdin A --justification no", CANARY)
            self.check_canary_is_unseen()
            self.check(run, 1, "The server reports that this secret is locked")

    def test_a_momentary_failure_of_lock_check_sends_no_value(self):
        for status, code in ((429, 7), (503, 7), (403, 0), (404, 0)):
            site.proxy.failures["POST /requests/preview"] = status
            run = site.attempt("admin", f"request patch file dev/s{status} --value-stdin A --justification no", "value")
            self.assertEqual(run.code, code, run)
            self.assertEqual(f"dev/s{status}" in site.sbctl("admin", "request", "list", "-o", "json"), code == 0)

    def test_the_audit_event_of_a_refusal_names_the_secret(self):
        self.check(site.attempt("admin", "request read file prod/audited --justification no"), 1, "This secret is locked")
        self.assertIn("file default prod/audited", site.sbctl("admin", "audit", "-o", "json"))

    def test_an_outdated_lock_file_fails_approval_with_update_hint(self):
        variables = {"SB_SIGNING_KEY": f"{site.folder}/laptop"}
        site.attempt("developer", "key create", **variables)
        self.enroll("developer", variables, people=("developer",))
        self.addCleanup(site.sbctl, "approver", "lock", "add", site.lock, "--yes")
        request = json.loads(site.attempt("developer", "request read file prod/db --justification new -o json", **variables).out)
        self.check(site.attempt("approver", f"request approve {request['id']}"), 1, "sbctl lock add FILE")

    def test_a_value_in_the_justification_is_not_sent(self):
        run = site.attempt("developer", f"request patch file prod/db --value-stdin A --justification now:{CANARY}", CANARY)
        self.check_canary_is_unseen()
        self.check(run, 1, "The reason contains one of the new values")

    def test_a_damaged_lock_file_prevents_sending_values(self):
        with open(site.own_file("developer", "locks/damaged.json"), "w", encoding="utf-8") as file:
            file.write("{")
        self.addCleanup(os.remove, file.name)
        self.check(site.attempt("developer", "request patch file dev/db --value-stdin A --justification no", CANARY), 1, "damaged.json")
        self.check_canary_is_unseen()

    def test_an_outdated_saved_order_is_deleted_on_next_request(self):
        old, young = (site.own_file("developer", "orders/" + site.request("read file prod/db")["id"]) for _ in range(2))
        with open(old, "r+", encoding="utf-8") as file:
            # Four years keep a leap day.
            text = re.sub(r"(?<=: )\d{4}(?=-)", lambda year: str(int(year[0]) - 4), file.read())
            file.seek(0)
            file.write(text)
        site.request("read file prod/db")
        self.assertEqual((os.path.exists(old), os.path.exists(young)), (False, True))

    def test_a_key_is_not_overwritten_by_key_create(self):
        self.check(site.attempt("developer", "key create"), 1, "You already have a key")
        self.assertEqual([site.sbctl("developer", "key", "show").strip()], site.keys[site.email_of("developer")])
        self.assertEqual(os.stat(site.own_file("developer", "keys")).st_mode & 0o777, 0o700)

    def test_lock_changes_that_unlock_secrets_need_confirmation(self):
        self.check(site.attempt("newcomer", f"lock add {site.lock}"), 0, "Locked: file prod/*")
        other = site.write_lock("other.json", prefix="shop/")
        self.check(site.attempt("newcomer", f"lock add {other}"), 6, "Secrets in file prod/ will no longer be locked")
        self.check(site.at_terminal("newcomer", f"lock add {other}", ("[y/N]", "n\n")), 1, "Nothing was changed")
        self.check(site.attempt("newcomer", "lock list"), 0, "prod/")
        self.check(site.attempt("newcomer", f"lock add {other} --yes"), 0, "added")
        self.check(site.attempt("newcomer", f"lock remove {site.agent_key[:6]}"), 6, "Secrets in file shop/ will no longer be locked")
        self.check(site.at_terminal("newcomer", f"lock remove {site.agent_key[:6]}", ("[y/N]", "y\n")), 0, "Removed")
        self.assertEqual(site.sbctl_json("newcomer", "lock", "list"), [])
        self.assertEqual([call for call in site.proxy.calls if "/agents/" not in call.name], [])

    def enroll(self, person, variables, people=("developer", "approver")):
        """Adds the key that the variables name to the lock file of the agent and of `people`."""
        site.keys[site.email_of(person)].append(site.attempt(person, "key show", **variables).out.strip())
        os.replace(site.write_lock("next.json"), site.lock)
        for each in people:
            site.sbctl(each, "lock", "add", site.lock, "--yes")
        wait_for(lambda: site.sent("/lock"), "the agent reports the new file")

    def test_a_hardware_key_can_sign_approval(self):
        variables = {"SB_SIGNING_KEY": f"{site.folder}/hardware", "SSH_SK_PROVIDER": SK_DUMMY}
        self.check(site.attempt("approver", "key create --hardware", **variables), 0, "sk-ssh-ed25519@openssh.com ")
        self.enroll("approver", variables)
        request = site.request("patch file prod/hardware --generate A")
        self.check(site.attempt("approver", f"request approve {request['id']} --order {id_of(request['order'])}", **variables), 0, "approved")
        self.check(site.attempt("developer", f"request watch {request['id']}"), 0, CONFIRMED)

    def test_a_protected_key_needs_its_passphrase_to_sign(self):
        variables = {"SB_SIGNING_KEY": f"{site.folder}/guarded"}
        self.check(site.at_terminal("developer", "key create", ("no passphrase):", "open sesame\n"), ("again:", "open sesame\n"), **variables),
                   0, "ssh-ed25519 ")
        self.enroll("developer", variables)
        line = "request read file prod/db --justification look"
        self.check(site.attempt("developer", line, **variables), 1, "Nothing was signed")
        self.check(site.at_terminal("developer", line, ("passphrase", "open sesame\n"), **variables), 0, "Requested")
        self.check(site.at_terminal("developer", line, ("passphrase", "wrong\n"), ("Try again?", "n\n"), **variables), 1, "Nothing was signed")
        self.check(site.at_terminal("developer", "request patch file prod/db --key A --reason new --yes", ("A:", "new\n"), ("again:", "new\n"),
                                    ("passphrase", "wrong\n"), ("Try again?", "\n"), ("passphrase", "open sesame\n"), **variables), 0, "Requested")

    def test_a_signature_made_with_wrong_key_is_not_sent(self):
        tools = f"{site.folder}/tools"
        os.mkdir(tools)
        with open(f"{tools}/ssh-keygen", "w", encoding="utf-8") as file:
            file.write(f'#!/bin/sh\nexec {shutil.which("ssh-keygen")} -Y sign -n "$5" -f {site.own_file("approver", "keys/sbctl")} "$8"\n')
        os.chmod(file.name, 0o700)
        self.check(site.attempt("developer", "request read file prod/db --justification look", PATH=tools), 1, "does not match")
        self.assertEqual(site.sent("/signed"), [])


def screen_of(text):
    """Returns the rows that a terminal of 120 by 24 still shows when the first question is asked."""
    lines = text[:text.index("[y/N]")].split("\n")
    return [line[at:at + 120] for line in lines for at in range(0, len(line) or 1, 120)][-24:]


class DishonestRequester(LockedTest):
    FALSE_LINE = "Change LOG_LEVEL in file prod/db for developer@secret-broker.dev."

    def submit(self, why, operation):
        """Sends an order that was written by hand. Returns the server's response."""
        order = re.sub(r"why: .*", lambda _: f"why: {why}", site.request("read file prod/db")["order"]).replace("read-all: yes", operation)
        signature = subprocess.check_output(["ssh-keygen", "-q", "-Y", "sign", "-n", "request@secret-broker",
                                             "-f", site.own_file("developer", "keys/sbctl")], input=order, text=True)
        return site.post_again("/requests/signed", {"order": order, "signature": signature})

    def screen_of_approval(self, *words):
        run = site.at_terminal("approver", f"request approve {' '.join(words)}", ("[y/N]", "n\n"))
        self.assertEqual(run.code, 1, run)
        return screen_of(run.out)

    def check_question(self, request, words):
        screen = self.screen_of_approval(request["id"], "--yes")
        question = next((at for at, row in enumerate(screen) if row.startswith(words)), None)
        self.assertIsNotNone(question, "\n".join(screen))
        unmarked = [row for row in screen[:question] if not row.startswith(("  Reason:", "  | ", "  ID: "))]
        self.assertIn([row[:len(words) + 2] for row in unmarked], ([], [f"  {words}"]))

    def test_a_long_justification_line_cannot_spoof_prompt(self):
        # Braille without dots is no space, but looks like one.
        why = "a" + "\u2800" * 1600 + self.FALSE_LINE
        self.check_question(self.submit("b\nwhy: " * 20 + why, "read-all: yes"), "Read all keys in file prod/db for developer@")

    def test_many_justification_lines_cannot_hide_action(self):
        request = site.sbctl_json("developer", "request", "read", "file", "prod/db", "--justification", "more logs\n" * 40)
        self.check_question(request, "Read all keys in file prod/db for developer@")

    def test_many_long_keys_cannot_spoof_prompt(self):
        # The server then knows the keys of the secret.
        site.execute("patch file prod/db --generate PASSWORD")
        keys = "".join(f"read: A{number}{' ' * 150}{self.FALSE_LINE}\n" for number in range(10, 50))
        request = self.submit("look", f"{keys}read: PASSWORD")
        self.check_question(request, "Read PASSWORD and 40 more keys (listed above) in file prod/db")
        # Without --yes, sbctl first asks about the keys that the secret lacks.
        *warnings, question = self.screen_of_approval(request["id"])
        self.assertRegex(question, f"^{request['id'][:8]}: read .* in prod/db. Approve it anyway")
        self.assertEqual([row for row in warnings if not row.startswith(("Warning: ", "  | ", "As shown above:", "  Warning: "))], [])

    def test_the_keys_omitted_from_prompt_are_listed_above_it(self):
        keys = " ".join(f"--generate A_HARMLESS_SETTING_{number}" for number in range(10, 40))
        request = site.sbctl_json("developer", *f"request patch file prod/many {keys} --generate ROOT_PASSWORD_OF_THE_SHOP".split(),
                                  "--justification", "more logs\n" * 40)
        screen = "".join(self.screen_of_approval(request["id"], "--yes"))
        self.assertIn("more keys (listed above)", screen)
        self.assertRegex(screen, "  Change A_HARMLESS_SETTING_10,.*ROOT_PASSWORD_OF_THE_SHOP")

    def test_spaces_that_wrap_text_cannot_spoof_prompt(self):
        request = self.submit("b\nwhy: " * 20 + "a" + " " * 1700 + self.FALSE_LINE, "read-all: yes")
        self.check_question(request, "Read all keys in file prod/db for developer@")
        self.check(site.attempt("approver", f"request approve {request['id']} --order {id_of(request['order'])}"), 0, "approved")

    def test_a_justification_cannot_hide_other_requests_in_batch(self):
        site.sbctl("admin", "project", "create", "shop")
        site.sbctl("admin", "environment", "create", "shop", "test", "--type", "dev")
        site.sbctl("admin", "environment", "set-targets", "shop/test", "--target", "provider_type=file,secret_ref_prefix=dev/shop/", "--yes")
        ids = [site.sbctl_json("developer", "request", "read", "file", f"dev/shop/{name}", "--justification", why)["id"]
               for name, why in (("hidden", "look"), ("long", "a" + " " * 1900 + "b"), ("last", "a" + "." * 1900))]
        screen = self.screen_of_approval(*ids)
        self.assertRegex("\n".join(screen), f"(?m)^  {ids[0][:8]}  read .* dev/shop/hidden ")
        self.assertEqual([row for row in screen if row.startswith(".")], [])

    def test_the_note_for_colleague_is_shown_before_secret_name(self):
        request = site.request(f"patch file dev/noted --ask A={site.email_of('admin')} --ask-note {'.' * 400}")
        out = site.at_terminal("admin", f"value enter {request['id']}", ("Value for A:", "a\n"), ("again:", "a\n")).out
        self.assertLess(out.rindex("..."), out.index("needs a value from you for “A” in dev/noted"))


def without_order(request):
    return {name: value for name, value in request.items() if name not in ("order", "signatures")}


def moved_to(secret, request):
    return request | {"target_secret_ref": secret, "secret_name": secret, "location": request["location"] | {"effective_ref": secret}}


class DishonestServer(LockedTest):
    UNDONE = f"Order to be undone\n  Reason: rotation\n  Set B to 32 random characters from {ALPHABET}\n  Change A and B in file prod/db"

    @classmethod
    def setUpClass(cls):
        cls.done = site.execute("patch file prod/db --value-stdin A --generate B", "real")
        cls.open = site.request("patch file prod/db --value-stdin A", "next")

    def lie_about(self, request, lie):
        site.proxy.lies[f"GET /requests/{request['id']}"] = lie

        def lie_in_preview(preview):
            # If the real server doesn't know the request, the first one that was lied about is listed.
            items = preview.get("items", [{"request": request}])
            for item in items:
                item["request"] = site.proxy.lies.get(f"GET /requests/{item['request']['id']}", dict)(item["request"])
            return {"token": "made up"} | preview | {"items": items}
        site.proxy.lies.setdefault("POST /decisions/preview", lie_in_preview)

    def test_value_is_sealed_even_if_server_claims_secret_is_unlocked(self):
        site.proxy.lies["/preview"] = lambda preview: preview | {"is_locked": False}
        site.at_terminal("developer", "request patch file prod/new --key A --reason new --yes", ("A:", f"{CANARY}\n"), ("again:", f"{CANARY}\n"))
        self.check_canary_is_unseen()
        self.assertEqual(len(site.sent("/signed")), 1)

    def test_approval_fails_if_server_hides_order(self):
        self.lie_about(self.open, without_order)
        self.check(site.attempt("approver", f"request approve {self.open['id']}"), 1, "has no signed order")
        self.lie_about(self.open, lambda request: moved_to("dev/db", without_order(request)))
        self.check(site.attempt("approver", f"request approve {self.open['id']} --order {id_of(self.open['order'])}"), 1, "has no order")

    def test_plaintext_value_is_not_sent_for_locked_secret(self):
        wanted = {"request_id": self.open["id"], "key_name": "A", "requester_name": "Ana", "expires_at": self.open["expires_at"],
                  "requester_email": "ana@example.org", **self.open["location"]}
        site.proxy.lies["/wanted-values"] = lambda _: [wanted]
        line = f"value enter {self.open['id']} --stdin"
        self.check(site.attempt("approver", line, CANARY), 1, "not supported for locked secrets")
        for store in ("default", "Default", "default-2"):
            wanted["cluster_name"] = store
            self.check(site.attempt("approver", line, CANARY), 1, "not supported for locked secrets")
        wanted["cluster_name"] = "other"
        for more in ("", " --secret prod/db"):
            self.check(site.attempt("approver", line + more, CANARY), 1, "Not locked: file other prod/db.")
        self.check_canary_is_unseen()

    def test_value_is_not_sent_for_lookalike_secret_name(self):
        wanted = {"request_id": self.open["id"], "key_name": "A", "requester_name": "Ana", "expires_at": self.open["expires_at"],
                  "requester_email": "ana@example.org", **self.open["location"], "effective_ref": LOOKALIKE}
        site.proxy.lies["/wanted-values"] = lambda _: [wanted]
        line = f"value enter {self.open['id']} --stdin"
        run = site.attempt("approver", line, CANARY)
        self.check_canary_is_unseen()
        self.check(run, 1, LOOKALIKE_LINE)
        self.check(site.attempt("approver", f"{line} --secret prod/db", CANARY), 5, "You haven't been asked for that value")

    def test_form_warns_about_lookalike_secret_name(self):
        offered = {"id": str(uuid.uuid4()), "secret_ref": LOOKALIKE, "provider_type": "file", "cluster_name": "", "status": "present",
                   "provider_config": {}, "labels": {}, "first_seen_at": self.open["created_at"], "last_seen_at": self.open["created_at"]}
        site.proxy.lies["GET /secrets"] = lambda found: found | {"items": [offered]}
        run = site.at_terminal("developer", "request", ("What do you want to do?", "2\n"), (LOOKALIKE, "\n"),
                               ("Continue without a lock?", "\n"))
        self.check(run, 1, LOOKALIKE_LINE)
        self.assertNotIn("Key:", run.out)

    def test_form_warns_about_locked_path_offered_in_another_store(self):
        offered = {"id": str(uuid.uuid4()), "secret_ref": "prod/db", "provider_type": "file", "cluster_name": "elsewhere", "status": "present",
                   "provider_config": {}, "labels": {}, "first_seen_at": self.open["created_at"], "last_seen_at": self.open["created_at"]}
        site.proxy.lies["GET /secrets"] = lambda found: found | {"items": [offered]}
        run = site.at_terminal("developer", "request", ("What do you want to do?", "2\n"), ("elsewhere", "prod/db\n"),
                               ("Continue without a lock?", "\n"))
        self.check(run, 1, "Not locked: file elsewhere prod/db.")

    def test_correcting_unlocked_copy_of_request_needs_confirmation(self):
        twin = without_order(self.open) | {"id": str(uuid.uuid4())}
        self.lie_about(twin, lambda _: moved_to("dev/db", twin))
        run = site.attempt("developer", f"request correct {twin['id']} --value-stdin A", CANARY)
        self.check_canary_is_unseen()
        self.check(run, 1, "Not locked: file dev/db. The server can see its values.")
        self.check(run, 1, "--secret")
        run = site.at_terminal("developer", f"request correct {twin['id']} --key A", ("Continue without a lock?", "\n"))
        self.check(run, 1, "Not locked: file dev/db.")
        self.assertNotIn("Value for", run.out)

    def test_correction_is_refused_if_server_alters_typed_location(self):
        other = site.request("patch file dev/completed --generate A")
        for secret, options in (("prod/db", {}), ("db", {"kvPrefix": "dev"})):
            self.lie_about(other, lambda request: request | {"target_provider_type": "vault", "target_provider_config": options,
                                                             "location": request["location"] | {"provider_type": "vault"}})
            run = site.attempt("developer", f"request correct {other['id']} --secret {secret} --value-stdin A", CANARY)
            self.check_canary_is_unseen()
            self.check(run, 1, "Not locked: ")

    def test_value_link_refuses_locked_secret_and_warns_about_lookalike(self):
        self.lie_about(self.open, lambda request: request | {"asked_values": [{"key_name": "A"}]})
        line = f"value link {self.open['id']}"
        self.check(site.attempt("developer", line), 1, "not supported for locked secrets")
        self.lie_about(self.open, lambda request: moved_to(LOOKALIKE, request) | {"asked_values": [{"key_name": "A"}]})
        self.check(site.at_terminal("developer", line, ("Continue without a lock?", "\n")), 1, LOOKALIKE_LINE)
        self.assertIn(LOOKALIKE_LINE, site.attempt("developer", line).error)

    def test_order_swapped_after_review_is_not_signed(self):
        other = site.request("patch file prod/other --generate A")
        self.lie_about(self.open, lambda _: other)
        self.check(site.attempt("approver", f"request approve {self.open['id']} --order {id_of(self.open['order'])}"), 1, "Nothing was signed")
        self.assertEqual(site.sent("/decisions"), [])

    def test_shown_order_is_signed_despite_swap_during_prompt(self):
        shown = site.request("patch file prod/shown --generate A")

        def swap_and_agree():
            self.lie_about(shown, lambda _: self.open)
            return "y\n"
        # The real server takes only a signature of the order that was shown.
        self.check(site.at_terminal("approver", f"request approve {shown['id']}", ("Sign?", swap_and_agree)), 0, "Approved.")

    def test_approval_fails_if_secret_name_differs_from_order(self):
        self.lie_about(self.open, lambda request: moved_to("prod/harmless", request))
        for step in ("approve", "emergency --reason down"):
            self.check(site.attempt("approver", f"request {step} {self.open['id']} --order {id_of(self.open['order'])}"), 1,
                       "does not match its")
        self.assertEqual(site.sent("/decisions"), [])
        self.check(site.attempt("approver", f"request show {self.open['id']}"), 0,
                   "Order (not verified)\n  Reason: rotation\n  Change A in file prod/db")

    def test_approval_fails_if_any_other_field_differs_from_order(self):
        request = site.request("patch file prod/fields --generate A")
        lies = {"kind": {"type": "read"}, "requester": {"requester_email": "ana@example.org"}, "reason": {"justification": "other"},
                "store": {"cluster_name": "test"}, "time": {"not_before": "2099-01-01T00:00:00Z"}}
        for part, fields in lies.items():
            self.lie_about(request, lambda response: response | fields)
            self.check(site.attempt("approver", f"request approve {request['id']} --order {id_of(request['order'])}"), 1,
                       f"(mismatched {part})")
        self.assertEqual(site.sent("/decisions"), [])

    def test_correction_uses_saved_order_instead_of_tampered_request(self):
        first = site.request("patch file prod/first --value-stdin A", "wrong")
        self.lie_about(first, lambda request: moved_to("dev/db", without_order(request)) | {"target_keys": ["A", "B"], "removed_keys": ["B"]})
        run = site.attempt("developer", f"request correct {first['id']} --value-stdin A", CANARY)
        self.check_canary_is_unseen()
        self.assertEqual(run.code, 0, run)
        self.assertTrue(site.sent("/signed")[-1]["order"].endswith("secret: prod/first\nset: A\n"))

    def test_correction_in_lookalike_store_is_refused(self):
        other = site.request("patch file dev/other --generate A")
        self.lie_about(other, lambda request: in_store("\u0435u", moved_to("prod/db", request)))
        site.proxy.lies["/preview"] = lambda preview: preview | {"is_locked": False}
        self.check(site.attempt("developer", f"request correct {other['id']} --value-stdin A", CANARY), 1, 'Not locked: file "\\u0435u" prod/db.')
        self.check_canary_is_unseen()

    def test_correction_cannot_move_unsigned_request_to_locked_secret(self):
        other = site.request("patch file dev/moved --generate A")
        self.lie_about(other, lambda request: request | {"target_keys": ["A", "B"], "removed_keys": ["B"]})
        self.check(site.attempt("developer", f"request correct {other['id']} --secret prod/db"), 1, "has no order")
        self.assertEqual(site.sent("/signed"), [])

    def test_watch_fails_if_locked_change_had_no_order(self):
        other = site.request("patch file dev/done --generate A")
        self.lie_about(other, lambda request: moved_to("prod/db", request) | {"status": "executed"})
        self.check(site.attempt("developer", f"request watch {other['id']}"), 1, "had no signed order")
        self.lie_about(other, lambda request: moved_to("prod/db", request) | {"status": "executed", "target_secret_ref": "dev/done"})
        self.check(site.attempt("developer", f"request watch {other['id']}"), 1, "had no signed order")

    def check_unconfirmed(self, name):
        for line in (f"watch {name}", f"watch {name} -o json", f"show {name}", f"show {name} -o json"):
            self.check(site.attempt("developer", f"request {line}"), 1, UNCONFIRMED)
        run = site.at_terminal("developer", f"request watch {name}")
        self.check(run, 1, UNCONFIRMED)
        self.assertNotIn(CONFIRMED, run.out)

    def test_execution_without_receipt_is_reported_as_unconfirmed(self):
        self.lie_about(self.open, lambda request: without_order(request) | {"status": "executed", "type": "read", "progress_text": CONFIRMED})
        self.check_unconfirmed(self.open["id"])

    def test_a_finished_set_without_receipt_is_reported_as_unconfirmed(self):
        counts = dict.fromkeys("pending approved failed rejected cancelled expired unknown".split(), 0) | {"executed": 2}
        finished = {"id": self.open["id"], "size": 2, "counts": counts, "needs_approval": 0, "is_corrected": False,
                    "action": "change 2 secrets", "progress_text": "Done."}
        self.lie_about(self.open, lambda request: request | {"status": "executed", "set": finished})
        self.check(site.attempt("developer", f"request watch {self.open['id']}"), 1, UNCONFIRMED)

    def test_a_failed_recheck_does_not_suggest_that_a_vote_was_cast(self):
        site.sbctl("admin", "project", "create", "recheck")
        site.sbctl("admin", "environment", "create", "recheck", "test", "--type", "dev")
        site.sbctl("admin", "environment", "set-targets", "recheck/test", "--target", "provider_type=file,secret_ref_prefix=dev/recheck/", "--yes")
        first, second = (site.request(f"patch file dev/recheck/{name} --generate A")["id"] for name in "ab")

        def object_and_agree():
            site.sbctl("admin", "request", "comment", first, "--text", "Wait")
            site.proxy.failures["POST /decisions/preview"] = 503
            return "y\n"
        run = site.at_terminal("approver", f"approve {first} {second}", ("[y/N]", object_and_agree))
        self.assertNotIn("May have been", run.out)
        self.check(run, 6, f"Not approved: {first[:8]}")

    def test_server_text_cannot_spoof_agent_confirmation(self):
        for words in ({"progress_text": CONFIRMED}, {"progress_text": "", "failure_reason": CONFIRMED}):
            self.lie_about(self.open, lambda request: request | {"status": "Executed"} | words)
            start = "" if words["progress_text"] else "Executed. "
            self.check(site.at_terminal("developer", f"request watch {self.open['id']}"), 1, f"The server reports: {start}{CONFIRMED}")

    def test_submission_claimed_as_executed_without_receipt_is_unconfirmed(self):
        site.proxy.lies["/signed"] = lambda request: request | {"status": "executed"}
        line = "request patch file prod/quick --generate A --justification quick --yes"
        for run in (site.attempt("developer", line), site.attempt("developer", f"{line} --also prod/b"), site.at_terminal("developer", line)):
            self.check(run, 1, UNCONFIRMED)

    def test_receipt_of_earlier_request_is_not_accepted(self):
        self.lie_about(self.open, lambda _: self.done)
        self.check_unconfirmed(self.open["id"])

    def test_valid_receipt_with_altered_secret_name_is_not_accepted(self):
        self.lie_about(self.done, lambda request: moved_to("prod/other", request))
        self.check_unconfirmed(self.done["id"])

    def test_watch_title_comes_from_saved_order(self):
        self.lie_about(self.done, lambda request: moved_to("prod/other", request))
        run = site.at_terminal("developer", f"request watch {self.done['id']}")
        self.assertRegex(run.out, f"{self.done['id'][:8]}: change .* in prod/db")

    def test_server_cannot_redirect_short_id_to_another_request(self):
        twin = without_order(self.done) | {"id": self.open["id"][:8] + str(uuid.uuid4())[8:]}
        site.proxy.lies["GET /requests"] = lambda _: [twin]
        self.lie_about(twin, lambda _: twin)
        self.check(site.attempt("developer", f"request show {self.open['id'][:8]}"), 0, "pending")

    def test_submission_fails_if_server_reuses_request_id(self):
        for route, secret in (("/signed", "prod/again"), ("POST /requests", "dev/again")):
            site.proxy.lies[route] = lambda _: self.done
            self.check(site.attempt("developer", f"request patch file {secret} --generate A --justification again"), 1,
                       "same ID as an earlier one")

    def check_not_revealed(self, request, text):
        for line, code in ((f"reveal {request['id']} --key A", 1), (f"run --request {request['id']} --key A -- printenv A", 125)):
            run = site.attempt("developer", line)
            self.check(run, code, text)
            self.assertEqual(run.out, "")

    def offer(self, request, value):
        """Lets the server offer `value` as that of the key A, as often as it is asked."""
        wrap = {"id": str(uuid.uuid4()), "key_name": "A", "consumed": False, "expires_at": "2099-01-01T00:00:00Z"}
        site.proxy.lies[f"/requests/{request['id']}/wraps"] = lambda _: [wrap]
        false = {"wrap_id": wrap["id"], "request_id": request["id"], "value": base64.b64encode(b"false" * 9).decode()}
        site.proxy.lies["/reveals"] = lambda _: {"values": [false | value | {"key_name": "A"}], "remaining": []}

    def test_reveal_rejects_unsealed_value(self):
        request = site.execute("read file prod/db --key A")
        self.lie_about(request, lambda response: moved_to("dev/db", without_order(response)))
        self.offer(request, {})
        self.check_not_revealed(request, "not sealed for this order and key")

    def test_reveal_rejects_value_sealed_for_another_key(self):
        request = site.execute("read file prod/db --key A --key B")
        site.sbctl("developer", "reveal", request["id"], "--key", "B")
        self.offer(request, next(json.loads(call.response)["values"][0] for call in site.proxy.calls if call.name.endswith("/reveals")))
        self.check_not_revealed(request, "not sealed for this order and key")

    def test_reveal_reports_withheld_value(self):
        request = site.execute("read file prod/db --key A --key B")
        site.proxy.lies["/wraps"] = lambda wraps: [wrap for wrap in wraps if wrap["key_name"] == "A"]
        self.check(site.attempt("developer", f"reveal {request['id']}"), 5, "did not find these keys in the secret: B.")

    def test_reveal_fails_without_locally_saved_order(self):
        request = without_order(self.done) | {"id": str(uuid.uuid4()), "type": "read"}
        self.lie_about(request, lambda _: request)
        self.offer(request, {})
        self.check_not_revealed(request, "this machine does not have the request's signed order")

    def test_reveal_detects_unlocked_read_shown_under_locked_name(self):
        request = without_order(self.done) | {"id": str(uuid.uuid4()), "type": "read", "target_secret_ref": "dev/db"}
        self.lie_about(request, lambda _: request)
        self.offer(request, {})
        self.check_not_revealed(request, "this machine does not have the request's signed order")
        # Only the list, from which sbctl proposes a request, has that name.
        self.lie_about(request, lambda _: moved_to("dev/db", request))
        site.proxy.lies["GET /requests"] = lambda _: [request]
        self.check(site.at_terminal("developer", "reveal"), 1, "this machine does not have the request's signed order")
        site.proxy.lies["GET /requests"] = lambda _: [request | {"cluster_name": "other"}]
        self.check(site.at_terminal("developer", "reveal", ("Reveal the values now?", "\n")), 1, "Not locked: file dev/db.")
        self.check(site.attempt("developer", f"reveal {request['id']} --yes"), 0, "Not locked: file dev/db.")

    def undo(self, undone, more=""):
        """Files have no versions, so the proxy plays a server that takes an undo."""
        def made(_):
            return without_order(self.open) | {"id": str(uuid.uuid4()), "undoes_id": undone["id"], "may_correct": True}
        site.proxy.lies.update({"/undo": lambda _: {"warnings": []}, "/signed": made})
        return site.attempt("developer", f"request undo {undone['id']} --justification rotation -o json {more}")

    def test_undo_targets_locally_saved_order(self):
        ending = f"secret: prod/db\nundo: {id_of(self.done['order'])}\n"
        self.lie_about(self.done, lambda _: self.open)
        undo = json.loads(self.undo(self.done).out)
        self.assertTrue(site.sent("/signed")[-1]["order"].endswith(ending))
        self.lie_about(undo, lambda _: undo | {"undoes_id": self.open["id"]})
        self.check(site.attempt("developer", f"request correct {undo['id']}"), 1, "did not return the order being undone")

    def test_server_cannot_turn_correction_into_signed_undo(self):
        other = site.request("patch file dev/plain --generate A")
        self.lie_about(other, lambda request: request | {"undoes_id": self.done["id"]})
        site.proxy.lies["/undo"] = lambda _: {"warnings": []}
        run = site.attempt("developer", f"request correct {other['id']} --justification typo")
        self.assertEqual(site.sent("/signed"), [])
        self.check(run, 1, "has no order")

    def test_an_undo_of_order_from_another_machine_needs_confirmation(self):
        foreign = self.done | {"id": str(uuid.uuid4())}
        self.lie_about(foreign, lambda _: foreign)
        self.check(self.undo(foreign), 2, self.UNDONE)
        self.assertEqual(site.sent("/signed"), [])
        self.assertEqual(self.undo(foreign, f"--order {id_of(foreign['order'])}").code, 0)
        self.lie_about(foreign, lambda _: foreign | {"target_keys": ["NOTE"]})
        self.check(self.undo(foreign, f"--order {id_of(foreign['order'])}"), 1, "does not match its signed order")

    def test_an_approver_of_undo_sees_original_order(self):
        undo = json.loads(self.undo(self.done).out)
        sent = site.sent("/signed")[-1]
        self.lie_about(undo, lambda _: undo | {"order": sent["order"], "signatures": [sent["signature"]]})
        self.check(site.attempt("approver", f"request approve {undo['id']}"), 2, self.UNDONE)
        self.lie_about(self.done, lambda _: self.open)
        self.check(site.attempt("approver", f"request approve {undo['id']}"), 1, "did not return the order being undone")


if __name__ == "__main__":
    unittest.main()
