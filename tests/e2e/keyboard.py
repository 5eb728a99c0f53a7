"""Uses a program without a mouse, and counts the keys.

Keys go to the control that has the focus. The accessibility interface only reads the screen.
"""

import contextlib
import subprocess

from harness import wait_for


class Keyboard:
    def __init__(self, screen):
        self._screen = screen
        self._pressed = []

    def press(self, *keys):
        """Presses keys by their names in xdotool, such as ctrl+n."""
        for key in keys:
            subprocess.run(["xdotool", "key", key], check=True)
            self._pressed.append(key)

    @staticmethod
    def type(text):
        """Types text, which is not counted."""
        subprocess.run(["xdotool", "type", "--delay", "5", "--", text], check=True)

    def wait_at(self, name, window=None):
        """Waits until the control with that name has the focus."""
        wait_for(lambda: name in self._screen.focused(window), lambda: f"“{name}” has the focus, not {self._screen.focused()}")

    @contextlib.contextmanager
    def task(self, name, keys):
        """Checks which keys the task takes, and prints them."""
        self._pressed = []
        yield
        print(f"{name}: {len(self._pressed)} keys ({', '.join(self._pressed)})", flush=True)
        if self._pressed != keys.split():
            raise AssertionError(f"“{name}” should take only {keys}")
