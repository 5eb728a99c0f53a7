"""Reads recipes from the manual, types them at a terminal against a real server and agent, and compares what they print.

A recipe is commands and, optionally, their output. A page writes a recipe in one of these forms:

- A fence `sh` has only commands. A fence `text` on the very next line has their output.
- In an indented block, a line that begins with `$ ` is a command, and the lines up to the next `$ ` are its output. A command goes
  on after a line that ends with a backslash. Each command is a recipe of its own.
- An indented block without `$ `, after an empty line, has only commands.

The prose says who types a recipe ("Ben approves:"), and the test names that person. Without a name, it is Ada, the administrator.

Each shown line must be a whole line of the real output, in the same order. The page may leave lines out. Within a line:

- `…` stands for any text, and spaces stand for any number of spaces.
- An ID (8 hexadecimal digits, or a UUID) stands for any ID. Later commands get the real ID where the page repeats its own.
- A date, a time of day, and an age such as `4 min ago` stand for any other.
- `[y/N] y` at the end answers that question with yes. `[y/N]` alone answers with no.

The build finds each file tests/e2e/pages/test_page_*.py. A test of a page looks like this:

    class Requests(PageTest):
        def test_documented_commands_work(self):
            self.open_site(ben="approver", dora="developer")
            self.add_store({"shop/prod/db": {"PASSWORD": "old"}}, provider="vault", name="eu")
            change, approve = recipes_of("requests", "A change")
            self.follow(change, "dora", typed_answers=[("PASSWORD: ", "new"), ("PASSWORD again: ", "new")])
            self.follow(approve, "ben")
            self.follow_section("requests", "Waiting", "dora")
            self.assertEqual(self.stored("shop/prod/db"), {"PASSWORD": "new"})
"""

import collections
import fcntl
import json
import os
import pty
import re
import select
import struct
import subprocess
import termios
import textwrap

from harness import BIN, DEADLINE_SECONDS, SOURCE, wait_for
from programs import ProgramTest, unwrapped

PASSWORD = "a long enough password"
# PASSWORD at the lowest cost of Argon2id. The real cost would take a third of a test's time.
CHEAP_HASH = "$argon2id$v=19$m=8,t=1,p=1$/V/t0dVlB2sxJsJiDxWwvQ$zJPf70OIKEO4wEYQxh4+Mcfw9evXMzLjZp9nVLriSHU"
FAKE_VAULT = os.environ.get("SB_FAKE_VAULT", f"{BIN}/../tests/sb_fake_vault")
COLUMNS = 130
QUESTION = "[y/N]"

ID = r"\b[0-9a-f]{8}(?:(?:-[0-9a-f]{4}){3}-[0-9a-f]{12})?\b"
TIME = (r"\b\d{4}-\d\d-\d\d(?:[T ]\d\d:\d\d(?::\d\d(?:\.\d+)?)?(?:Z|[+-]\d\d:\d\d)?)?|\b\d\d:\d\d(?::\d\d)?\b"
        r"|\b\d+ (?:s|min|h|d|seconds?|minutes?|hours?|days?) ago\b|\bjust now\b")

# `commands` is a script. `shown` is a list of lines.
Recipe = collections.namedtuple("Recipe", "commands shown")


def section_of(page, heading):
    """Returns the text from a heading of docs/PAGE.md to the next one of any level. The README is the page `../README`."""
    with open(f"{SOURCE}/docs/{page}.md", encoding="utf-8") as file:
        return re.search(rf"^#+ {re.escape(heading)}\n(.*?)(?=^##|\Z)", file.read(), re.M | re.S).group(1)


def blocks_of(page, heading, language="sh"):
    return re.findall(rf"^```{language}\n(.*?)^```", section_of(page, heading), re.M | re.S)


def recipes_of(page, heading):
    """Returns the recipes of a section, in their order."""
    blocks = (r"^```sh\n(?P<commands>(?s:.*?))^```\n(?:```text\n(?P<shown>(?s:.*?))^```\n)?|^```(?s:.*?)^```\n"
              r"|^\n(?P<indented>(?: {4}.*\n|\n(?= {4}))+)")
    recipes = []
    for block in re.finditer(blocks, section_of(page, heading), re.M):
        indented = textwrap.dedent(block["indented"] or "")
        if block["commands"]:
            recipes.append(Recipe(block["commands"], (block["shown"] or "").splitlines()))
        elif indented.startswith("$ "):
            for command, shown in re.findall(r"(?m)^\$ ((?:.*\\\n)*.*\n)((?:(?!\$ ).*\n)*)", indented):
                recipes.append(Recipe(command, shown.splitlines()))
        elif indented:
            recipes.append(Recipe(indented, []))
    return recipes


def pattern_of(line):
    """Returns a regular expression for a shown line, with a group for each ID."""
    wildcards = {"id": f"({ID})", "time": f"(?:{TIME})", "any": ".*", "spaces": " +"}
    parts = re.finditer(f"(?P<id>{ID})|(?P<time>{TIME})|(?P<any>…)|(?P<spaces> +)|.", line.strip())
    return "(?m)^ *" + "".join(wildcards.get(part.lastgroup) or re.escape(part.group()) for part in parts) + " *$"


def assert_shows(lines, output):
    """Fails unless `output` has the lines of a page. Returns the real IDs by those of the page."""
    if not lines:
        raise AssertionError("The page shows no output.")
    ids, position = {}, 0
    for line in (line for line in lines if line.strip() not in ("", "…")):
        found = re.compile(pattern_of(line)).search(output, position)
        if not found:
            raise AssertionError(f"The page shows:\n{line}\nThe commands print:\n{output}")
        ids.update(zip(re.findall(ID, line), found.groups()))
        position = found.end()
    return ids


class PageTest(ProgramTest):
    """A person is a first name, such as `ben` for ben@example.org. All people share the directory `self.desk`."""

    def open_site(self, **roles):
        """Starts a server, and logs in Ada and the named people. Each gets the role after the name, or none for an empty text."""
        self.desk, self.vaults = f"{self.folder}/desk", {}
        # What a reader replaces in the commands of the page.
        self.replaced = {}
        os.makedirs(self.desk)
        self.start_server()
        roles = {"ada": "admin", **roles}
        rows = ", ".join(f"('{person}@example.org', '{person.title()}')" for person in roles)
        subprocess.run(["psql", "-Xq", self.database_url, "-c",
                        f"INSERT INTO users (email, display_name) VALUES {rows}; UPDATE users SET password_hash = '{CHEAP_HASH}'"], check=True)
        for user in self.people.values():
            user["password"] = PASSWORD
        self.log_in("admin")
        for person, role in roles.items():
            email = f"{person}@example.org"
            if role:
                self.sbctl("admin", "grant", "add", email, role)
            self.sbctl(person, "login", email, "--password-stdin", typed=PASSWORD)

    def add_store(self, secrets, provider="file", name="", **settings):
        """Starts an agent for a new store with these secrets, and waits until the server knows them.

        `provider` is `file`, or `vault` for the fake Vault with the mount `kv`. `settings` are further variables of the agent.
        """
        agent = f"{provider}-{name or 1}"
        home = self.home_of(agent)["HOME"]
        if provider == "vault":
            vault = self.enterContext(subprocess.Popen([FAKE_VAULT], stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True))
            self.addCleanup(vault.stdin.close)
            self.vaults[name] = vault
            address, token = json.loads(vault.stdout.readline())
            settings = {"SB_VAULT_ADDR": address, "SB_VAULT_TOKEN": token, "SB_VAULT_KV_MOUNT": "kv", **settings}
        else:
            os.makedirs(f"{self.folder}/secrets/{name}", exist_ok=True)
            settings = {"SB_FILE_ROOT": os.path.normpath(f"{self.folder}/secrets/{name}"), **settings}
        for path, values in secrets.items():
            self.put(path, values, name)
        self.sbctl("ada", "agent", "create", agent, "--provider", provider, "--store", name or "default", "--identity-file", f"{home}/identity.json")
        process = self.start("sb-agent", env=self.home_of(agent, **{
            "SB_CP_ENDPOINT": self.url, "SB_INSECURE_TRANSPORT": "true", "SB_IDENTITY_FILE": f"{home}/identity.json",
            "SB_AGENT_PRIVATE_KEY_FILE": f"{home}/agent.key", "SB_LOCAL_ADDR": "127.0.0.1:0", "SB_CLAIM_INTERVAL": "200ms",
            "SB_CLUSTER_NAME": name, **settings}))
        # The server discovers a new store by itself. If that came later, it would find what the test has put there since.
        wait_for(lambda: any(job["is_automatic"] for job in self.sbctl_json(
            "ada", "job", "list", "--agent-id", agent, "--job-type", "discover", "--status", "succeeded")), "the store is discovered")
        return process

    def look_up_keys(self, secret):
        """Waits until the server knows a secret's keys. Discovery doesn't report them, and sbctl only waits a few seconds."""
        wait_for(lambda: self.sbctl_json("ada", "secret", "show", secret).get("keys"), f"the keys of {secret} are known")

    def order_vault(self, store, *order):
        print(json.dumps(order), file=self.vaults[store].stdin, flush=True)
        return json.loads(self.vaults[store].stdout.readline())[0]

    def put(self, path, values, store=None):
        """Writes a secret outside the broker. Without the name of a store, it is the first Vault, or else the files of the default store."""
        store = next(iter(self.vaults), "") if store is None else store
        if store in self.vaults:
            self.order_vault(store, "put", f"kv/data/{path}", json.dumps(values))
        else:
            self.write_secret(f"{store}/{path}", values)

    def stored(self, path, store=None):
        """Returns the keys and values that a secret has in its store."""
        store = next(iter(self.vaults), "") if store is None else store
        return json.loads(self.order_vault(store, "get", f"kv/data/{path}")) if store in self.vaults else self.secret(f"{store}/{path}")

    def type(self, commands, person="ada", typed_answers=(), exit_code=0):
        """Runs commands at a terminal until one fails, and returns what they print. `exit_code=None` accepts every end.

        Each answer is a text to wait for, and the line to type then. In place of the line, a function can get the output so far. If
        it returns None, nothing is typed. A question for yes or no that has no answer fails the test.
        """
        for example, real in self.replaced.items():
            commands = commands.replace(example, real)
        environment = self.home_of(person, SB_SERVER=self.url, PATH=f"{BIN}:{os.environ['PATH']}", NO_COLOR="1", PAGER="cat", TZ="UTC")
        ours, theirs = pty.openpty()
        fcntl.ioctl(theirs, termios.TIOCSWINSZ, struct.pack("4H", 50, COLUMNS, 0, 0))
        with subprocess.Popen(["bash", "--norc", "-eo", "pipefail", "-c", commands], env=environment, cwd=self.desk, stdin=theirs,
                              stdout=theirs, stderr=theirs, start_new_session=True,
                              preexec_fn=lambda: fcntl.ioctl(0, termios.TIOCSCTTY, 0)) as shell:
            os.close(theirs)
            # Closing the terminal ends a command that still waits.
            with os.fdopen(ours, "r+b", buffering=0) as terminal:
                output = self.converse(terminal, list(typed_answers))
                shell.wait(DEADLINE_SECONDS)
        if exit_code is not None:
            self.assertEqual(shell.returncode, exit_code, f"{commands}\n{output}")
        return output

    def converse(self, terminal, typed_answers):
        output, text, consumed = b"", "", 0
        while True:
            self.assertTrue(select.select([terminal], [], [], DEADLINE_SECONDS)[0], f"The commands do not end:\n{text}")
            try:
                output += terminal.read(65536)
            except OSError:
                # The commands have closed the terminal.
                self.assertEqual(typed_answers, [], f"These questions did not come:\n{text}")
                return text
            text = unwrapped(re.sub(r"\x1b\[[0-9;?]*[A-Za-z]", "", output.decode(errors="replace")).replace("\r\n", "\n"))
            while typed_answers and (found := text.find(typed_answers[0][0], consumed)) >= 0:
                question, typed_answer = typed_answers.pop(0)
                consumed = found + len(question)
                if (line := typed_answer(text) if callable(typed_answer) else typed_answer) is not None:
                    terminal.write(f"{line}\n".encode())
            self.assertNotIn(QUESTION, text[consumed:], "The page does not show this question.")

    def follow(self, recipe, person="ada", typed_answers=(), exit_code=0):
        """Types a recipe, and compares its output. `typed_answers` come before those that the page shows. Returns the output."""
        replies = [line.split(QUESTION)[1].strip() for line in recipe.shown if QUESTION in line]
        output = self.type(recipe.commands, person, [*typed_answers, *((QUESTION, reply) for reply in replies)], exit_code)
        if recipe.shown:
            self.replaced.update(assert_shows(recipe.shown, output))
        return output

    def follow_section(self, page, heading, person="ada"):
        """Follows all recipes of a section as one person. Returns the output."""
        recipes = recipes_of(page, heading)
        self.assertTrue(recipes, f"“{heading}” has no recipe.")
        return "".join(self.follow(recipe, person) for recipe in recipes)
