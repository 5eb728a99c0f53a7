#!/usr/bin/env python3
"""at_terminal.py PROGRAM [ARGUMENT…]: prints what the program shows at a terminal, and has its exit code. Standard input stays as it is."""

import errno
import os
import subprocess
import sys
import tty


def main() -> int:
    screen, terminal = os.openpty()
    # Otherwise each line would end with a carriage return.
    tty.setraw(terminal)
    with subprocess.Popen(sys.argv[1:], stdout=terminal, stderr=terminal) as program:
        os.close(terminal)
        try:
            while shown := os.read(screen, 4096):
                sys.stdout.buffer.write(shown)
        except OSError as error:
            # Linux reports the end of the output with this error.
            if error.errno != errno.EIO:
                raise
    return program.returncode


if __name__ == "__main__":
    sys.exit(main())
