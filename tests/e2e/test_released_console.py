#!/usr/bin/python3
"""The console of the last release works with today's server.

The tests of that release know its windows and keys, so they drive it. Its sbctl and agent take part too.
"""

import os
import subprocess
import tempfile
import unittest

from released.builds import LAST_RELEASE, console_of, skip_without, unpack_sources
from released_server import NEW, built_release


class ReleasedConsole(unittest.TestCase):
    def test_it_passes_the_tests_of_its_release(self):
        released = built_release()
        programs = (f"{NEW}/sb-server", console_of(LAST_RELEASE), f"{released}/sbctl", f"{released}/sb-agent")
        with tempfile.TemporaryDirectory() as sources, tempfile.TemporaryDirectory() as mixed:
            unpack_sources(LAST_RELEASE, sources)
            for program in programs:
                os.symlink(program, f"{mixed}/{os.path.basename(program)}")
            for test in ("test_first_start", "test_console_keys"):
                with self.subTest(test):
                    subprocess.run([f"{sources}/tests/e2e/{test}.py"], env=os.environ | {"SB_BINARY_DIR": mixed}, check=True)


if __name__ == "__main__":
    skip_without(LAST_RELEASE)
    unittest.main()
