"""Checks that no text in any request costs much more CPU time than plain letters of the same length. See README.md."""

import contextlib
import subprocess
import sys

# The steps are played in the order of these modules.
import request_steps, rule_steps, people_steps, store_steps  # noqa: E401, F401
from access.provider import Provider
from excuses import NOT_PLAYED
from harness import BIN, ProgramError
from large_company import large_company
from stage import SETTINGS, STEPS, Stage
from text_fields import Description, Request

MAX_RATIO = 8
# Each has a long run that a pattern may rescan from every position, or that normalization must sort. The arguments are sizes in bytes.
SHAPES = {
    "colons": lambda size: ":" * (size - 1) + "]",
    "combining marks": lambda size: "\u0301" * (size // 4) + "\u0316" * (size // 4),
    "spaces": lambda size: " " * (size - 1) + "a",
    "stars": lambda size: "*" * (size - 1) + "a",
}
# Every change is audited in its own transaction. So while the lock is held, a request does all of its work and then fails to commit.
# The step's own call can then still succeed, as long as no single sign-on attempt is used up and no account is locked.
ROLLBACK = """
    CREATE FUNCTION refuse_commit() RETURNS trigger LANGUAGE plpgsql AS $$
        BEGIN
            IF NOT pg_try_advisory_xact_lock_shared(1) THEN RAISE 'rolled back by the test'; END IF;
            RETURN NULL;
        END $$;
    CREATE CONSTRAINT TRIGGER refuse_commit AFTER INSERT ON audit_events INITIALLY DEFERRED
        FOR EACH ROW WHEN (NEW.status = 'success') EXECUTE FUNCTION refuse_commit();
    CREATE FUNCTION keep_login() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN INSERT INTO provider_logins SELECT OLD.*; RETURN NULL; END $$;
    CREATE TRIGGER keep_login AFTER DELETE ON provider_logins FOR EACH ROW EXECUTE FUNCTION keep_login();
    CREATE FUNCTION never_lock() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN NEW.failures = 0; NEW.locked_until = NULL; RETURN NEW; END $$;
    CREATE TRIGGER never_lock BEFORE INSERT OR UPDATE ON login_counters FOR EACH ROW EXECUTE FUNCTION never_lock()"""


class ReusableCodes(dict):
    """Lets the identity provider accept any code, any number of times."""

    def pop(self, _):
        return self["code"]


class Sweep(Stage):
    """Before each call of a step, tries the shapes in those of its fields that haven't been tried yet."""

    description = None

    def __init__(self, company, provider, psql):
        super().__init__(company, provider, crowd=30)
        self.psql = psql
        # By the field's name: whether the step's own call had that field, which makes the rest of the call more likely to be valid.
        self.tried = {}
        self.failures = []
        self.sql(ROLLBACK)
        self.description = Description(self.document, people_steps.Directory(self)("GET Schemas")["Resources"])

    @contextlib.contextmanager
    def rolling_back(self):
        def run(function):
            print(f"SELECT {function}(1);", file=self.psql.stdin, flush=True)
            self.psql.stdout.readline()

        run("pg_advisory_lock")
        yield
        run("pg_advisory_unlock")

    def exchange(self, call, reads_body=True):
        if self.description:
            request = Request.parse(call.replace(b"Prefer: wait=", b"Prefer: other="))
            fields = [field for field in self.description.fields(self.operation_of(request.method, request.path), request)
                      if field.is_sent > self.tried.get(field.name, -1)]
            if fields:
                self.begin()
                with self.rolling_back():
                    for field in fields:
                        self.tried[field.name] = field.is_sent
                        self.check(field, request, reads_body)
        return super().exchange(call, reads_body)

    def check(self, field, valid, reads_body):
        def measure(request):
            # Public routes limit attempts per client address.
            headers = {"X-Forwarded-For": f"192.0.2.{len(self.tried) % 256}"} | request.headers
            call, before = bytes(request._replace(headers=headers)), self.cpu()
            response, _ = self.send(call, reads_body)
            if response.status in (413, 414, 429, 431):
                raise ProgramError(f"{field.name}: the server responded with {response.status} before it read the text.")
            return response.status, sum(max(now - then, 0) for now, then in zip(self.cpu(), before))

        def is_slow(request, baseline):
            (status, seconds), (plain_status, plain_seconds) = measure(request), baseline
            # A text that gets further than letters may cost as much as the valid call does.
            return seconds > MAX_RATIO * plain_seconds and (status == plain_status or seconds > MAX_RATIO * measure(valid)[1])

        letters = field.build("a" * field.size)
        baseline = measure(letters)
        for name, shape in SHAPES.items():
            request = field.build(shape(field.size))
            # Background work can inflate one measurement, so a slow text must stay slow.
            if is_slow(request, baseline) and all(is_slow(request, measure(letters)) for _ in range(3)):
                self.failures.append(f"{field.name}: {name} cost more than {MAX_RATIO} times as much as letters.")


def main():
    steps = {step.play.__name__: step.play for step in STEPS if not step.needs_large_company}
    chosen = sys.argv[1:]
    provider = Provider()
    provider.tokens = ReusableCodes()
    # Under the systemd unit, MemoryDenyWriteExecute turns off the JIT for regular expressions.
    settings = SETTINGS | provider.settings | {"QT_ENABLE_REGEXP_JIT": "0", "SB_TRUSTED_PROXIES": "127.0.0.1/32"}
    with (large_company(BIN, 0.03, requests_per_team=40, **settings) as company,
          subprocess.Popen(["psql", "-XqAt", "-d", company.server.owner], stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True) as psql):
        sweep = Sweep(company, provider, psql)
        for name in chosen or steps:
            print(name, flush=True)
            steps[name](sweep)
    if not chosen:
        sweep.failures += [f"No step calls {each}." for each in sorted(sweep.unplayed() - set(NOT_PLAYED))]
    print(f"Tried {len(sweep.tried)} fields.")
    if sweep.failures:
        raise SystemExit("\n".join(sweep.failures))


if __name__ == "__main__":
    main()
