"""A new Windows for one user, as Wine imitates it, on the screen of tests/e2e/desktop.py."""

import hashlib
import os
import ssl
import struct
import subprocess

from harness import DEADLINE_SECONDS, wait_for

USER = "Zoë Müller"


def xdotool(*words):
    return subprocess.run(["xdotool", *words], capture_output=True, text=True, check=False).stdout.strip()


class Wine:
    def __init__(self, folder):
        # Without these overrides, Wine would offer to download .NET and a browser, and would write the menus of Linux.
        self.env = {"PATH": os.environ["PATH"], "DISPLAY": os.environ["DISPLAY"], "HOME": folder, "USER": USER, "LANG": "C.UTF-8",
                    "WINEPREFIX": f"{folder}/wine", "WINEDEBUG": "-all", "WINEDLLOVERRIDES": "mscoree,mshtml,winemenubuilder.exe="}
        self.home = f"{folder}/wine/drive_c/users/{USER}"
        self.log = open(f"{folder}/wine.log", "wb")  # pylint: disable=consider-using-with
        os.mkdir(self.env["WINEPREFIX"])
        self.boot()
        self.start("winecfg", "-v", "win10").wait()
        for font, replacement in (("MS Shell Dlg", "DejaVu Sans"), ("Tahoma", "DejaVu Sans"), ("Consolas", "DejaVu Sans Mono")):
            self.set(r"HKCU\Software\Wine\Fonts\Replacements", font, replacement)

    def boot(self):
        """Starts the services of Wine. Otherwise the first program would, and they would keep its pipes open."""
        subprocess.run(["wineserver", "--persistent"], env=self.env, stdout=self.log, stderr=self.log, check=True)
        self.start("wineboot").wait()

    def shut_down(self):
        """Ends the programs of this Windows."""
        subprocess.run(["wineserver", "--kill"], env=self.env, check=False)
        subprocess.run(["wineserver", "--wait"], env=self.env, check=True)

    def close(self):
        self.shut_down()
        self.log.close()

    def start(self, *command):
        return subprocess.Popen(["wine", *command], env=self.env, cwd=self.env["HOME"], stdin=subprocess.DEVNULL, stdout=self.log, stderr=self.log)

    def talk_to(self, *command):
        return subprocess.Popen(["wine", *command], env=self.env, cwd=self.home, stdin=subprocess.PIPE, stdout=subprocess.PIPE,
                                stderr=subprocess.STDOUT)

    def run(self, *command, given=b"", **variables):
        return subprocess.run(["wine", *command], env={**self.env, **variables}, cwd=self.home, input=given, capture_output=True, check=False,
                              timeout=DEADLINE_SECONDS)

    def set(self, key, name, value):
        kind, text = {int: ("REG_DWORD", str), str: ("REG_SZ", str), bytes: ("REG_BINARY", bytes.hex)}[type(value)]
        self.run("reg", "add", key, "/v", name, "/t", kind, "/d", text(value), "/f").check_returncode()

    def exported(self, key):
        """Returns the key as the text of a .reg file, or None if it does not exist."""
        if self.run("reg", "export", key, "exported.reg", "/y").returncode != 0:
            return None
        with open(f"{self.home}/exported.reg", encoding="utf-16") as file:
            return file.read().replace("\\\\", "\\").replace('\\"', '"')

    def trust(self, path):
        """Adds a root certificate, as a group policy would."""
        with open(path, encoding="ascii") as file:
            der = ssl.PEM_cert_to_DER_cert(file.read())
        self.set(rf"HKCU\Software\Microsoft\SystemCertificates\Root\Certificates\{hashlib.sha1(der).hexdigest().upper()}", "Blob",
                 struct.pack("<III", 32, 1, len(der)) + der)

    def use_proxy(self, address):
        """Sets it in the Internet Options: version, counter, the flags "direct" and "proxy", then three texts."""
        self.set(r"HKCU\Software\Microsoft\Windows\CurrentVersion\Internet Settings\Connections", "DefaultConnectionSettings",
                 struct.pack("<IIII", 0x46, 1, 3, len(address)) + address.encode() + bytes(40))

    @staticmethod
    def wait_at(title):
        """Waits until the active window has this in its title, and accepts keys."""
        def active():
            return xdotool("getactivewindow", "getwindowname")

        wait_for(lambda: title in active(), lambda: f"“{title}” is active, not “{active()}”")
        xdotool("sleep", "2")
