#!/usr/bin/env python3
"""scripts/lint.py reports what g++ refuses in a batch, with the name and line of the original file."""

import tempfile
import unittest
from pathlib import Path

from lint import faults_of_batch, write_batch


def faults_of(**texts):
    """Returns the faults of a batch, without the folder of its files. The arguments are the names and texts of the files."""
    with tempfile.TemporaryDirectory() as folder:
        files = [f"{folder}/{name}.cpp" for name in texts]
        for file, text in zip(files, texts.values()):
            Path(file).write_text(text, encoding="utf-8")
        batch = f"{folder}/batch.cpp"
        return [fault.replace(f"{folder}/", "") for fault in faults_of_batch([], batch, write_batch(batch, files))]


class Compiler(unittest.TestCase):
    def test_compiler_warning_is_reported_as_error(self):
        [fault] = faults_of(good="int one() { return 1; }", bad="struct Box {\nint size;\nBox(int size) : size(size) {} };")
        self.assertIn("bad.cpp:3:", fault)
        self.assertIn("shadow", fault)

    def test_template_error_points_to_instantiating_file(self):
        [fault] = faults_of(good="int one() { return 1; }", bad="#include <utility>\nstd::pair<int, void> both;")
        self.assertIn("bad.cpp:2:", fault)

    def test_shadowing_name_from_another_file_is_allowed(self):
        self.assertEqual(faults_of(first="int size = 1;", second="int twice(int size) { return 2 * size; }"), [])

    def test_checking_single_file_does_not_need_moc_output(self):
        self.assertEqual(faults_of(first="int size = 1;", second='int twice(int size) { return 2 * size; }\n#include "moc_second.cpp"'), [])


if __name__ == "__main__":
    unittest.main(verbosity=2)
