#!/usr/bin/env python3
"""Types docs/locked.md and its reference with a real OpenBao: makes keys, locks a location, changes, reads, undoes, and removes a leaver."""

import os
import pty
import re
import select
import shlex
import tempfile
import time
import unittest
from pathlib import Path

from broker import Broker
from harness import BIN, BUILD, DEADLINE_SECONDS, SOURCE, wait_for
from openbao import OpenBao, program

PAGE = "".join(Path(SOURCE, "docs", name).read_text(encoding="utf-8") for name in ("locked.md", "reference/locked.md"))
COMMANDS = re.findall(r"^    (\S.*)", re.sub(r"(?s)```.*?```", "", PAGE), re.M)
CARL, ANA = "developer", "approver"
REPLIES = {"passphrase": "", "[y/N]": "y", "Value for PASSWORD": "the-new-one", "Repeat": "the-new-one"}


class LockedSecretsManual(unittest.TestCase):
    def setUp(self):
        place = tempfile.TemporaryDirectory(prefix="locked-")
        self.addCleanup(place.cleanup)
        self.folder, self.typed = place.name, set()
        os.makedirs(f"{self.folder}/bao")
        self.bao = OpenBao(program(f"{BUILD}/tests"), f"{self.folder}/bao")
        self.addCleanup(self.bao.stop)
        self.bao.must("POST", "sys/mounts/kv", {"type": "kv", "options": {"version": "2"}})
        wait_for(lambda: self.bao.call("POST", "kv/data/prod/db", {"data": {"PASSWORD": "the-old-one"}})[0] == 200, "the mount works")
        self.broker = Broker(self.folder, "vault")
        self.addCleanup(self.broker.stop)
        self.words = {"/var/lib/secret-broker-agent": self.folder, "/etc/secret-broker": self.folder,
                      "carl@example.org": self.broker.users[CARL]["email"], "ana@example.org": self.broker.users[ANA]["email"]}

    def here(self, text):
        for word, own in self.words.items():
            text = text.replace(word, own)
        return text

    def command(self, beginning):
        line, = (line for line in COMMANDS if line.startswith(beginning))
        self.typed.add(line)
        return self.here(line)

    def type(self, person, beginning, code=0, when_requested=None):
        """Runs the page's command at a terminal, answers its questions, and returns what it has shown.

        `when_requested` is called once, while the command waits for its request.
        """
        home = f"{self.folder}/{person}"
        child, terminal = pty.fork()
        line = self.command(beginning)
        if child == 0:
            os.chdir(self.folder)
            os.execve("/bin/sh", ["sh", "-c", line], {"PATH": f"{BIN}:/usr/bin:/bin", "HOME": home, "XDG_RUNTIME_DIR": home,
                                                      "SB_SERVER": self.broker.url, "LANG": "C.UTF-8", "NO_COLOR": "1"})
        shown = ""
        try:
            while select.select([terminal], [], [], DEADLINE_SECONDS)[0]:
                shown += os.read(terminal, 65536).decode(errors="replace")
                if when_requested and "Requested " in shown:
                    when_requested()
                    when_requested = None
                last = shown.rsplit("\n", 1)[-1]
                if last.endswith(" "):
                    os.write(terminal, "".join([f"{reply}\n" for question, reply in REPLIES.items() if question in last][:1]).encode())
        except OSError:
            pass  # The command has closed the terminal.
        os.close(terminal)
        print(f"{person}$ {line}\n{shown}")
        self.assertEqual(os.waitstatus_to_exitcode(os.waitpid(child, 0)[1]), code)
        return shown

    def follow(self, person, beginning):
        """Types a command, and compares the output below it in the page, where “…” stands for any text."""
        output = " ".join(self.type(person, beginning).split())
        shown = re.search(rf"(?m)^    {re.escape(beginning)}.*\n\n```text\n((?s:.*?))```", PAGE)[1]
        for line in shown.replace("ssh-ed25519 AAAA…", "ssh-ed25519 …").replace("d68d11b5", "…").splitlines():
            self.assertRegex(output, ".*".join(map(re.escape, " ".join(self.here(line).split()).split("…"))))
        return output

    def newest(self):
        return self.broker.call(CARL, "GET /requests")[0]

    def approve(self):
        self.words["d68d11b5"] = self.newest()["id"][:8]
        self.type(ANA, "sbctl approve")

    def stored(self):
        return self.bao.must("GET", "kv/data/prod/db")["data"]["data"]["PASSWORD"]

    def start_agent(self):
        agent, _ = self.broker.start_agent("agent", shlex.split(self.command("ExecStart=/usr/bin/sb-agent"))[1:], {
            "SB_CP_ENDPOINT": self.broker.url, "SB_INSECURE_TRANSPORT": "true", "SB_IDENTITY_FILE": f"{self.folder}/identity.json",
            "SB_AGENT_PRIVATE_KEY_FILE": f"{self.folder}/agent.key", "SB_LOCAL_ADDR": "127.0.0.1:0", "SB_CLUSTER_NAME": "eu", **self.bao.settings()})
        return agent

    def test_documented_commands_for_locked_secrets_work(self):
        carl, ana = (re.search(r"ssh-ed25519 \S+", self.follow(person, "sbctl key create"))[0] for person in (CARL, ANA))
        self.words["B6N8…HHw="] = self.type("admin", "sb-agent --print-key").split()[-1]
        self.words["ssh-ed25519 AAAA…"] = ana
        lock = self.here(re.search("```yaml\n(.*?)```", PAGE, re.S)[1]).replace(ana, carl, 1)
        with open(f"{self.folder}/lock.yaml", "w", encoding="utf-8") as file:
            file.write(lock)
        self.broker.sbctl("admin", "agent", "create", "first", "--provider", "vault", "--store", "eu",
                          "--identity-file", f"{self.folder}/identity.json")
        agent = self.start_agent()
        wait_for(lambda: any("last_discovery_at" in store for store in self.broker.call("admin", "GET /stores")), "the store is discovered")
        # An order has whole seconds, and must be younger than the journal.
        time.sleep(1)
        for person in (CARL, ANA):
            self.follow(person, "sbctl lock add")

        self.follow(CARL, "sbctl change")
        change = self.words["d68d11b5"] = self.newest()["id"][:8]
        self.follow(ANA, "sbctl approve")
        self.follow(CARL, "sbctl request watch")
        self.assertEqual(self.stored(), "the-new-one")
        self.assertIn("PASSWORD=the-new-one", self.type(CARL, "sbctl read", when_requested=self.approve))
        self.words["d68d11b5"] = change
        self.type(CARL, "sbctl request undo")
        self.approve()
        self.assertIn("Executed and confirmed by the agent.", self.type(CARL, "sbctl request watch"))
        self.assertEqual(self.stored(), "the-old-one")
        for beginning in ("jq -sj 'map(select(.type == \"begun\"))[-1].order", "jq -sj 'map(select(.type == \"begun\"))[-1].sig", "echo"):
            self.type("admin", beginning)
        self.follow("admin", "ssh-keygen -Y verify")

        # Ana leaves after she has signed, and before the agent gets to the order.
        self.type(CARL, "sbctl change")
        self.words["d68d11b5"] = self.newest()["id"][:8]
        agent.terminate()
        agent.wait()
        self.type(ANA, "sbctl approve")
        with open(f"{self.folder}/lock.yaml", "w", encoding="utf-8") as file:
            file.write(re.sub(r".*: \[" + re.escape(ana) + r"\]\n", "", lock).replace(self.words["ana@example.org"], self.words["carl@example.org"]))
        self.start_agent()
        self.assertIn("0 of the 1 valid approvals", " ".join(self.type(CARL, "sbctl request watch", 1).split()))
        self.assertEqual((self.stored(), self.typed), ("the-old-one", set(COMMANDS)))


if __name__ == "__main__":
    unittest.main(verbosity=2)
