#!/usr/bin/env python3
"""The installer of `scripts/package --windows` and its programs under Wine, for a user with umlauts and a blank in the name.

The server and the agent are those for Linux. The order matters: one installation takes all steps. Pictures are left in tests/windows of
the build.
"""

import contextlib
import glob
import hashlib
import json
import os
import platform
import pty
import re
import select
import signal
import socket
import socketserver
import ssl
import subprocess
import sys
import tempfile
import threading
import time
import unittest

import desktop
import programs
from harness import BUILD, DEADLINE_SECONDS, SOURCE, wait_for
from package_fixture import run
from wine import USER, Wine, xdotool

RESULTS = f"{BUILD}/tests/windows"
FOLDER = rf"C:\users\{USER}\AppData\Local\Programs\Secret Broker"
CONSOLE, SBCTL = rf"{FOLDER}\sb-console.exe", rf"{FOLDER}\sbctl.exe"
CURRENT = r"HKCU\Software\Microsoft\Windows\CurrentVersion"
UNINSTALL, AUTOSTART, THEME = rf"{CURRENT}\Uninstall\SecretBrokerConsole", rf"{CURRENT}\Run", rf"{CURRENT}\Themes\Personalize"
LINKS = r"HKCU\Software\Classes\sbroker"
SECRET = "küche/db"
VALUE = "Tülpe-0O1l-a-long-value-that-is-easy-to-find-in-memory"
# The C library of Windows changes these bytes in text files.
LINES = b"one\r\ntwo\n\x1a"


class Proxy(socketserver.ThreadingTCPServer):
    """Connects everybody to the server, and notes what they have asked for."""

    daemon_threads = True

    def __init__(self, port):
        super().__init__(("127.0.0.1", 0), None)
        self.port, self.asked = port, []

    def finish_request(self, request, client_address):
        with request.makefile("rb", buffering=0) as head:
            self.asked.append(head.readline().decode().strip())
            while head.readline().strip():
                pass
        with socket.create_connection(("127.0.0.1", self.port)) as server, contextlib.suppress(ConnectionError):
            request.sendall(b"HTTP/1.1 200 OK\r\n\r\n")
            other = {request: server, server: request}
            while data := (ready := select.select(other, [], [])[0][0]).recv(65536):
                other[ready].sendall(data)


def processes_of(wine, program="sb-console"):
    """Returns their directories in /proc."""
    found = []
    for process in glob.glob("/proc/[0-9]*"):
        with contextlib.suppress(OSError), open(f"{process}/maps", "rb") as maps:
            if re.search(rf"{re.escape(wine.home)}.*/{program}\.exe".encode(), maps.read()):
                found.append(process)
    return found


def has_in_memory(process, text):
    forms = (text.encode(), text.encode("utf-16-le"))
    with open(f"{process}/maps", "rb") as maps, open(f"{process}/mem", "rb", buffering=0) as memory:
        for start, end in re.findall(rb"(?m)^(\w+)-(\w+) rw", maps.read()):
            # The process may have given it back meanwhile.
            with contextlib.suppress(OSError):
                content = os.pread(memory.fileno(), int(end, 16) - int(start, 16), int(start, 16))
                if any(form in content for form in forms):
                    return True
    return False


def content_of(path):
    with open(path, encoding="utf-8") as file:
        return file.read()


def picture(name):
    """Takes a picture of the screen, and returns the brightness of its middle from 0 to 1."""
    path = f"{RESULTS}/{name}.png"
    run("import", "-window", "root", path)
    return float(run("convert", path, "-gravity", "center", "-crop", "800x600+0+0", "-format", "%[fx:mean]", "info:"))


class Windows(programs.ProgramTest):
    def home_of(self, person, **more):
        tls = {"SB_TLS_CERT_FILE": f"{self.folder}/server.crt", "SB_TLS_KEY_FILE": f"{self.folder}/server.key"} if person == "operator" else {}
        return super().home_of(person, SB_CA_FILE=self.issuer, **tls, **more)

    def setUp(self):
        super().setUp()
        os.chmod(self.folder, 0o755)
        self.installer, = glob.glob(f"{RESULTS}/secret-broker-console-*-x64.exe")
        self.issuer, self.other_issuer = f"{self.folder}/issuer.crt", f"{self.folder}/other.crt"
        create = ("openssl", "req", "-x509", "-newkey", "rsa:2048", "-noenc", "-days", "2")
        for name in ("issuer", "other"):
            run(*create, "-subj", f"/CN={name}", "-keyout", f"{name}.key", "-out", f"{name}.crt", cwd=self.folder)
        run(*create, "-subj", "/CN=Server", "-keyout", "server.key", "-out", "server.crt", "-CA", "issuer.crt", "-CAkey", "issuer.key",
            "-addext", "basicConstraints=CA:FALSE", "-addext", "subjectAltName=IP:127.0.0.1,DNS:broker.localhost", cwd=self.folder)
        self.fingerprint = hashlib.sha256(ssl.PEM_cert_to_DER_cert(content_of(f"{self.folder}/server.crt"))).hexdigest()
        # Qt hands the file of authorities to Windows as PKCS #12 without a key, which Wine cannot read. So the server sends the issuer too.
        with open(f"{self.folder}/server.crt", "a", encoding="ascii") as chain:
            chain.write(content_of(self.issuer))
        self.start_server()
        self.log_in("admin", "approver", "developer")
        self.write_secret(SECRET, {"PASSWORD": "rose"})
        self.start_agent(SB_CP_CA_FILE=self.issuer)
        # Until a store works and a folder is protected, the overview shows only the first steps.
        self.sbctl("admin", "job", "discover", "file", "--wait")
        self.sbctl("admin", "policy", "create", "kitchen", "--workflow", "standard", "--match", "secret_ref_prefix=küche/")
        self.addCleanup(desktop.Desktop().close)
        self.wine = Wine(self.folder)
        self.addCleanup(self.wine.close)
        self.files = f"{self.wine.home}/AppData/Local/Programs/Secret Broker"
        self.shortcut = f"{self.wine.home}/AppData/Roaming/Microsoft/Windows/Start Menu/Programs/Secret Broker.lnk"
        self.wine.set(THEME, "AppsUseLightTheme", 1)
        self.admin = self.people["admin"]
        self.sbctl("developer", "request", "patch", "file", SECRET, "--value-stdin", "PASSWORD", "--justification", "Grüße", typed=VALUE)

    def test_programs_install_run_upgrade_and_uninstall(self):
        try:
            for step in (self.install, self.trust_a_file, self.trust_the_issuer, self.limit_trust, self.use_the_proxy, self.ask_at_the_terminal,
                         self.use_sbctl, self.start_first, self.approve, self.follow_the_theme, self.refuse_an_upgrade, self.upgrade,
                         self.reveal, self.clear_a_held_clipboard, self.scale, self.lock, self.uninstall):
                print(step.__name__, flush=True)
                step()
        except BaseException:
            picture("failed")
            self.show_logs("wine", "sb-agent")
            raise

    def sbctl_exe(self, *words, given=b"", code=0, **variables):
        done = self.wine.run(SBCTL, *words, given=given, **{"SB_SERVER": self.url, **variables})
        self.assertEqual(done.returncode, code, done.stderr.decode())
        return done.stdout if code == 0 else done.stderr

    def log_in_exe(self, **more):
        return self.sbctl_exe("login", self.admin["email"], "--password-stdin", given=self.admin["password"].encode() + b"\r\n", **more)

    def approved(self, *request, given=b"", is_mistake=False):
        confirmation = ["--yes"] if is_mistake else []
        made = json.loads(self.sbctl_exe("-o", "json", "request", *request, "--justification", "Grüße aus 東京", *confirmation, given=given))
        self.assertEqual(made["justification"], "Grüße aus 東京")
        self.sbctl("approver", "request", "approve", made["id"], *confirmation)
        self.assertIn(b"executed", self.sbctl_exe("request", "watch", made["id"]))
        return made["id"]

    def install(self):
        asking = self.wine.start(self.installer)
        self.wine.wait_at("Secret Broker Setup")
        picture("installer")
        xdotool("key", "Escape")
        asking.wait(DEADLINE_SECONDS)
        self.assertFalse(os.path.exists(self.files))

        self.assertEqual(self.wine.start(self.installer, "/S", "/AUTOSTART=1").wait(300), 0)
        self.assertTrue(os.path.exists(self.shortcut))
        self.assertIn(f'"{CONSOLE}"', self.wine.exported(AUTOSTART))
        self.assertIn('"DisplayName"="Secret Broker"', self.wine.exported(UNINSTALL))
        for library in ("qt6-base", "qtkeychain", "openssl", "libsodium", "qrencode", "yaml-cpp", "gcc_impl_win-64"):
            self.assertGreater(os.path.getsize(f"{self.files}/licenses/{library}.txt"), 500)
            self.assertRegex(content_of(f"{self.files}/licenses/README.txt"), rf"(?m)^{library} \d\S+( without Debian's patches)?: ")
        for program in (CONSOLE, SBCTL):
            self.assertRegex(self.wine.run(program, "--version").stdout.decode(), r"^sb\S+ \d+\.\d+\.\d+")

    def sign_in_with(self, setting, name=None):
        """Signs in to a console of its own that has this setting for the server. With the name of a picture, the console must ask about
        the certificate, and must then pin it."""
        settings = f"{self.wine.home}/other.ini"
        with open(settings, "w", encoding="utf-8") as file:
            file.write(f"[profiles]\none\\server={self.url}\none\\{setting}\n")
        console = self.wine.start(CONSOLE, "--settings", f"Z:{settings}", "--server", self.url, "--email", self.admin["email"])
        self.wine.wait_at("Secret Broker")
        xdotool("type", "--", self.admin["password"] + "\r")
        if name:
            xdotool("sleep", "8")
            picture(name)
            xdotool("key", "alt+c", "sleep", "2", "key", "alt+t", "sleep", "8")
            xdotool("type", "--", self.admin["password"] + "\r")
        self.wine.wait_at("(1) Secret Broker")
        xdotool("key", "ctrl+q")
        self.assertEqual(console.wait(DEADLINE_SECONDS), 0)
        self.assertEqual(f"pinned_certificate={self.fingerprint}" in content_of(settings), bool(name))

    def trust_a_file(self):
        """Windows does not know the issuer yet."""
        self.log_in_exe(code=7, SB_CA_FILE=f"Z:{self.other_issuer}")
        self.log_in_exe(SB_CA_FILE=f"Z:{self.issuer}")
        self.sign_in_with(f"ca_file=Z:{self.issuer}")

    def limit_trust(self):
        """Windows trusts the issuer. A file or a pin must count for more."""
        self.assertIn("not trusted", self.log_in_exe(code=7, SB_CA_FILE=f"Z:{self.other_issuer}").decode())
        self.log_in_exe(SB_CA_FILE=f"Z:{self.issuer}")
        self.sign_in_with(f"ca_file=Z:{self.other_issuer}", "certificate-unknown")
        self.sign_in_with(f"pinned_certificate={'ab' * 32}", "certificate-changed")

    def trust_the_issuer(self):
        self.assertIn("was issued by", self.log_in_exe(code=7).decode())
        self.wine.trust(self.issuer)
        self.log_in_exe()

    def use_the_proxy(self):
        port = int(self.url.rpartition(":")[2])
        with Proxy(port) as proxy:
            threading.Thread(target=proxy.serve_forever, daemon=True).start()
            self.wine.use_proxy(f"127.0.0.1:{proxy.server_address[1]}")
            self.log_in_exe(SB_SERVER=f"https://broker.localhost:{port}")
            proxy.shutdown()
        self.assertIn(f"CONNECT broker.localhost:{port} HTTP/1.1", proxy.asked)

    def ask_at_the_terminal(self):
        self.sbctl_exe("logout")
        ours, theirs = pty.openpty()
        self.addCleanup(os.close, ours)
        self.addCleanup(os.close, theirs)
        login = subprocess.Popen(["wine", SBCTL, "login", self.admin["email"]], env={**self.wine.env, "SB_SERVER": self.url},
                                 stdin=theirs, stdout=theirs, stderr=theirs)
        shown = bytearray()

        def screen():
            while select.select([ours], [], [], 0.1)[0]:
                shown.extend(os.read(ours, 4096))
            return shown.decode(errors="replace")

        wait_for(lambda: "Password" in screen(), screen)
        os.write(ours, self.admin["password"].encode() + b"\r")
        wait_for(lambda: screen() and login.poll() is not None, screen)
        self.assertEqual(login.returncode, 0, screen())
        self.assertNotIn(self.admin["password"], screen())

    def use_sbctl(self):
        # The value checks report the control character.
        self.approved("patch", "file", SECRET, "--value-stdin", "KEY", given=LINES, is_mistake=True)
        self.assertEqual(self.secret(SECRET)["KEY"], LINES.decode())
        read = self.approved("read", "file", SECRET, "--key", "KEY", "--key", "PASSWORD")
        self.assertEqual(self.sbctl_exe("reveal", read, "--key", "KEY"), LINES)
        self.assertIn(b"not a regular file", self.sbctl_exe("reveal", read, "--key", "PASSWORD", "--out", "AppData", code=1))
        self.sbctl_exe("reveal", read, "--key", "PASSWORD", "--out", "mein Schlüssel.txt")
        saved = f"{self.wine.home}/mein Schlüssel.txt"
        with open(saved, "rb") as file:
            self.assertEqual(file.read(), b"rose")
        # Wine turns access rights into modes, and back.
        self.assertEqual(os.stat(saved).st_mode & 0o007, 0)
        os.chmod(saved, 0o644)
        refused = self.wine.run(SBCTL, "whoami", SB_SERVER=self.url, SB_TOKEN_FILE="mein Schlüssel.txt")
        self.assertIn("can be read or changed by other users", refused.stderr.decode())

    def start_first(self):
        self.console = self.wine.start(CONSOLE)
        self.wine.wait_at("Secret Broker")
        picture("first-start")
        xdotool("type", self.url)
        # The next form has no window of its own, and Wine does not tell what is inside one.
        xdotool("key", "Return", "sleep", "8")
        xdotool("type", "--", f"{self.admin['email']}\t{self.admin['password']}")
        xdotool("key", "alt+k", "sleep", "1")
        picture("sign-in")
        xdotool("key", "Return")
        self.wine.wait_at("(1) Secret Broker")
        wait_for(lambda: os.path.exists(f"{self.wine.home}/AppData/Local/secret-broker/console.ini"), "the settings are where the manual says")

    def approve(self):
        # An administrator starts at the overview.
        xdotool("key", "ctrl+2", "sleep", "2")
        self.assertGreater(picture("inbox"), 0.7)
        xdotool("key", "a")
        self.wine.wait_at("Approve this request?")
        picture("approve")
        xdotool("key", "Return")
        wait_for(lambda: self.secret(SECRET)["PASSWORD"] == VALUE, "the agent has written the value")

    def follow_the_theme(self):
        xdotool("key", "ctrl+k")
        self.wine.wait_at("Search")
        xdotool("type", "overview\r")
        self.wine.wait_at("Secret Broker")
        picture("overview")
        self.wine.set(THEME, "AppsUseLightTheme", 0)
        wait_for(lambda: picture("overview-dark") < 0.3, "the console is dark")

    def refuse_an_upgrade(self):
        """While sbctl runs, the installer changes nothing and leaves the console alone."""
        with open(f"{self.files}/docs/console.md", "w", encoding="utf-8") as page:
            page.write("of the old version")
        waiting = self.sbctl_json("developer", "request", "read", "file", SECRET, "--justification", "It waits in the inbox")["id"]
        with self.wine.talk_to(SBCTL, "--server", self.url, "request", "watch", waiting) as watching:
            try:
                wait_for(lambda: processes_of(self.wine, "sbctl"), "sbctl runs")
                self.assertEqual(self.wine.start(self.installer, "/S").wait(300), 2)
            finally:
                watching.terminate()
        self.assertIsNone(self.console.poll())
        self.assertEqual(content_of(f"{self.files}/docs/console.md"), "of the old version")

    def upgrade(self):
        """The console quits, and returns with the login from the Credential Manager."""
        self.assertEqual(self.wine.start(self.installer, "/S").wait(300), 0)
        self.assertEqual(self.console.wait(DEADLINE_SECONDS), 0)
        with tempfile.TemporaryDirectory() as folder:
            run(sys.executable, f"{SOURCE}/packaging/generate/pack_manual.py", SOURCE, "console", f"{folder}/docs")
            self.assertEqual(content_of(f"{self.files}/docs/console.md"), content_of(f"{folder}/docs/console.md"))
        self.wine.wait_at("(1) Secret Broker")
        self.assertIn(f'"{CONSOLE}"', self.wine.exported(AUTOSTART))

    def open_value(self):
        """Follows the link of a new request. Returns the console's process when it shows the value."""
        read = self.approved("read", "file", SECRET, "--key", "PASSWORD")
        # Unlike Windows, Wine 8 looks only among the classes of the machine.
        self.wine.run("reg", "copy", LINKS, LINKS.replace("HKCU", "HKLM"), "/s", "/f").check_returncode()
        self.assertEqual(self.wine.start("start", "/wait", f"sbroker://request/{read}").wait(DEADLINE_SECONDS), 0)
        self.wine.wait_at("Secret Broker")
        picture("link")
        console, = processes_of(self.wine)
        xdotool("key", "Return")
        self.wine.wait_at("Reveal values")
        # From “Copy” to “Show”.
        xdotool("key", "shift+Tab", "shift+Tab", "Return")
        wait_for(lambda: has_in_memory(console, VALUE), "the console has the value")
        xdotool("sleep", "1")
        return console

    def reveal(self):
        self.open_value()
        picture("reveal")
        xdotool("key", "ctrl+c")

        def clipboard():
            """None if Wine does not answer, which happens while the content changes."""
            with contextlib.suppress(subprocess.TimeoutExpired):
                return run("xclip", "-out", "-selection", "clipboard", check=False, timeout=3)
            return None

        wait_for(lambda: clipboard() == VALUE, "the value is on the clipboard")
        wait_for(lambda: clipboard() not in (VALUE, None), "the clipboard is cleared")

    def clear_a_held_clipboard(self):
        """Wine has no locked session. A program that keeps the clipboard open has the same effect."""
        holder = f"{self.folder}/hold_clipboard.exe"
        run(f"{SOURCE}/build/windows/libraries/mingw/bin/x86_64-w64-mingw32-gcc", f"{SOURCE}/tests/packaging/hold_clipboard.c", "-o", holder)

        def pasted(seconds=0):
            with self.wine.talk_to(holder) as holding:
                text = holding.stdout.readline().decode().strip()
                time.sleep(seconds if text else 0)
            return text

        xdotool("key", "ctrl+c")
        wait_for(lambda: pasted(12) == VALUE, "the value is pasted")
        wait_for(lambda: pasted() == "", "the clipboard is cleared")
        xdotool("key", "Escape", "Escape")
        self.wine.wait_at("Secret Broker")

    def quit_a_busy_console(self):
        console, = (int(os.path.basename(process)) for process in processes_of(self.wine))
        os.kill(console, signal.SIGSTOP)
        asking = self.wine.start(CONSOLE, "--quit")
        time.sleep(5)
        os.kill(console, signal.SIGCONT)
        self.assertEqual(asking.wait(DEADLINE_SECONDS), 0)
        wait_for(lambda: not processes_of(self.wine), "the console has quit")

    def scale(self):
        self.wine.set(THEME, "AppsUseLightTheme", 1)
        widths = []
        for percent in (125, 150):
            self.wine.set(r"HKCU\Control Panel\Desktop", "LogPixels", 96 * percent // 100)
            self.quit_a_busy_console()
            self.wine.shut_down()
            self.wine.boot()
            self.console = self.wine.start(CONSOLE)
            self.wine.wait_at("(1) Secret Broker")
            xdotool("key", "ctrl+2", "sleep", "2", "key", "a")
            self.wine.wait_at("Approve this request?")
            picture(f"scaled-{percent}")
            widths.append(int(re.search(r"WIDTH=(\d+)", xdotool("getactivewindow", "getwindowgeometry", "--shell")).group(1)))
            xdotool("key", "Escape")
            self.wine.wait_at("Secret Broker")
        self.assertAlmostEqual(widths[1] / widths[0], 150 / 125, delta=0.05)

    def lock(self):
        """This console has copied nothing: what Windows keeps for the clipboard is not wiped."""
        console = self.open_value()
        picture("reveal-150")
        xdotool("key", "ctrl+l")
        wait_for(lambda: not has_in_memory(console, VALUE[20:]), "the value has left the memory")
        picture("locked")

    def uninstall(self):
        with open(f"{self.files}/notes.txt", "w", encoding="utf-8") as notes:
            notes.write("of the user")
        self.wine.start(rf"{FOLDER}\uninstall-secret-broker.exe", "/S").wait(DEADLINE_SECONDS)
        self.assertEqual(self.console.wait(DEADLINE_SECONDS), 0)
        # A copy of the uninstaller does the work.
        wait_for(lambda: os.listdir(self.files) == ["notes.txt"], lambda: f"{os.listdir(self.files)} are removed")
        self.assertFalse(os.path.exists(self.shortcut))
        self.assertEqual((self.wine.exported(UNINSTALL), self.wine.exported(LINKS)), (None, None))
        self.assertNotIn("Secret Broker", self.wine.exported(AUTOSTART))


if __name__ == "__main__":
    if os.geteuid() != 0 or platform.machine() != "x86_64":
        print("needs root on x86-64")
        sys.exit(77)
    if "SB_TEST_DESKTOP" not in os.environ:
        run("rm", "--recursive", "--force", RESULTS)
        subprocess.run([f"{SOURCE}/scripts/install-packages", "imagemagick", "wine", "wine64", "xclip"], check=True)
        subprocess.run([f"{SOURCE}/scripts/package", RESULTS, "--windows"], check=True)
    desktop.SCREEN = (1920, 1200)
    desktop.inside_a_session(os.path.abspath(__file__))
    unittest.main()
