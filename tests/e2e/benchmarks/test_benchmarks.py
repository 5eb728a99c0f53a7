"""The benchmarks still fit the tables and the API. They run with the smallest company, and their times decide nothing here."""

import re
import subprocess
import sys
import tempfile
import unittest

from growth import judge
from harness import BIN, SOURCE
from visit import Expect, Samples


class Runs(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        directory = tempfile.TemporaryDirectory(prefix="sb-seeded-")
        cls.addClassCleanup(directory.cleanup)
        cls.keep = ["--keep", directory.name]

    def run_to(self, last_line, script, *arguments):
        """Returns the output of a run that has come as far as its verdict."""
        done = subprocess.run([sys.executable, "-B", f"{SOURCE}/benchmarks/{script}", "--programs", BIN, "--size", "0.01", *arguments],
                              text=True, stdout=subprocess.PIPE, stderr=subprocess.STDOUT)
        self.assertRegex(done.stdout.splitlines()[-1], last_line, done.stdout)
        return done.stdout

    def test_growth_benchmark_gets_expected_responses(self):
        output = self.run_to(r"^(All \d{3} kept|Missed: \d+ of \d{3})", "growth.py", "--rounds", "1", *self.keep)
        self.assertEqual(re.findall(r".*\*\*(?:empty|not empty|unequal answers)\*\*", output), [])

    def test_baseline_comparison_lists_cases_below_their_threshold(self):
        cases = ["set", "summaries", "whole", "large-nobody", "large-read", "large-groups", "large-inbox", "large-gaps", "large-grant",
                 "large-discovery", "large-project", "large-apply"]
        output = self.run_to(r"^Missed: |^Nothing was missed", "measure.py", "--baseline", BIN,
                             "--only", ",".join([*cases, "large-submit", "large-series"]), "--rounds", "1", "--seconds", "0.1", *self.keep)
        rows = re.findall(r"(?m)^\| ([\w-]+) \|.*\*\*([\d.]+)\*\*.*\| ([\d.]+)(?:, missed)? \|$", output)
        self.assertEqual([name for name, _, _ in rows], cases, output)
        self.assertEqual([name for name in cases if name in output.splitlines()[-1]],
                         [name for name, ratio, floor in rows if float(ratio) < float(floor)], output)
        self.assertIn("p99 of a submission", output)
        self.assertIn("of 100** policies", output)

    def test_day_benchmark_runs_to_completion(self):
        output = self.run_to(r"\S", "day.py", "--seconds", "3", *self.keep)
        self.assertRegex(output, "Nothing failed|Failed at 1 ")
        self.assertNotIn("/explain", output)

    def test_day_benchmark_without_requests_reports_cpu_usage(self):
        output = self.run_to(r"\S", "day.py", "--rate", "0", "--seconds", "1", *self.keep)
        self.assertRegex(output, r"Requests: 0 of 0 executed.*\nCPU in cores: server \d\.\d+, PostgreSQL \d\.\d+")
        self.assertRegex(output, "Nothing failed|Failed at 0 ")
        self.assertNotIn("last approval", output)

    def test_list_benchmark_has_no_refused_calls(self):
        self.assertNotIn("refused", self.run_to(r"^All \d+ were answered", "lists.py", "--calls", "2", *self.keep))

    def test_report_benchmark_runs_to_completion(self):
        self.run_to(r"^\| `access -o csv`|^An aim was missed", "reports.py", *self.keep)

    def test_upgrade_benchmark_runs_to_completion(self):
        self.run_to(r"^\| all \||missed the aim", "upgrade.py")


class Verdicts(unittest.TestCase):
    def test_verdict_depends_on_call_duration_and_response_size(self):
        # The small company has needed 1 ms for 100 bytes.
        for expect, milliseconds, size, is_empty, fault in [
                (Expect.SAME, 2, 110, False, ""), (Expect.SAME, 2.1, 100, False, "missed"), (Expect.SAME, 1, 200, False, "unequal answers"),
                (Expect.SAME, 1, 100, True, "empty"), (Expect.EMPTY, 1, 100, True, ""), (Expect.EMPTY, 1, 100, False, "not empty"),
                (Expect.WHOLE, 10, 1000, False, ""), (Expect.WHOLE, 10, 100, False, "missed"),
                (Expect.SEARCH, 15, 100, False, ""), (Expect.SEARCH, 16, 100, False, "missed")]:
            with self.subTest(expect=expect, milliseconds=milliseconds, size=size, is_empty=is_empty):
                small, large = Samples([0.5], [0.5], [100], is_empty), Samples([0.5], [milliseconds - 0.5], [size], is_empty)
                self.assertEqual(judge(expect, small, large, scale=10)[2], fault)


if __name__ == "__main__":
    unittest.main()
