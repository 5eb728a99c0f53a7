"""Repeats the largest calls that store something, and then reads everything back with crowds of slow clients. See README.md."""

import argparse
import functools
import json
import re
import uuid

from crowd import Overload, check_memory, peak_mib, slow_clients
from largest_call import LargestCall, documented_members
from pages import Pages
from places import Request
from stage import API
from sweep import Sweep, run_sweep

KIB, MIB = 1024, 1024 * 1024
REPETITIONS, READERS, VISITORS = 1000, 50, 1000
# Repeating a call ends early after this much CPU time, or this many characters sent.
MAX_SECONDS, MAX_SENT = 240, 1024 * MIB
# Less than this can't add up to much, whether it's all that a call has stored or one response.
NOTABLE_STORED, NOTABLE_RESPONSE, NOTABLE_SECONDS = 256 * KIB, 128 * KIB, 0.25
# The server's statement timeout.
MAX_INBOX_SECONDS = 8
# The first rows of an inbox may take this much longer once four times as many requests are open.
MAX_TIME_RATIO = 2.5
INBOX = {"may_decide": "true", "with_reviews": "true", "with_summary": "true"}
ORDINARY_PERMISSIONS = (None, "", "secret.request", "secret.list")
QUICK_STEPS, QUICK_OPERATIONS, QUICK_REPETITIONS = ["texts_and_corrections"], r"POST /api/v1/requests$", 160
UUID = re.compile(r"[0-9a-f]{8}-[0-9a-f-]{27}")


def get(path, who, headers=None, **query):
    return Request("GET", path if path.startswith("/") else API + path, query, {"Host": "127.0.0.1", **who, **(headers or {})}, "")


class CrowdSweep(Sweep):
    def __init__(self, company, provider, options):
        super().__init__(company, provider)
        self.options, self.pages = options, Pages(self)
        self.approver = company.staff["approver"].headers
        self.highest_mib = self.calls_repeated = 0
        # Lets developers request secrets in every type of store.
        self.sql(f"""INSERT INTO user_roles (user_id, role_id, scope)
                     SELECT DISTINCT user_id, role_id, '{{}}'::jsonb FROM user_roles WHERE role_id = '{self.roles["developer"]}'
                     ON CONFLICT DO NOTHING""")
        # The server gets its default number of workers.
        del self.server.settings["DATABASE_MAX_CONNS"]
        self.server.restart()
        if options.public:
            self.visit_public_routes()

    def summary(self):
        return f"Repeated {self.calls_repeated} calls. The server took at most {self.highest_mib} MiB."

    def fetch(self, request):
        """Returns the response, its body, and the CPU time of the server and of PostgreSQL."""
        headers = request.headers | ({"Idempotency-Key": str(uuid.uuid4())} if "Idempotency-Key" in request.headers else {})
        before = self.cpu()
        response, body = self.send(bytes(request._replace(headers=headers)), True)
        return response, body, [max(now - then, 0) for now, then in zip(self.cpu(), before)]

    def checking(self, name, action, *arguments):
        """Returns whether the server coped."""
        self.begin()
        try:
            action(*arguments)
            check_memory(self.server)
            problem = None
        except Overload as overload:
            problem = overload
        self.highest_mib = max(self.highest_mib, peak_mib(self.server))
        if problem:
            self.fail(f"{name}: {problem}.")
            self.server.measured.kill()
            self.sql("SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE usename = 'sb_app' AND state <> 'idle'")
            self.server.restart()
            self.begin()
        elif self.options.verbose:
            print(f"        {name}: at most {peak_mib(self.server)} MiB so far", flush=True)
        return not problem

    def expect(self, request):
        # The server may have opened more database connections.
        self.begin()
        response, body, seconds = self.fetch(request)
        if response.status != 200:
            raise Overload(f"GET {request.path} returned {response.status}: {body[:200].decode(errors='replace')}")
        return response, body, seconds

    def gather(self, calls, count, expects_response=True, loads_inbox=False):
        with slow_clients(self.server, calls, count, expects_response):
            self.expect(get("/healthz", {}))
            self.expect(get("users/me", self.approver))
            if loads_inbox:
                self.load_inbox()

    def load_inbox(self):
        """Fetches all parts of the largest page, as clients do."""
        query = {"limit": "1000"}
        while query:
            response, _, (_, seconds) = self.expect(get("requests", self.approver, **INBOX, **query))
            if seconds > MAX_INBOX_SECONDS:
                raise Overload(f"an inbox took {seconds:.1f} s in PostgreSQL")
            remaining = response.headers["X-Remaining-Limit"]
            query = remaining and {"limit": remaining, "cursor": re.search(r"cursor=([^&>]+)", response.headers["Link"])[1]}

    def visit_public_routes(self):
        """One crowd never reads its responses. The other never finishes its requests, which are as large as the route allows."""
        public = {name: about for name, about in self.description.operations.items() if not about.get("security")}
        reads = {name: get(name.split(" ")[1], {}) for name in public if name.startswith("GET ")} | {"GET /": get("/", {})}
        limits = {name: about["x-body-limit"] for name, about in public.items() if "x-body-limit" in about}
        if self.options.quick:
            reads = dict([max(reads.items(), key=lambda each: len(self.fetch(each[1])[1]))])
            limits = dict([max(limits.items(), key=lambda each: each[1])])
        for name, request in reads.items():
            self.checking(f"{VISITORS} slow readers of {name}", self.gather, [bytes(request)], VISITORS)
        for name, limit in limits.items():
            call = bytes(Request(*name.split(" "), {}, {"Host": "127.0.0.1", "X-Padding": "a" * 30_000}, " " * limit))
            self.checking(f"{VISITORS} slow senders of {name}", self.gather, [call[:-1]], VISITORS, False)

    def is_for_ordinary_callers(self, operation):
        about = self.description.operations[operation]
        # A series only runs administrative calls.
        return (about.get("x-permission") in ORDINARY_PERMISSIONS and not re.search(r"^GET |/scim/|/apply$|/dry-run$", operation)
                and re.search(self.options.only, operation))

    def sweep(self, operation, request, reads_body):
        if not reads_body or not self.is_for_ordinary_callers(operation):
            return
        document = self.description.body_of(operation, request)
        if not document:
            if self.is_new(operation, True):
                self.try_call(operation, lambda serial: request, lambda: False)
            return
        for call in self.variants_of(document):
            if call.search(functools.partial(self.attempt, document)):
                self.try_call(f"{operation} with {str(call) or 'no changes'}", call.request, call.shrink)

    def variants_of(self, document):
        """Returns the call as it is, and with each documented member in its maps, unless such a call has been tried already."""
        places = list(self.description.places_in(document.schema, document.value))
        variants = []
        for members in [{}, *({place.pointer: member} for place in places for member in documented_members(place))]:
            call = LargestCall(self.description, document, members)
            shape = json.dumps(members) if members else sorted({place.pointer for place in places if place.is_sent})
            name = f"{document.name} {shape}"
            if not self.is_new(name, True):
                continue
            if result := self.attempt(document, call.request()):
                variants.append((result, call))
            else:
                # A member that this call has no values for may work in a later one.
                del self.tried[name]
        if self.options.quick:
            # The one that stores the least for each member can be repeated the fastest.
            variants = sorted(variants, key=lambda each: each[0])[:1] if not self.calls_repeated else []
        return [call for _, call in variants]

    def attempt(self, document, request):
        if len(request.body.encode()) > document.limit:
            return None
        response, _, seconds = self.fetch(request)
        stored = self.undo.written().total
        self.undo.revert()
        return (stored, sum(seconds)) if response.status < 400 else None

    def try_call(self, name, build, shrink):
        position = self.event_position()
        ids, inbox_seconds = [], []
        if self.checking(name, self.repeat, name, build, shrink, ids, inbox_seconds) and self.undo.written().total >= NOTABLE_STORED:
            is_inbox_fast = self.checking(f"{name}, then an inbox", self.check_inbox_time, inbox_seconds)
            self.read_back(name, build(0), ids, position, is_inbox_fast)
        self.undo.revert()

    def event_position(self):
        """Opens the event stream, and returns the position that it starts at."""
        with self.connect() as connection:
            connection.sendall(bytes(get("events", self.admin)))
            return next(line for line in connection.makefile("rb") if line.startswith(b"id: "))[4:].strip().decode()

    def repeat(self, name, build, shrink, ids, inbox_seconds):
        """Adds the IDs in the last call to `ids`, and the time for an inbox after a quarter of the repetitions to `inbox_seconds`."""
        count, spent, sent = 0, 0.0, 0
        while count < self.options.repetitions and spent < self.options.max_seconds and sent < MAX_SENT:
            request = build(count)
            response, body, seconds = self.fetch(request)
            check_memory(self.server)
            if response.status >= 500:
                raise Overload(f"repetition {count + 1} returned {response.status}")
            if response.status == 429 and shrink():
                continue
            if response.status >= 400:
                break
            count, spent, sent = count + 1, spent + sum(seconds), sent + len(request.body)
            text = body.decode(errors="replace")
            ids[:] = dict.fromkeys([*UUID.findall(request.path), *UUID.findall(text[:100]), *re.findall(r'"secret_id":"(.{36})"', text)[:1]])
            if count == self.options.repetitions // 4:
                inbox_seconds.append(self.time_inbox())
        self.calls_repeated += count > 1
        print(f"    {name}: accepted {count} times in {spent:.1f} s", flush=True)

    def time_inbox(self):
        """Returns PostgreSQL's time for the first rows. The first load may have to prepare statements."""
        return min(self.expect(get("requests", self.approver, **INBOX, limit="25"))[2][1] for _ in range(2))

    def check_inbox_time(self, earlier):
        if not earlier:
            return
        limit = MAX_TIME_RATIO * earlier[0] + NOTABLE_SECONDS
        if self.time_inbox() > limit and (seconds := self.time_inbox()) > limit:
            raise Overload(f"25 rows took {seconds:.1f} s in PostgreSQL, but {earlier[0]:.1f} s after a quarter of the calls")

    def large_pages(self, request, ids, found):
        """Reads each list once, and adds those that a crowd could make costly to `found`."""
        def read(name, page):
            page = page._replace(query=page.query | {each: "1000" for each in ("limit", "count") if each in page.query})
            response, body, seconds = self.fetch(page)
            check_memory(self.server)
            if response.status >= 500:
                raise Overload(f"GET {name} returned {response.status}")
            if len(body) > NOTABLE_RESPONSE or sum(seconds) > NOTABLE_SECONDS:
                found[name] = [bytes(page)]
            return response.status

        self.pages.read_all(ids, read)
        for person in (team.on_call for team in self.company.teams if team.on_call.email in request.body):
            read("wanted-values", get("wanted-values", person.headers))

    def read_back(self, name, request, ids, position, is_inbox_fast):
        # Each user may only open a few streams.
        people = [*self.company.staff.values(), *(team.agent.keeper for team in self.company.teams[::10])]
        streams = {"events": [bytes(get("events", person.headers, {"Last-Event-ID": position})) for person in people],
                   "an audit export": [bytes(get("audit-events", self.admin, {"Accept": "application/x-ndjson"}, cursor=position))]}
        for target, calls in streams.items():
            self.checking(f"{name}, then {READERS} slow readers of {target}", self.gather, calls, READERS)
        lists = {}
        self.checking(f"{name}, then one reader of each list", self.large_pages, request, ids, lists)
        if self.options.mixed and lists:
            lists = {", ".join(lists): [calls[0] for calls in lists.values()]}
        for number, (target, calls) in enumerate(lists.items()):
            self.checking(f"{name}, then {READERS} slow readers of {target}", self.gather, calls, READERS, True, is_inbox_fast and number == 0)


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("steps", nargs="*", metavar="STEP", help="play only these steps")
    parser.add_argument("--quick", action="store_true", help="repeat only one submission, and visit only the largest public routes")
    parser.add_argument("--only", metavar="PATTERN", default="", help="repeat only the operations that match, and skip the public routes")
    parser.add_argument("--repetitions", type=int, default=REPETITIONS, help="repeat each call at most this often")
    parser.add_argument("--max-seconds", type=float, default=MAX_SECONDS, help="stop repeating a call after this much CPU time")
    parser.add_argument("--mixed", action="store_true", help="spread one crowd over all large lists, instead of sending one to each")
    parser.add_argument("--verbose", action="store_true", help="print the memory after each crowd")
    options = parser.parse_args()
    options.public = not options.only
    if options.quick:
        options.steps, options.only, options.repetitions, options.mixed = QUICK_STEPS, QUICK_OPERATIONS, QUICK_REPETITIONS, True
    run_sweep(functools.partial(CrowdSweep, options=options), options.steps)


if __name__ == "__main__":
    main()
