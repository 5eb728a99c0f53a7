"""A private desktop for one program, with a screen and a window manager.

Tests find controls by name through the accessibility interface, like a screen reader. They press
buttons and type text. keyboard.py uses only keys.
"""

import contextlib
import os
import subprocess
import sys
import tempfile

from harness import wait_for

# Debian's python3-gi only works with Debian's own interpreter. Tests that use this module, and everything they import, must therefore also
# run on Python 3.11.
PYTHON = "/usr/bin/python3"
SCREEN = (1366, 768)
TITLE_BAR = 16
# Newer versions of the accessibility bus use other role names.
BUTTONS = ("push button", "button")
FIELDS = ("text", "password text", "entry")
WINDOWS = ("frame", "dialog", "window")


def inside_a_session(script):
    """Runs `script` again with a new screen and session bus.

    Returns immediately inside such a session.
    """
    if "SB_TEST_DESKTOP" in os.environ:
        return
    reading, writing = os.pipe()
    screen = subprocess.Popen(["Xvfb", "-displayfd", str(writing), "-screen", "0", f"{SCREEN[0]}x{SCREEN[1]}x24", "-nolisten", "tcp"],
                              pass_fds=[writing], stderr=subprocess.DEVNULL)
    os.close(writing)
    try:
        with os.fdopen(reading) as pipe:
            number = pipe.readline().strip()
        if not number:
            raise SystemExit("Xvfb does not start")
        # The session's keychain is in the home directory, so it is new too.
        with tempfile.TemporaryDirectory() as home:
            surroundings = {**os.environ, "SB_TEST_DESKTOP": "1", "DISPLAY": f":{number}", "HOME": home, "XDG_RUNTIME_DIR": home,
                            "QT_LINUX_ACCESSIBILITY_ALWAYS_ON": "1"}
            for name in ("QT_QPA_PLATFORM", "WAYLAND_DISPLAY", "DBUS_SESSION_BUS_ADDRESS"):
                surroundings.pop(name, None)
            status = subprocess.run(["dbus-run-session", "--", PYTHON, "-B", script, *sys.argv[1:]], env=surroundings, check=False)
    finally:
        screen.terminate()
        screen.wait()
    raise SystemExit(status.returncode)


class Desktop:
    """The windows and controls on the screen of this session."""

    def __init__(self):
        import gi  # pylint: disable=import-outside-toplevel
        gi.require_version("Atspi", "2.0")
        from gi.repository import Atspi, GLib  # pylint: disable=import-outside-toplevel
        self._atspi, self._gone = Atspi, GLib.Error
        # A program registers only once, when it starts. This call starts the registry before that.
        Atspi.get_desktop(0).get_child_count()
        self._windows = subprocess.Popen(["openbox", "--sm-disable"], stderr=subprocess.DEVNULL)
        # A window that opens before the window manager is ready never gets the focus.
        wait_for(lambda: subprocess.run(["xdotool", "get_desktop"], capture_output=True, check=False).returncode == 0, "openbox is ready")

    def close(self):
        self._windows.terminate()
        self._windows.wait()

    def controls(self, window=None):
        """Returns the visible controls of one or all windows as (role, name, control)."""
        found, ahead = [], [(self._atspi.get_desktop(0), False)]
        while ahead:
            control, is_window = ahead.pop()
            try:
                role, states = control.get_role_name(), control.get_state_set()
                if role not in ("desktop frame", "application") and not states.contains(self._atspi.StateType.SHOWING):
                    continue
                # The role does not tell a window: cards and the footers of dialogs are frames too.
                if window and is_window and control.get_name() != window:
                    continue
                found.append((role, control.get_name() or "", control))
                if role != "table" or control.get_child_count() < 200:
                    children = (control.get_child_at_index(at) for at in range(control.get_child_count()))
                    ahead.extend((child, role == "application") for child in children if child)
            except self._gone:
                continue  # The window was closed after it was listed.
        return found

    def find(self, name, roles, window=None):
        """Waits for a usable control with that name and returns it."""
        def usable():
            return [control for role, title, control in self.controls(window)
                    if title.replace("&", "").strip(" …") == name and role in roles and self._has(control, self._atspi.StateType.ENABLED)]

        def description():
            visible = sorted({f"  {role}: {title}" for role, title, _ in self.controls(window) if title})
            return "\n".join([f"a {roles[0]} “{name}”. The screen only has:", *visible])

        return wait_for(usable, description, pause=0.1)[0]

    def _has(self, control, state):
        try:
            return control.get_state_set().contains(state)
        except self._gone:
            return False

    def focused(self, window=None):
        """Returns the names of the controls that have the focus: one, and perhaps its current row."""
        return [name.replace("&", "").strip(" …") for role, name, control in self.controls(window)
                if role not in WINDOWS and self._has(control, self._atspi.StateType.FOCUSED)]

    def text(self, name, window=None):
        """Returns the text in the field with that name. None without such a field."""
        for role, title, control in self.controls(window):
            if title == name and role in FIELDS:
                with contextlib.suppress(self._gone):
                    return self._atspi.Text.get_text(control, 0, -1)
        return None

    def press(self, name, window=None):
        """Presses a button through the accessibility interface, wherever it is."""
        self._atspi.Action.do_action(self.find(name, BUTTONS, window), 0)

    def check_place(self, window):
        """Fails unless the window is on the screen with its whole frame."""
        found = self.find(window, ("dialog", "frame"))
        place = self._atspi.Component.get_extents(found, self._atspi.CoordType.SCREEN)
        if place.x < 0 or place.y < TITLE_BAR or place.x + place.width > SCREEN[0] or place.y + place.height > SCREEN[1]:
            raise AssertionError(f"“{window}” is not on the screen: {place.x}, {place.y}, {place.width}×{place.height}")

    def fill(self, name, text):
        """Sets the focus to the field and types the text."""
        field = self.find(name, FIELDS)
        self._atspi.Component.grab_focus(field)
        wait_for(lambda: field.get_state_set().contains(self._atspi.StateType.FOCUSED), f"“{name}” has the focus")
        subprocess.run(["xdotool", "key", "ctrl+a", "type", "--delay", "5", "--", text], check=True)
