"""A program at a pseudo-terminal."""

import os
import pty
import re
import select
import subprocess

from harness import DEADLINE_SECONDS


class Terminal:
    def __init__(self, command, env, directory):
        self.output = ""
        self.terminal, theirs = pty.openpty()
        # A test that runs in the background would hand down that it ignores Ctrl+C.
        self.process = subprocess.Popen(["setsid", "--ctty", "env", "--default-signal", *command], env=env, cwd=directory,
                                        stdin=theirs, stdout=theirs, stderr=theirs)
        os.close(theirs)

    def stop(self):
        self.process.terminate()
        self.process.wait()
        os.close(self.terminal)

    def read(self):
        """Returns false once the program has closed the terminal."""
        if not select.select([self.terminal], [], [], DEADLINE_SECONDS)[0]:
            raise AssertionError(f"the program hangs after:\n{self.output}")
        try:
            self.output += os.read(self.terminal, 65536).decode(errors="replace").replace("\r", "")
        except OSError:
            return False
        return True

    def wait_for_output(self, pattern):
        while not (found := re.search(pattern, self.output)):
            if not self.read():
                raise AssertionError(f"the program has ended without “{pattern}”:\n{self.output}")
        return found

    def type(self, keys):
        os.write(self.terminal, keys.encode())

    def end(self):
        while self.read():
            pass
        return self.process.wait(DEADLINE_SECONDS)
