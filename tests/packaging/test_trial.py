#!/usr/bin/env python3
"""The three commands of the manual lead to a login, and the next ones to a first request, on this Debian release.

test_debian13.py does the same on Debian 13.
"""

import os
import sys
import tempfile
import unittest

from debian_tree import release_here
from package_fixture import make_packages
from trial_steps import try_out


class Trial(unittest.TestCase):
    def test_trial_instructions_work_as_written(self):
        with tempfile.TemporaryDirectory(prefix="sb-trial-") as directory:
            try_out(self, release_here(), make_packages("DEB", directory).values())


if __name__ == "__main__":
    if os.geteuid() != 0:
        print("needs root, for trees and namespaces of its own")
        sys.exit(77)
    unittest.main(verbosity=2)
