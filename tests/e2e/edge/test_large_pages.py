"""A page of a list ends early instead of growing past 4 MiB, and sbctl fetches the missing rows."""

import json
import os
import re
import unittest
import urllib.request

from harness import BIN, PASSWORD, home, sbctl
from watched_server import WatchedServerTest

MAX_BYTES = 4 * 1024 * 1024
# Two such rows fit in a page, and three don't.
ROW_BYTES = 1_500_000
# The Helm chart allows 512.
MAX_MEMORY_MIB = 384


class LargePages(WatchedServerTest):
    def setUp(self):
        super().setUp()
        self.install(BIN)
        self.serve()
        self.log_in("admin", "approver", "developer")

    def get(self, path):
        """Returns the body, the path of the next page, and the limit for the missing rows."""
        request = urllib.request.Request(f"http://127.0.0.1:{self.port}{path}", headers=self.headers["admin"])
        with urllib.request.build_opener(urllib.request.ProxyHandler({})).open(request) as response:
            link = re.match("<(.*)>", response.headers.get("Link", ""))
            return response.read(), link and link[1], response.headers["X-Remaining-Limit"]

    def pages(self, path):
        """Returns the number of rows and the remaining limit of each page."""
        found, path = [], f"/api/v1/{path}"
        while path:
            text, path, remaining = self.get(path)
            body = json.loads(text)
            found.append((len(body if isinstance(body, list) else body["items"]), remaining))
        return found

    def sbctl(self, who, words):
        environment = home(f"{self.folder}/{who}", SB_SERVER=f"http://127.0.0.1:{self.port}")
        sbctl("login", f"{who}@example.org", "--password-stdin", env=environment, typed=PASSWORD)
        done = sbctl("-o", "json", *words.split(), env=environment)
        return json.loads(done.stdout), done.stderr

    def add_requests(self, count):
        """Returns their IDs, newest first."""
        return [self.submit(f"db{number}", target_keys=["K"]) for number in range(count)][::-1]

    def copy_request(self, count):
        columns = self.sql("""SELECT string_agg(column_name, ',') FROM information_schema.columns
                              WHERE table_name = 'access_requests' AND is_generated = 'NEVER' AND column_name <> 'id'""")
        self.sql(f"""SET session_replication_role = replica;
                     INSERT INTO access_requests ({columns}) SELECT {columns} FROM access_requests, generate_series(1, {count})""")

    def pad(self, requests, size):
        """Gives the requests a tag filter of a size that 0.9.0 accepted, or larger."""
        self.sql(f"""SET session_replication_role = replica;
                     UPDATE access_requests SET target_provider_config = jsonb_build_object('tagFilter', jsonb_build_object('a', repeat('a', {size})))
                     WHERE id = ANY('{{{','.join(requests)}}}')""")

    def test_page_can_fill_but_not_exceed_byte_limit(self):
        first, second, _ = self.add_requests(3)
        self.pad([first, second], 0)
        room = MAX_BYTES - len(self.get("/api/v1/requests?limit=2")[0])
        self.pad([first], room)
        text, _, remaining = self.get("/api/v1/requests?limit=10")
        self.assertEqual((len(text), remaining), (MAX_BYTES, "8"))
        self.assertEqual(len(self.sbctl("approver", "inbox")[0]), 3)
        self.pad([second], 1)
        self.assertEqual(self.pages("requests?limit=10"), [(1, "9"), (2, None)])

    def test_row_that_is_too_large_gets_its_own_page(self):
        self.pad(self.add_requests(3)[1:2], MAX_BYTES)
        self.assertEqual(self.pages("requests"), [(1, "99"), (1, "99"), (1, None)])

    def test_sbctl_fetches_more_pages_until_limit_is_reached(self):
        requests = self.add_requests(6)
        self.pad(requests[:5], ROW_BYTES)
        rows, notes = self.sbctl("approver", "inbox --limit 5")
        self.assertEqual([row["id"] for row in rows], requests[:5])
        rows, notes = self.sbctl("approver", "inbox --cursor " + re.search(r"--cursor (\S+)", notes)[1])
        self.assertEqual(([row["id"] for row in rows], notes), (requests[5:], ""))

    def test_1000_maximum_size_requests_fit_in_memory(self):
        wide = "\U00020000"
        tags = {f"{number:02}" + wide * 126: wide * 256 for number in range(50)}
        self.submit("db", target_provider_type="aws-sm", target_provider_config={"tagFilter": tags}, justification=wide * 4000,
                    target_keys=[f"{number:03}" + wide * 40 for number in range(100)])
        self.copy_request(999)
        text, _, remaining = self.get("/api/v1/requests?limit=1000")
        self.assertEqual(len({row["id"] for row in json.loads(text)}) + int(remaining), 1000)
        if not os.environ.get("ASAN_OPTIONS"):
            self.assertLess(self.peak_mib(), MAX_MEMORY_MIB)

    def test_secret_list_total_is_correct_across_shortened_pages(self):
        agent = self.create_agent("file")
        self.ask(200, "file", f"POST /agents/{agent['id']}/secrets/bulk",
                 {"cluster_name": "eu", "provider_type": "file", "items": [{"secret_ref": name} for name in "abcd"]})
        self.sql(f"UPDATE secrets SET labels = jsonb_build_object('a', repeat('a', {ROW_BYTES})) WHERE secret_ref <> 'a'")
        self.assertEqual(self.pages("secrets?offset=1"), [(2, "98"), (1, None)])
        found, _ = self.sbctl("admin", "secret list")
        self.assertEqual(([row["secret_ref"] for row in found["items"]], found["total"]), (list("abcd"), 4))

    def test_page_spanning_several_query_batches_is_complete_and_ordered(self):
        self.add_requests(1)
        self.copy_request(699)
        self.assertEqual(self.pages("requests?limit=500"), [(500, None), (200, None)])
        self.assertEqual([row["id"] for row in self.ask(200, "admin", "GET /requests?limit=1000")],
                         self.sql("SELECT id FROM access_requests ORDER BY created_at DESC, id DESC").split())

    def test_shortened_report_is_audited_once(self):
        self.add_requests(3)
        self.sql(f"SET session_replication_role = replica; UPDATE access_requests SET justification = repeat('a', {ROW_BYTES})")
        self.assertEqual(self.pages("reports/requests"), [(2, "98"), (1, None)])
        self.assertEqual(self.sql("SELECT count(*) FROM audit_events WHERE action = 'report.requests'"), "1")


if __name__ == "__main__":
    unittest.main()
